package io.clusterboot.internal.entities.protocol;

import java.time.Duration;
import java.time.Instant;

import io.clusterboot.internal.jobs.schedule.CronPolicy;
import io.clusterboot.internal.jobs.schedule.OncePolicy;
import io.clusterboot.internal.jobs.schedule.SchedulePolicy;
import org.jspecify.annotations.Nullable;

/**
 * One schedule that each listed id of a type has.
 *
 * @param method the name of its method
 * @param policy when it is due
 * @param limit how many of its runs take place at once; null for no limit of its own
 */
public record RunRule(String method, SchedulePolicy policy, @Nullable Limit limit) {

	private static final Duration SHORTEST_RARE = Duration.ofMinutes(1);

	boolean isCron() {
		return this.policy instanceof CronPolicy;
	}

	boolean repeats() {
		return !(this.policy instanceof OncePolicy);
	}

	/**
	 * Whether its runs start only when the other hosts know of them. A more frequent
	 * schedule would skip runs while it waits for a host that has failed, and its next
	 * run comes about as soon as another host could make up for one.
	 */
	boolean isAnnounced() {
		return isCron() && !isFrequent();
	}

	/** Whether it is due more than once a minute. All hosts come to the same result. */
	boolean isFrequent() {
		return this.policy.interval(Instant.EPOCH).compareTo(SHORTEST_RARE) < 0;
	}

	/** Returns what identifies it on all hosts. */
	String key() {
		return this.method + " " + this.policy.definition();
	}

	/**
	 * A limit for a host. Rules with equal limits share it, also those of different
	 * types.
	 *
	 * @param resource what the runs compete for
	 * @param runs how many run at once
	 */
	public record Limit(Object resource, int runs) {
	}

}
