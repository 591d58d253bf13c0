/**
 * Passes the states of a node to the application and to the log.
 * {@link io.clusterboot.internal.publishing.StatePublisher} runs the observers on its
 * thread, and {@code ApplicationListeners} the listeners on another.
 * {@code StateDifference} derives the events from two states, and {@code MembershipLog}
 * writes a line for each change that matters.
 */
@NullMarked
package io.clusterboot.internal.publishing;

import org.jspecify.annotations.NullMarked;
