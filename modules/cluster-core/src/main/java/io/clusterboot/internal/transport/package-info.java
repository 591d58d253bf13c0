/**
 * The network interfaces for the runtime and for application messages: links, calls and
 * conversations. {@code io.clusterboot.internal.transport.grpc} implements it.
 */
@NullMarked
package io.clusterboot.internal.transport;

import org.jspecify.annotations.NullMarked;
