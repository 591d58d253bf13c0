/**
 * Invariants that are checked during every run, with knowledge of the true state of all
 * nodes. Start with {@code Invariants}.
 */
@NullMarked
package io.clusterboot.simulator.invariant;

import org.jspecify.annotations.NullMarked;
