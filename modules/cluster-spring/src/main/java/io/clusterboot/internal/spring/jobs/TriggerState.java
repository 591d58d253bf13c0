package io.clusterboot.internal.spring.jobs;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.TriggerContext;
import org.springframework.scheduling.support.SimpleTriggerContext;

/**
 * When and with which context one owner of a {@link Job} asks a trigger of the
 * application: if no run is planned when it takes over, and after each scheduled run. The
 * job guards it.
 */
final class TriggerState {

	static final Duration RETRY = Duration.ofSeconds(5);

	final Trigger trigger;

	/** Since when an answer is needed; null if none is. */
	@Nullable Instant openSince;

	private Instant retryAt = Instant.EPOCH;

	private @Nullable Instant lastDue;

	private @Nullable Instant lastStart;

	TriggerState(Trigger trigger, @Nullable Instant openSince) {
		this.trigger = trigger;
		this.openSince = openSince;
	}

	/** A scheduled run starts, or is skipped. */
	void onRun(Instant due, Instant now) {
		this.openSince = now;
		this.lastDue = due;
		this.lastStart = now;
	}

	void askLater(Instant now) {
		this.retryAt = now.plus(RETRY);
	}

	/** A trigger that reads a slower clock would name the time of the last run again. */
	Instant askAt(@Nullable Instant lastEnd, Instant now) {
		return Collections.max(List.of(now, this.retryAt, (lastEnd != null) ? lastEnd : now));
	}

	/** Of the run of another owner, only the end is known. */
	TriggerContext context(Clock clock, @Nullable Instant lastEnd) {
		SimpleTriggerContext context = new SimpleTriggerContext(clock);
		context.update((this.lastDue != null) ? this.lastDue : lastEnd,
				(this.lastStart != null) ? this.lastStart : lastEnd, lastEnd);
		return context;
	}

}
