/**
 * The replicated state of a cluster: immutable tables that every member holds.
 * <p>
 * Members change their tables independently and exchange the changes in any order. All
 * merges are therefore idempotent, commutative and associative, so that members with the
 * same records have the same state.
 * <p>
 * Read in this order: {@link io.clusterboot.internal.state.Tables} with its three tables
 * ({@link io.clusterboot.internal.state.MemberTable},
 * {@link io.clusterboot.internal.state.ObservationRow},
 * {@link io.clusterboot.internal.state.NodeData}),
 * {@link io.clusterboot.internal.state.Delta} for the records that nodes exchange,
 * {@link io.clusterboot.internal.state.Digest} to compare two states, and
 * {@link io.clusterboot.internal.state.SeenSet} for the members that have seen a state.
 * State that all members share and only the leader changes belongs in
 * {@link io.clusterboot.internal.state.GroupState}.
 */
@NullMarked
package io.clusterboot.internal.state;

import org.jspecify.annotations.NullMarked;
