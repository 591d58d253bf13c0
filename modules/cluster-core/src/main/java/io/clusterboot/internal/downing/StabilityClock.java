package io.clusterboot.internal.downing;

import java.time.Duration;
import java.util.Map;
import java.util.function.LongUnaryOperator;

import io.clusterboot.Evidence;
import io.clusterboot.NodeId;
import io.clusterboot.settings.DowningSettings;

/**
 * Measures how long the set of unreachable members has been stable. Each member has its
 * own time, so a flapping member does not restart the time of the others. Times are
 * monotonic ms.
 */
public final class StabilityClock {

	private final DowningSettings settings;

	private final FlapDampener<NodeId> unreachable = new FlapDampener<>();

	private final LongUnaryOperator stretch;

	private boolean crashedOnly;

	/**
	 * Creates a clock.
	 * @param settings the settings with the time for which members must be unreachable
	 * @param stretch extends that time, unless the members have crashed
	 */
	public StabilityClock(DowningSettings settings, LongUnaryOperator stretch) {
		this.stretch = stretch;
		this.settings = settings;
	}

	/**
	 * Updates the unreachable members.
	 * @param unreachable the evidence for each
	 * @param now the time
	 */
	public void observe(Map<NodeId, Evidence> unreachable, long now) {
		this.unreachable.observe(unreachable.keySet(), now);
		this.crashedOnly = !unreachable.isEmpty()
				&& unreachable.values().stream().allMatch((evidence) -> evidence == Evidence.CRASHED);
	}

	/**
	 * Returns when the unreachable members can be declared DOWN if nothing changes. All
	 * that do not flap must have been unreachable for long enough; if all flap, one of
	 * them.
	 * @param members the number of members
	 * @param notBefore the earliest start of the measured time
	 * @return the time, {@link Long#MAX_VALUE} if all members are reachable
	 */
	public long decisionAt(int members, long notBefore) {
		Long since = this.unreachable.stableSince();
		if (since == null || notBefore == Long.MAX_VALUE) {
			return Long.MAX_VALUE;
		}
		return Math.max(since, notBefore) + (this.crashedOnly ? this.settings.crashStableAfter().toMillis()
				: this.stretch.applyAsLong(stableAfter(this.settings, members)));
	}

	/**
	 * Returns since when there has been an unreachable member.
	 * @return the time, {@link Long#MAX_VALUE} if all members are reachable
	 */
	public long since() {
		Long since = this.unreachable.firstSince();
		return (since != null) ? since : Long.MAX_VALUE;
	}

	static long stableAfter(DowningSettings settings, int members) {
		Duration configured = settings.stableAfter();
		return (configured != null) ? configured.toMillis() : bySize(members);
	}

	/** 7 s with up to 5 members, 30 s with 1000 or more, logarithmic in between. */
	static long bySize(int members) {
		double share = Math.log10(Math.max(members, 5) / 5.0) / Math.log10(1000 / 5.0);
		return 7000 + (long) (23_000 * Math.min(1, share));
	}

}
