package io.clusterboot.internal.election;

import java.util.List;
import java.util.Objects;

import io.clusterboot.DeputyLeaseStore;
import io.clusterboot.NodeId;
import io.clusterboot.internal.protocol.LeaseResult;
import org.jspecify.annotations.Nullable;

/** The log lines about the witness. */
public final class WitnessNotices {

	private static final String CANNOT_JOIN = "this group cannot join it: check that the members reach each other, and "
			+ "have the same secret or trust each other's certificates";

	static final String ELSEWHERE_WITH_SEED_NODES = "The witness votes for another group. "
			+ "This group has no leader until the witness votes for it or the missing seed nodes are back. "
			+ "Start them, or restore the network to them";

	static final String BACK = "The witness answers again";

	static final String OFFERED = "This member offers its lease at the witness to other members, because most of them "
			+ "do not answer. It stays the leader unless one of them takes the lease. "
			+ "Check whether they have crashed, are cut off or are paused. If such pauses are normal, "
			+ "raise clusterboot.timeout-factor on all members";

	static final String REFUSED = "This member no longer holds the lease at the witness: the lease has another "
			+ "holder, or was deleted. Jobs and locks wait until there is a leader. "
			+ "If none follows within seconds, check the witness and the network";

	private WitnessNotices() {
	}

	static String elsewhere(@Nullable String holder) {
		return "The witness votes for another group. This group has no leader until the groups merge or the other one "
				+ "stops. If " + Objects.requireNonNullElse(holder, "the holder of the lease") + " keeps running, "
				+ CANNOT_JOIN;
	}

	/** Returns the same as a reason why there is no agreement. */
	public static String blockedBy(@Nullable String holder) {
		return "the witness votes for " + Objects.requireNonNullElse(holder, "a node")
				+ " outside this group. If that node keeps running, " + CANNOT_JOIN;
	}

	static String lapsed(List<NodeId> silentDeputies) {
		return "This member no longer holds the lease at the witness: it was not renewed in time"
				+ (silentDeputies.isEmpty() ? ""
						: ", and the deputies " + silentDeputies + " have not confirmed this leader")
				+ ". Jobs and locks wait until a member takes the lease. If none does within seconds, check the witness "
				+ "and the network. If long pauses are normal here, raise clusterboot.timeout-factor on all members";
	}

	/** Returns why there is no agreement while the witness may not vote. */
	public static String withheld(String reason) {
		return "the witness withholds its vote: " + reason;
	}

	private static String withheld(LeaseResult.Failed failure) {
		return "The witness withholds its vote, so this group has no leader: " + failure.reason();
	}

	static String silent(LeaseResult.Failed failure) {
		if (failure.withheld()) {
			return withheld(failure);
		}
		return "The witness does not answer: " + failure.reason()
				+ ". This group has no leader until it is back. Another group may still have one, so use the take-over "
				+ "operation only if all members outside this group have ended";
	}

	static String silentWithSeedNodes(LeaseResult.Failed failure) {
		if (failure.withheld()) {
			return withheld(failure);
		}
		return "The witness does not answer while a seed node is missing: " + failure.reason()
				+ ". There is no leader until one of them is back or you use the take-over operation. "
				+ "Use that operation only if all members outside this group have ended";
	}

	static String bridged(LeaseResult.Failed failure, long millis, boolean hasDeputies) {
		return "The leader cannot renew its lease at the witness: " + failure.reason() + ". It continues for up to "
				+ millis / 1000 + (hasDeputies ? " s, unless one of its deputies fails" : " s")
				+ ". Then jobs and locks stop"
				+ (failure.withheld() ? "" : ". Restore the witness, and stop no member meanwhile");
	}

	static String abandoned(DeputyLeaseStore.Reading reading) {
		return "The witness still votes for the former leader " + reading.holder() + ", which no longer renews its "
				+ "lease. This group gets a leader within " + (reading.longLeft().toSeconds() + 1)
				+ " s. If that leader and its deputies " + reading.deputies()
				+ " have ended, the take-over operation ends the wait";
	}

}
