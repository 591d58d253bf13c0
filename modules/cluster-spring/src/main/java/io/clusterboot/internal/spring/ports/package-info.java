/**
 * Tells the other members where the servers of this node listen and whether they may get
 * calls, and withdraws their ports at shutdown. {@code ServerKind} has the entries of the
 * metadata.
 */
@NullMarked
package io.clusterboot.internal.spring.ports;

import org.jspecify.annotations.NullMarked;
