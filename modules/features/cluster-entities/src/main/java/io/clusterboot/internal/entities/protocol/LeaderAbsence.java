package io.clusterboot.internal.entities.protocol;

import io.clusterboot.ClusterState;
import io.clusterboot.internal.time.LeaseTimes;

/**
 * Decides when a call need not wait for a leader: this node is cut off from others, and
 * has lacked a leader for longer than any failover takes. Only the end of the split can
 * help then, and waiting calls would use up the threads of the application. Safe for one
 * thread that passes states, and many that ask.
 */
public final class LeaderAbsence {

	/** A longer wait for a former leader's lease is announced, and is not judged here. */
	private final long failoverMs;

	private volatile long hopelessAt = Long.MAX_VALUE;

	public LeaderAbsence(int timeoutFactor) {
		this.failoverMs = new LeaseTimes(timeoutFactor).failover();
	}

	/** A node that has yet to join is starting, however long that takes. */
	public void onState(ClusterState state, long now) {
		boolean absent = state.leader() == null && state.selfMember().isPresent();
		this.hopelessAt = absent ? Math.min(this.hopelessAt, now + this.failoverMs) : Long.MAX_VALUE;
	}

	/** Returns whether a failover would have ended by now. */
	public boolean outlastsFailover(long now) {
		return now >= this.hopelessAt;
	}

}
