package io.clusterboot.simulator.run;

import org.jspecify.annotations.Nullable;

/**
 * How the cluster reacted to one fault, or to the starts at the beginning of a run. The
 * durations are in virtual ms since the start of the fault, so they include the time over
 * which the fault was spread.
 *
 * @param what the name of the fault in a schedule
 * @param atMillis the start of the fault, since the start of the run
 * @param nodes the number of affected nodes
 * @param detectionMillis the time until all observers showed all of the nodes as
 * unreachable or removed; null if there was nothing to detect or detection was incomplete
 * @param agreementMillis the time until all live nodes agreed on a state that reflects
 * the change of all of the nodes; null if there was nothing to agree on or they did not
 * agree
 */
public record FaultOutcome(String what, long atMillis, int nodes, @Nullable Long detectionMillis,
		@Nullable Long agreementMillis) {
}
