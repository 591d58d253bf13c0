package io.clusterboot;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * A voter, as one member sees it. The voters decide which group of members is primary.
 *
 * @param address the address, which identifies the voter
 * @param state whether its vote counts for this group
 * @param since the time at which the voter entered this state; null if its vote counts
 * @param expiresAt when the vote expires; null if that is unknown
 */
public record Voter(NodeAddress address, State state, @Nullable Instant since, @Nullable Instant expiresAt) {

	/** The state of a vote. */
	public enum State {

		/** The voter is a reachable member of this group. */
		VOTES_HERE,

		/** The voter answers, but is not a member of this group. */
		VOTES_ELSEWHERE,

		/** The voter's host refuses connections. */
		REFUSES,

		/** The voter does not answer. */
		SILENT

	}

}
