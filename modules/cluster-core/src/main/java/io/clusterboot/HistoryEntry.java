package io.clusterboot;

import java.time.Instant;

/**
 * A decision or a change in the cluster, with its reason.
 *
 * @param time when the entry was recorded, by the clock of the recording member
 * @param type what happened, such as {@code joined}, {@code rejected},
 * {@code unreachable}, {@code downed}, {@code removed} or {@code owner}. Later versions
 * may add types
 * @param node the address of the member or node that the entry concerns; only the host if
 * a connection was rejected before the node named its port
 * @param message what happened and why, as text for operators
 * @param recordedBy the member that recorded the entry
 */
public record HistoryEntry(Instant time, String type, String node, String message, NodeAddress recordedBy) {

	/** Returns whether this entry concerns the member or node at an address. */
	public boolean concerns(NodeAddress address) {
		return this.node.equals(address.toString()) || this.node.equals(address.host());
	}

}
