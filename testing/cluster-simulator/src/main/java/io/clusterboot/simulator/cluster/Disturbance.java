package io.clusterboot.simulator.cluster;

import java.util.BitSet;
import java.util.Collection;

/**
 * A disturbance of the traffic from some nodes to others. {@link SimulatedNetwork#end}
 * ends it.
 */
public final class Disturbance {

	/** The kind of a disturbance. */
	enum Kind {

		/** All traffic is blocked. */
		CUT,

		/** Connections that the senders open to the receivers are reset and refused. */
		REFUSING_CUT,

		/**
		 * A proxy accepts connections for a receiver that does not run, and closes them.
		 */
		CLOSING_PROXY,

		/**
		 * A proxy accepts connections for a receiver that does not run, and is silent.
		 */
		SILENT_PROXY,

		/** A share of the segments is lost. */
		LOSS,

		/** Segments are delayed. */
		DELAY,

		/** Connections are reset at random. */
		RESETS,

		/** The receivers read at a limited rate. */
		SLOW_RECEIVER

	}

	private final Kind kind;

	private final BitSet from;

	private final BitSet to;

	private final double rate;

	private final long min;

	private final long max;

	Disturbance(Kind kind, Collection<SimulatedNode> from, Collection<SimulatedNode> to, double rate, long min,
			long max) {
		this.kind = kind;
		this.from = indexes(from);
		this.to = indexes(to);
		this.rate = rate;
		this.min = min;
		this.max = max;
	}

	private static BitSet indexes(Collection<SimulatedNode> nodes) {
		BitSet indexes = new BitSet();
		nodes.forEach((node) -> indexes.set(node.index()));
		return indexes;
	}

	Kind kind() {
		return this.kind;
	}

	/** Returns whether this affects the traffic between running processes. */
	boolean affectsTraffic() {
		return this.kind != Kind.CLOSING_PROXY && this.kind != Kind.SILENT_PROXY;
	}

	double rate() {
		return this.rate;
	}

	long min() {
		return this.min;
	}

	long max() {
		return this.max;
	}

	boolean concerns(int sender, int receiver) {
		return this.from.get(sender) && this.to.get(receiver);
	}

	boolean concernsReceiver(int receiver) {
		return this.to.get(receiver);
	}

	@Override
	public String toString() {
		return this.kind.name().toLowerCase(java.util.Locale.ROOT).replace('_', ' ') + " from " + this.from + " to "
				+ this.to;
	}

}
