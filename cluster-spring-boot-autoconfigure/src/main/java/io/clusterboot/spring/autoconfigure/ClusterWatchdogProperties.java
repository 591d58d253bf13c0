package io.clusterboot.spring.autoconfigure;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * {@link ConfigurationProperties Properties} for work that takes too long.
 *
 * @param warnAfter Time after which a run of a job, a hold of a lock, a call of an entity
 * or a listener for membership events is reported as slow, with a warning in the log. The
 * work continues. Work with a maximum time of its own, such as the maxRunTime of a job,
 * is not reported before that time, and a job not before twice the duration of its
 * longest recent successful run.
 * @param maxRunTime Time after which a run of a job is interrupted. By default there is
 * no limit.
 * @param maxHoldTime Time after which the holder of a lock is interrupted. By default
 * there is no limit.
 * @param maxCallTime Time after which a call of an entity is interrupted. By default
 * there is no limit.
 * @param gracePeriod Time in which a job, a lock holder or an entity must end after it
 * was interrupted, because it has exceeded a limit such as
 * 'clusterboot.watchdog.max-run-time' or this member has lost it. If the work runs
 * longer, the liveness probe fails, so that your platform restarts the application. Lost
 * work does not fail the probe if you run a single replica, or no other member takes
 * work.
 */
@ConfigurationProperties("clusterboot.watchdog")
public record ClusterWatchdogProperties(@DefaultValue("1m") Duration warnAfter, @Nullable Duration maxRunTime,
		@Nullable Duration maxHoldTime, @Nullable Duration maxCallTime, @DefaultValue("1m") Duration gracePeriod) {

}
