package io.clusterboot.spring.autoconfigure;

import java.time.Duration;

import io.clusterboot.InvalidSettingException;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * {@link ConfigurationProperties Properties} for a shutdown.
 *
 * @param leaveTimeout Maximum time for each step that the member itself takes at a
 * shutdown, such as saving its entities or leaving the cluster. By default 10s. Use '0'
 * to stop at once, without leaving, which looks like a crash to the other members.
 * @param shutdownWorkTimeout Time in which running jobs, tasks and code under a lock may
 * finish at a shutdown. By default the longest of
 * 'spring.lifecycle.timeout-per-shutdown-phase' and the 'await-termination-period' of
 * 'spring.task.execution' and 'spring.task.scheduling', and at least 1s.
 * @param shutdownLockWait Maximum time for which a thread that is waiting for a lock when
 * the shutdown begins keeps waiting. The attempt to take the lock then fails with the
 * reason STOPPED. The time counts from the start of the attempt, and starts again
 * whenever this member has held a lock for which such a thread waits. No attempt fails in
 * this way while this member works under a lock.
 */
@ConfigurationProperties("clusterboot")
public record ClusterShutdownProperties(@Nullable Duration leaveTimeout, @Nullable Duration shutdownWorkTimeout,
		@DefaultValue("5s") Duration shutdownLockWait) {

	void check() {
		check("leave-timeout", this.leaveTimeout, 1);
		check("shutdown-work-timeout", this.shutdownWorkTimeout, 24);
		check("shutdown-lock-wait", this.shutdownLockWait, 24);
	}

	private static void check(String name, @Nullable Duration time, int maxHours) {
		if (time != null && (time.isNegative() || time.compareTo(Duration.ofHours(maxHours)) > 0)) {
			throw new InvalidSettingException("clusterboot." + name, "must be between 0 and " + maxHours + "h");
		}
	}

}
