package io.clusterboot.internal.entities.protocol;

import io.clusterboot.internal.jobs.schedule.CronPolicy;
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

	boolean isCron() {
		return this.policy instanceof CronPolicy;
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
