package io.clusterboot.internal.messaging;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

import io.clusterboot.NodeId;
import io.clusterboot.messaging.MessageTraffic;

/**
 * One {@link TrafficCounter} for each present member that exchanged messages with this
 * node. It outlives the connections to the member, but not its membership.
 */
final class TrafficCounters {

	private final Map<NodeId, TrafficCounter> byPeer = new ConcurrentHashMap<>();

	private final TrafficCounter total = new TrafficCounter(null);

	TrafficCounter of(NodeId peer) {
		return this.byPeer.computeIfAbsent(peer, (added) -> new TrafficCounter(this.total));
	}

	void removeIf(Predicate<NodeId> gone) {
		this.byPeer.keySet().removeIf(gone);
	}

	/** The messages to and from all members, including former members. */
	MessageTraffic total(NodeId self) {
		return this.total.snapshot(self);
	}

	/** The messages of each member except this node, sorted by member. */
	List<MessageTraffic> snapshot(NodeId self) {
		return this.byPeer.entrySet()
			.stream()
			.filter((entry) -> !entry.getKey().equals(self))
			.sorted(Map.Entry.comparingByKey())
			.map((entry) -> entry.getValue().snapshot(entry.getKey()))
			.toList();
	}

}
