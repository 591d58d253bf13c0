package io.clusterboot.simulator.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Determines which traffic is cut and how long a segment takes. A lost segment is
 * retransmitted after 200 ms, and the interval doubles with each loss (RFC 6298, with the
 * minimum timeout of Linux).
 */
final class NetworkConditions {

	/** The time without an acknowledgement after which a connection is reset. */
	static final long RESET_TIMEOUT_MS = 15_000;

	private static final long RETRANSMISSION_MS = 200;

	private final SplittableRandom random;

	/** The maximum one-way delay of an undisturbed network. */
	private static final long MAX_DELAY_MS = 2;

	private final List<Disturbance> disturbances = new ArrayList<>();

	NetworkConditions(SplittableRandom random) {
		this.random = random;
	}

	List<Disturbance> disturbances() {
		return this.disturbances;
	}

	boolean isCut(SimulatedNode from, SimulatedNode to) {
		return has(Disturbance.Kind.CUT, from, to) || isRefused(from, to);
	}

	/**
	 * Returns whether a firewall rejects the connections that a node opens to another.
	 */
	boolean isRefused(SimulatedNode dialler, SimulatedNode target) {
		return has(Disturbance.Kind.REFUSING_CUT, dialler, target);
	}

	/** Returns whether a proxy keeps connections to a terminated process open. */
	boolean isHeldByProxy(SimulatedNode peer, SimulatedNode target) {
		return !target.isRunning() && has(Disturbance.Kind.SILENT_PROXY, peer, target);
	}

	/**
	 * Returns what a node gets that opens a connection to another one now.
	 */
	Acceptance acceptance(SimulatedNode dialler, SimulatedNode target) {
		if (isRefused(dialler, target)) {
			return Acceptance.REFUSED;
		}
		if (target.isRunning()) {
			return Acceptance.ACCEPTED;
		}
		if (isHeldByProxy(dialler, target)) {
			return Acceptance.HELD;
		}
		return has(Disturbance.Kind.CLOSING_PROXY, dialler, target) ? Acceptance.CLOSED : Acceptance.REFUSED;
	}

	private boolean has(Disturbance.Kind kind, SimulatedNode from, SimulatedNode to) {
		for (Disturbance disturbance : this.disturbances) {
			if (disturbance.kind() == kind && disturbance.concerns(from.index(), to.index())) {
				return true;
			}
		}
		return false;
	}

	/**
	 * Returns whether traffic between two nodes is dropped in at least one direction, so
	 * that nothing is acknowledged.
	 */
	boolean isBroken(SimulatedNode one, SimulatedNode other) {
		return !this.disturbances.isEmpty()
				&& (has(Disturbance.Kind.CUT, one, other) || has(Disturbance.Kind.CUT, other, one));
	}

	/** Returns the delay of one segment, including retransmissions. */
	long delay(SimulatedNode from, SimulatedNode to) {
		long delay = this.random.nextLong(MAX_DELAY_MS + 1);
		for (Disturbance disturbance : this.disturbances) {
			if (disturbance.concerns(from.index(), to.index())) {
				delay += extra(disturbance);
			}
		}
		return delay;
	}

	private long extra(Disturbance disturbance) {
		if (disturbance.kind() == Disturbance.Kind.DELAY) {
			return disturbance.min() + this.random.nextLong(disturbance.max() - disturbance.min() + 1);
		}
		long extra = 0;
		if (disturbance.kind() == Disturbance.Kind.LOSS) {
			long retransmission = RETRANSMISSION_MS;
			while (extra < RESET_TIMEOUT_MS && this.random.nextDouble() < disturbance.rate()) {
				extra += retransmission;
				retransmission *= 2;
			}
		}
		return extra;
	}

	/** Returns the bytes per second that a receiver reads, or 0 for no limit. */
	long receptionRate(SimulatedNode to) {
		for (Disturbance disturbance : this.disturbances) {
			if (disturbance.kind() == Disturbance.Kind.SLOW_RECEIVER && disturbance.concernsReceiver(to.index())) {
				return disturbance.max();
			}
		}
		return 0;
	}

	/** The answer to an attempt to open a connection. */
	enum Acceptance {

		/** The process accepts it. */
		ACCEPTED,

		/** The host or a firewall refuses it. */
		REFUSED,

		/** A proxy accepts and closes it. */
		CLOSED,

		/** A proxy accepts it and stays silent. */
		HELD

	}

}
