package io.clusterboot.internal.jobs;

import java.time.Duration;

import io.clusterboot.ClusterState;
import io.clusterboot.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Measures for how long this member has seen the same leader without a break. Times are
 * monotonic ns. Not thread-safe.
 */
final class LeaderAge {

	private @Nullable NodeId leader;

	private long since;

	/**
	 * Returns the age of the present leader; zero if there is none. A leader whose keys
	 * wait does not count, as another group may run the jobs.
	 */
	Duration observe(ClusterState state, long now) {
		NodeId present = state.keysWait() ? null : state.leader();
		if (present == null || !present.equals(this.leader)) {
			this.leader = present;
			this.since = now;
		}
		return Duration.ofNanos(now - this.since);
	}

}
