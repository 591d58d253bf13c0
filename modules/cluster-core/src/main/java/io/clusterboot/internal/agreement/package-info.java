/**
 * Pure functions that determine the leader and its actions.
 * <p>
 * Only the leader of the primary group changes the status of members, and only if
 * {@link io.clusterboot.internal.agreement.Agreement} holds: then all members know the
 * state that it acts on. {@link io.clusterboot.internal.agreement.Leader} determines the
 * leader and its candidates, {@link io.clusterboot.internal.agreement.LeaderActions} the
 * changes that follow from a state. A new action of the leader belongs there.
 */
@NullMarked
package io.clusterboot.internal.agreement;

import org.jspecify.annotations.NullMarked;
