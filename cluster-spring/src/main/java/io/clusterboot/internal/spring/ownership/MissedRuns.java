package io.clusterboot.internal.spring.ownership;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.support.SimpleTriggerContext;

/**
 * Finds the next run of a cron trigger after a change of its owner.
 */
final class MissedRuns {

	/**
	 * A trigger has only a method for the next time. To find the last one before now, the
	 * search starts shortly before now, and earlier if there is none.
	 */
	private static final List<Duration> SEARCH = List.of(Duration.ofMinutes(1), Duration.ofHours(1), Duration.ofDays(1),
			Duration.ofDays(31), Duration.ofDays(366));

	private MissedRuns() {
	}

	/**
	 * Returns the next time of a trigger.
	 * @param last the last time for which it ran, on any member
	 * @return the last time that was missed; if there is none, the next one
	 */
	static @Nullable Instant next(Trigger trigger, Instant last, Instant now) {
		for (Duration period : SEARCH) {
			Instant from = now.minus(period);
			Instant missed = lastBetween(trigger, from.isAfter(last) ? from : last, now);
			if (missed != null) {
				return missed;
			}
			if (!from.isAfter(last)) {
				break;
			}
		}
		return nextAfter(trigger, last.isAfter(now) ? last : now);
	}

	private static @Nullable Instant lastBetween(Trigger trigger, Instant from, Instant now) {
		Instant missed = null;
		Instant next = nextAfter(trigger, from);
		while (next != null && !next.isAfter(now)) {
			missed = next;
			next = nextAfter(trigger, next);
		}
		return missed;
	}

	private static @Nullable Instant nextAfter(Trigger trigger, Instant time) {
		return trigger.nextExecution(new SimpleTriggerContext(time, time, time));
	}

}
