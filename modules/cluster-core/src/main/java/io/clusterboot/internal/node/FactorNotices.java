package io.clusterboot.internal.node;

import java.util.List;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.time.LeaseTimes;
import io.clusterboot.internal.time.Pacing;
import io.clusterboot.settings.ClusterSettings;

/**
 * Warns if the timeout factor of this node does not fit those of the other members. Times
 * are monotonic ms.
 */
final class FactorNotices {

	/** Most rolling updates have ended after this time. */
	private static final long UPDATE_MS = 5 * Pacing.MEMORY.ms();

	private static final int NAMED_MEMBERS = 5;

	private final Membership membership;

	private final ClusterSettings settings;

	private Difference difference = new None();

	FactorNotices(Membership membership) {
		this.membership = membership;
		this.settings = membership.settings;
	}

	/**
	 * Explains a wait after the start.
	 * @param leases see {@link FormerFactor}
	 */
	void onJoined(LeaseTimes leases) {
		int former = this.settings.formerTimeoutFactor();
		if (former > 1 && former <= this.settings.timeoutFactor()) {
			this.membership.notice(Output.Severity.WARN, "former-timeout-factor",
					"The property clusterboot.former-timeout-factor has no effect: " + former
							+ " is not above clusterboot.timeout-factor. Remove it, as only lowering the factor needs it");
		}
		if (leases.factor() > this.settings.timeoutFactor()
				&& this.settings.seedNodes().contains(this.membership.self.address())) {
			this.membership.notice(Output.Severity.INFO, "longer-leases",
					"Jobs and locks may wait for up to " + (leases.bound() + leases.end()) / 1000
							+ " s after the start of this seed node, because "
							+ ((leases.factor() == former)
									? "of clusterboot.former-timeout-factor=" + former
											+ ". Remove it when all members have the lower factor"
									: "another member has clusterboot.timeout-factor=" + leases.factor()));
		}
	}

	/** Needs no deadline, as a member with neighbours runs with each heartbeat. */
	void tick(long now) {
		if (this.membership.commonTimeoutFactor() == this.settings.timeoutFactor()) {
			this.difference = new None();
		}
		else if (this.difference instanceof None) {
			this.difference = new Since(now);
		}
		else if (this.difference instanceof Since since && now - since.time() >= UPDATE_MS) {
			this.difference = new Reported();
			report();
		}
	}

	private void report() {
		List<NodeAddress> lower = this.membership.live()
			.stream()
			.map(MemberRecord::id)
			.filter((id) -> this.membership.timeoutFactor(id) < this.settings.timeoutFactor())
			.map(NodeId::address)
			.toList();
		this.membership.notice(Output.Severity.WARN, "timeout-factor",
				"The members have different values of clusterboot.timeout-factor: this member has "
						+ this.settings.timeoutFactor() + ", but jobs, locks and entities use the smallest one, "
						+ this.membership.commonTimeoutFactor() + ". It is lower on " + lower.size() + " of "
						+ this.membership.live().size() + " members, such as "
						+ lower.stream().limit(NAMED_MEMBERS).toList()
						+ ". Set the same value on all members, including lighthouses");
	}

	/** Whether another member has a lower factor. */
	private sealed interface Difference {

	}

	private record None() implements Difference {
	}

	private record Since(long time) implements Difference {
	}

	private record Reported() implements Difference {
	}

}
