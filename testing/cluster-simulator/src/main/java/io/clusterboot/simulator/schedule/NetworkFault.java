package io.clusterboot.simulator.schedule;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A fault of the network. It affects the traffic between the nodes and the nodes at the
 * other end.
 */
public sealed interface NetworkFault extends Fault {

	@Override
	default boolean lasts() {
		return true;
	}

	/** The direction of the affected traffic, as seen by the node. */
	enum Direction {

		/** Traffic in both directions. */
		BOTH,

		/** Traffic that the node sends. */
		OUT,

		/** Traffic that the node receives. */
		IN

	}

	/**
	 * The traffic between two groups of nodes.
	 *
	 * @param nodes the first group
	 * @param with the group at the other end
	 * @param direction the direction, as seen by the first group
	 */
	record Traffic(Selector nodes, Selector with, Direction direction) {

		static Traffic read(FieldReader entry, String kind) {
			Selector nodes = entry.selector(kind);
			Selector with = entry.selector("with", nodes.equals(Selector.ALL) ? Selector.ALL : Selector.OTHERS);
			return new Traffic(nodes, with,
					entry.read("direction", (text) -> FieldReader.choice(Direction.class, text), Direction.BOTH));
		}

		Map<String, String> details() {
			Map<String, String> details = new LinkedHashMap<>();
			if (!this.with.equals(this.nodes.equals(Selector.ALL) ? Selector.ALL : Selector.OTHERS)) {
				details.put("with", this.with.text());
			}
			if (this.direction != Direction.BOTH) {
				details.put("direction", (this.direction == Direction.OUT) ? "out" : "in");
			}
			return details;
		}

		Map<String, String> details(String name, String value) {
			Map<String, String> details = details();
			details.put(name, value);
			return details;
		}
	}

	/**
	 * Returns the affected traffic.
	 * @return the two groups and the direction
	 */
	Traffic traffic();

	@Override
	default Selector nodes() {
		return traffic().nodes();
	}

	/**
	 * All traffic is blocked.
	 *
	 * @param traffic the affected traffic
	 * @param refuses whether connections are reset and refused, instead of their segments
	 * being dropped. The direction is then that in which connections are opened
	 */
	record Cut(Traffic traffic, boolean refuses) implements NetworkFault {

		@Override
		public Map<String, String> details() {
			return this.refuses ? this.traffic.details("refuses", "true") : this.traffic.details();
		}
	}

	/**
	 * TCP segments are lost and retransmitted.
	 *
	 * @param traffic the affected traffic
	 * @param rate the fraction of lost segments, from 0 to 1
	 */
	record Loss(Traffic traffic, double rate) implements NetworkFault {

		@Override
		public Map<String, String> details() {
			return this.traffic.details("rate", Quantities.share(this.rate));
		}
	}

	/**
	 * Frames are delayed by random times.
	 *
	 * @param traffic the affected traffic
	 * @param minMillis the shortest delay in ms
	 * @param maxMillis the longest delay in ms
	 */
	record Delay(Traffic traffic, long minMillis, long maxMillis) implements NetworkFault {

		@Override
		public Map<String, String> details() {
			Map<String, String> details = this.traffic.details("min", Quantities.duration(this.minMillis));
			details.put("max", Quantities.duration(this.maxMillis));
			return details;
		}
	}

	/**
	 * Connections are reset at random.
	 *
	 * @param traffic the affected connections
	 * @param everyMillis the mean time between two resets of a connection, in ms
	 */
	record Resets(Traffic traffic, long everyMillis) implements NetworkFault {

		@Override
		public Map<String, String> details() {
			return this.traffic.details("mean", Quantities.duration(this.everyMillis));
		}
	}

	/**
	 * The nodes read slowly, so that frames to them queue up at the senders.
	 *
	 * @param nodes the slow receivers
	 * @param bytesPerSecond the rate in bytes per second
	 */
	record SlowReceiver(Selector nodes, long bytesPerSecond) implements NetworkFault {

		@Override
		public Traffic traffic() {
			return new Traffic(this.nodes, Selector.OTHERS, Direction.IN);
		}

		@Override
		public Map<String, String> details() {
			return Map.of("bytes-per-second", Long.toString(this.bytesPerSecond));
		}
	}

}
