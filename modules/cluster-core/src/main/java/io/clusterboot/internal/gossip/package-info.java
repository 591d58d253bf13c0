/**
 * Which records a node sends to a peer: changes as they happen
 * ({@link io.clusterboot.internal.gossip.Outbox}), and differences that remain after lost
 * frames or on new links ({@link io.clusterboot.internal.gossip.Reconciliation}).
 */
@NullMarked
package io.clusterboot.internal.gossip;

import org.jspecify.annotations.NullMarked;
