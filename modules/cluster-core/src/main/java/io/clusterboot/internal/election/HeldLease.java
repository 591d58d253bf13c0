package io.clusterboot.internal.election;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

import io.clusterboot.DeputyLeaseStore;
import io.clusterboot.NodeId;
import io.clusterboot.internal.Validity;

/**
 * What the holder of the two leases may rely on. A write that is not confirmed may have
 * taken effect, or may still do so. Therefore all writes from the last confirmed one on
 * count against the holder, and only that one counts in its favour. Times are monotonic
 * ms.
 */
final class HeldLease {

	private final Deque<Write> writes = new ArrayDeque<>();

	/** Creates the lease from the confirmed write that has taken it. */
	HeldLease(Write taken) {
		this.writes.add(taken);
	}

	void onSent(Write write) {
		this.writes.add(write);
	}

	/** The latest write is confirmed. The store refuses all earlier ones from now on. */
	void onConfirmed() {
		Write latest = latest();
		this.writes.clear();
		this.writes.add(latest);
	}

	Write confirmed() {
		return this.writes.getFirst();
	}

	Write latest() {
		return this.writes.getLast();
	}

	/** The members that the store may list as deputies. */
	Set<NodeId> deputies() {
		Set<NodeId> deputies = new TreeSet<>();
		this.writes.forEach((write) -> deputies.addAll(write.deputies()));
		return deputies;
	}

	/** The highest timeout factor whose leases each possible write guards. */
	int guardedFactor() {
		return this.writes.stream().mapToInt(Write::guardedFactor).min().orElseThrow();
	}

	/** No node takes the lease before this time. */
	long shortUntil() {
		return earliestEnd(Write::shortLease);
	}

	/** Only a deputy takes the lease before this time. */
	long longUntil() {
		return earliestEnd(Write::longLease);
	}

	private long earliestEnd(ToLongFunction<Write> lease) {
		long until = Long.MAX_VALUE;
		for (Write write : this.writes) {
			until = Math.min(until, write.sentAt() + lease.applyAsLong(write));
		}
		return until;
	}

	/**
	 * Until when no other node takes the lease: while the short lease is valid, or while
	 * the long one is valid and all deputies have promised.
	 * @param promisedUntil the end of the promise of a deputy
	 */
	long validUntil(ToLongFunction<NodeId> promisedUntil) {
		long until = longUntil();
		for (Write write : this.writes) {
			for (NodeId deputy : write.deputies()) {
				until = Math.min(until, promisedUntil.applyAsLong(deputy));
			}
		}
		return Math.max(shortUntil(), until);
	}

	/**
	 * A write of the holder.
	 *
	 * @param version its version
	 * @param sentAt when it was sent
	 * @param deputies the deputies
	 * @param shortLease for how long the holder relies on the short lease; 0 in an offer
	 * @param longLease the same for the long lease
	 * @param tokenBound the bound for fencing tokens
	 * @param guardedFactor the timeout factor of the {@link StretchedLeases} that it
	 * guards. No deputy has a smaller one
	 */
	record Write(long version, long sentAt, List<NodeId> deputies, long shortLease, long longLease, long tokenBound,
			int guardedFactor) {

		DeputyLeaseStore.Entry toEntry(NodeId holder) {
			return new DeputyLeaseStore.Entry(holder, this.version,
					this.deputies.stream().map(NodeId::toString).toList(), expiry(this.shortLease),
					expiry(this.longLease).plusMillis(StretchedLeases.excess(this.guardedFactor, 1)), this.tokenBound);
		}

		/** A store need not accept a duration of 0. */
		private static Duration expiry(long lease) {
			return Duration.ofMillis(Math.max(1, Validity.withDrift(lease)));
		}

	}

}
