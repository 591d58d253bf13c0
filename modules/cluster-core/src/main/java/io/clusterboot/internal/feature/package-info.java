/**
 * The one interface between a node and its features, so that a feature needs no thread,
 * limiter or life cycle of its own. {@link io.clusterboot.internal.feature.NodeServices}
 * is the entry point. It has each {@link io.clusterboot.internal.feature.Timer}, on which
 * an {@link io.clusterboot.internal.feature.Alarm} serves a deadline that changes, the
 * notices, and each {@link io.clusterboot.internal.feature.ShutdownStep}. State that
 * other members can read needs messages, so {@code sharing.SharedState} adds it in
 * {@code cluster-messaging}.
 */
@NullMarked
package io.clusterboot.internal.feature;

import org.jspecify.annotations.NullMarked;
