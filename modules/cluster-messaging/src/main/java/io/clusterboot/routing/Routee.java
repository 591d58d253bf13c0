package io.clusterboot.routing;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

import com.dynatrace.hash4j.hashing.Hashing;
import io.clusterboot.Member;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;

/**
 * A destination of a router: a member, or one worker of a pool at a member.
 *
 * @param key identifies the routee
 * @param member the member
 * @param handler the name of the handler there
 * @param seed combined with the hash of a key; the same at all senders
 * @param outstanding the asks of this router that wait for its reply
 * @param returned whether it was unreachable recently, and gets less than its full share
 * @param returnedAt when it became reachable again, monotonic ns; meaningless unless
 * {@code returned}
 */
record Routee(Key key, Member member, String handler, long seed, AtomicInteger outstanding, boolean returned,
		long returnedAt) {

	/** The first share of a routee that has become reachable again. */
	private static final double FIRST_SHARE = 0.1;

	private Routee(Key key, Member member, String handler, long seed) {
		this(key, member, handler, seed, new AtomicInteger(), false, 0);
	}

	/** Creates the routee for a handler of a member. */
	static Routee of(Member member, String handler) {
		return new Routee(new Key(member.id(), -1), member, handler, seed(member.address()));
	}

	/**
	 * Creates the routee for a worker of a pool. When the worker moves to another member,
	 * its keys move with it.
	 */
	static Routee of(Member member, String handler, int worker) {
		return new Routee(new Key(member.id(), worker), member, workerName(handler, worker),
				Hashing.komihash5_0().hashIntToLong(worker));
	}

	/** The name of a worker's handler. */
	static String workerName(String handler, int worker) {
		return handler + "#" + worker;
	}

	static long seed(NodeAddress address) {
		return Hashing.komihash5_0().hashStream().putString(address.host()).putInt(address.port()).getAsLong();
	}

	NodeId id() {
		return this.key.id();
	}

	/** The same routee in a new snapshot of the cluster. */
	Routee continuing(Routee before, boolean returned, long returnedAt) {
		return new Routee(this.key, this.member, this.handler, this.seed, before.outstanding, returned, returnedAt);
	}

	/**
	 * Returns the routee's share of messages, more than 0 and up to 1. A routee that was
	 * unreachable starts with less, because its caches are cold and it may become
	 * unreachable again.
	 */
	double share(LongSupplier clock, long slowStartNs) {
		if (!this.returned) {
			return 1;
		}
		long since = clock.getAsLong() - this.returnedAt;
		return (since >= slowStartNs) ? 1 : Math.max(FIRST_SHARE, (double) since / slowStartNs);
	}

	/**
	 * Identifies a routee.
	 *
	 * @param id the member
	 * @param worker the number of the worker; -1 if there is no pool
	 */
	record Key(NodeId id, int worker) {
	}

}
