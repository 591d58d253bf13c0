package io.clusterboot.spring.autoconfigure;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * {@link ConfigurationProperties Properties} for work that takes too long.
 *
 * @param warnAfter Time after which work is reported as slow, with a warning in the log.
 * This applies to a run of a job, code under a lock, a call of an entity, and a listener
 * for membership events. The work continues. Work with a time limit of its own, such as
 * the maxRunTime of a job, is not reported before that limit. A job is not reported
 * before it has run for twice as long as its longest recent successful run.
 * @param maxRunTime Time after which a run of a job is interrupted. By default there is
 * no limit.
 * @param maxHoldTime Time after which the holder of a lock is interrupted. By default
 * there is no limit.
 * @param maxCallTime Time after which a call of an entity is interrupted. By default
 * there is no limit.
 * @param gracePeriod Time in which a job, a lock holder or an entity must end after it
 * was interrupted. Work is interrupted if it exceeds a limit such as
 * 'clusterboot.watchdog.max-run-time', or if this member loses the job, the lock or the
 * entity. If the work runs longer, the liveness probe fails, so that your platform
 * restarts the application. Work that this member has lost does not fail the probe if no
 * other member can take work, as in a cluster of one member.
 */
@ConfigurationProperties("clusterboot.watchdog")
public record ClusterWatchdogProperties(@DefaultValue("1m") Duration warnAfter, @Nullable Duration maxRunTime,
		@Nullable Duration maxHoldTime, @Nullable Duration maxCallTime, @DefaultValue("1m") Duration gracePeriod) {

}
