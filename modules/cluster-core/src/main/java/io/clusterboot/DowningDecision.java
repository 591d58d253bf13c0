package io.clusterboot;

import java.time.Instant;
import java.util.List;

/**
 * Members that the leader of the primary group declared DOWN.
 *
 * @param at the time, by the leader's clock
 * @param reason the reason as text for an operator
 * @param down the members that are DOWN now, sorted
 * @param reachableCount how many members the primary group has
 */
public record DowningDecision(Instant at, String reason, List<NodeId> down, int reachableCount) {

	public DowningDecision {
		down = List.copyOf(down);
	}

}
