package io.clusterboot.simulator.run;

import java.util.ArrayList;
import java.util.List;

/**
 * The result of a run. The command line prints the components under their names, on which
 * tools depend.
 *
 * @param scenario the name of the schedule
 * @param nodes the number of nodes
 * @param seed the seed
 * @param passed whether there are no violations
 * @param violations the violations in chronological order
 * @param virtualSeconds the length of the run in virtual time
 * @param wallSeconds the real duration of the run
 * @param events the number of inputs that all nodes handled
 * @param detectionMillis the longest time from the crash, pause or cut of a member until
 * all other live nodes, or those on the other side of the cut, show it as unreachable or
 * removed; 0 if there was none
 * @param agreementMillis the longest time from a start, leave or crash until all live
 * nodes agree on a state that reflects it; 0 if there was none
 * @param incidents the outcome of the starts at the beginning, followed by the outcome of
 * each fault
 * @param withoutLeaderMillis the longest time without an acting leader, measured from the
 * first fault
 * @param outOfServiceMillis the longest time for which a healthy node was in no group,
 * measured from the first fault
 * @param withoutOwnerMillis the longest time for which a singleton had no owner, measured
 * from the first fault; 0 without ownership
 * @param leaderChanges how often another incarnation began to act as the leader, measured
 * from the first fault
 * @param formedClusters how many clusters were formed
 * @param handshakes how many handshakes began; 0 if the nodes have no processor
 * @param falsePositives how often a node considered a running member unreachable,
 * although no fault had affected that member for 15 s. Stalling members count as running.
 * Nodes that had a network fault themselves in that time are not counted as observers.
 * @param bytesPerNodePerSecond the bytes that a running node sent; 0 without wire
 * encoding
 * @param framesPerNodePerSecond the frames that a running node sent
 * @param maxQueueBytes the maximum number of bytes that waited on one link
 * @param distinctSizesSeen the number of different cluster sizes that nodes saw until all
 * started nodes agreed for the first time
 * @param hash a hash of all state changes, which is equal for equal schedules and seeds
 */
public record Result(String scenario, int nodes, long seed, boolean passed, List<Violation> violations,
		double virtualSeconds, double wallSeconds, long events, long detectionMillis, long agreementMillis,
		List<FaultOutcome> incidents, long withoutLeaderMillis, long outOfServiceMillis, long withoutOwnerMillis,
		long leaderChanges, int formedClusters, long handshakes, long falsePositives, double bytesPerNodePerSecond,
		double framesPerNodePerSecond, long maxQueueBytes, int distinctSizesSeen, String hash) {

	/**
	 * Creates the result.
	 */
	public Result {
		violations = List.copyOf(violations);
		incidents = List.copyOf(incidents);
	}

	/**
	 * Returns a copy with another violation.
	 * @param violation the violation
	 * @return the failed result
	 */
	public Result and(Violation violation) {
		List<Violation> all = new ArrayList<>(this.violations);
		all.add(violation);
		return new Result(this.scenario, this.nodes, this.seed, false, all, this.virtualSeconds, this.wallSeconds,
				this.events, this.detectionMillis, this.agreementMillis, this.incidents, this.withoutLeaderMillis,
				this.outOfServiceMillis, this.withoutOwnerMillis, this.leaderChanges, this.formedClusters,
				this.handshakes, this.falsePositives, this.bytesPerNodePerSecond, this.framesPerNodePerSecond,
				this.maxQueueBytes, this.distinctSizesSeen, this.hash);
	}

}
