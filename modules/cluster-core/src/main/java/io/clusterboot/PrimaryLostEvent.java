package io.clusterboot;

import java.util.List;

/**
 * Published when this member no longer belongs to the primary group. The member continues
 * to run and to exchange messages with the members that it reaches, but there is no
 * leader.
 *
 * @param state the state after the change
 */
public record PrimaryLostEvent(ClusterState state) implements ClusterEvent {

	/**
	 * Returns the seed nodes whose votes are missing, and when each vote expires.
	 * @return the missing voters; empty if this node is no longer a member
	 */
	public List<Voter> missingVoters() {
		return this.state.group().missingVoters();
	}

}
