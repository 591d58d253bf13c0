/**
 * How a node finds a cluster and joins it, and how members check join requests and
 * handshakes.
 * <p>
 * Nodes that start at the same time must end up in one cluster, even if some seed nodes
 * do not answer. {@link io.clusterboot.internal.joining.Bootstrap} decides what a
 * starting node does next, and {@code Awaited} which nodes it waits for.
 * {@link io.clusterboot.internal.joining.Admission} checks each
 * {@link io.clusterboot.internal.joining.Request} at a member, and
 * {@link io.clusterboot.internal.joining.GroupSummary} decides which of two groups
 * continues when they meet. A new reason to reject a node belongs in {@code Admission}
 * and {@link io.clusterboot.internal.joining.Rejection}.
 */
@NullMarked
package io.clusterboot.internal.joining;

import org.jspecify.annotations.NullMarked;
