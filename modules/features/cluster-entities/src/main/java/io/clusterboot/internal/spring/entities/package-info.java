/**
 * Entities as Spring beans, on top of {@code EntityRuntime}.
 * <p>
 * {@code EntityGuard} finds the annotated beans, and {@code HostedEntities} passes them
 * to the runtime of the {@code EntityNode}. A call goes from a reference of
 * {@code DefaultClusterEntities} through {@code CalledMethod} and the runtime to
 * {@code HostedMethod}. To refuse another way around the mailbox, add it to
 * {@code MailboxBypasses}.
 */
@NullMarked
package io.clusterboot.internal.spring.entities;

import org.jspecify.annotations.NullMarked;
