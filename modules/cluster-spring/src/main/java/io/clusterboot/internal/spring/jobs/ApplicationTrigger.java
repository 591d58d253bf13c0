package io.clusterboot.internal.spring.jobs;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

import io.clusterboot.internal.jobs.Tenure;
import io.clusterboot.internal.jobs.Timetable;
import io.clusterboot.internal.jobs.schedule.RunRecord;
import io.clusterboot.internal.jobs.schedule.TriggerPolicy;
import io.clusterboot.internal.logging.Notices;
import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.TriggerContext;
import org.springframework.scheduling.support.SimpleTriggerContext;

/**
 * A trigger of the application, as one owner of a {@link Job} asks it: if no run is
 * planned when it takes over, and after each scheduled run. The answer goes into the
 * ledger. The job guards all methods except {@link #ask}.
 */
final class ApplicationTrigger {

	private static final Duration RETRY = Duration.ofSeconds(5);

	private final Trigger trigger;

	private final Tenure tenure;

	private final Timetable timetable;

	private @Nullable Instant openSince;

	private Instant retryAt = Instant.EPOCH;

	private @Nullable Instant lastDue;

	private @Nullable Instant lastStart;

	ApplicationTrigger(Trigger trigger, Tenure tenure, Timetable timetable, boolean runPlanned) {
		this.trigger = trigger;
		this.tenure = tenure;
		this.timetable = timetable;
		this.openSince = runPlanned ? null : timetable.now();
	}

	/** Returns since when an answer is needed; null if none is. */
	@Nullable Instant openSince() {
		return this.openSince;
	}

	/** A scheduled run starts, or is skipped. */
	void onRun(Instant due) {
		Instant now = this.timetable.now();
		this.openSince = now;
		this.lastDue = due;
		this.lastStart = now;
	}

	/** A trigger that reads a slower clock would name the time of the last run again. */
	Instant askAt() {
		Instant now = this.timetable.now();
		Instant lastEnd = record().last();
		return Collections.max(List.of(now, this.retryAt, (lastEnd != null) ? lastEnd : now));
	}

	/** Of the run of another owner, only the end is known. */
	TriggerContext context() {
		Instant lastEnd = record().last();
		SimpleTriggerContext context = new SimpleTriggerContext(this.timetable.clock());
		context.update((this.lastDue != null) ? this.lastDue : lastEnd,
				(this.lastStart != null) ? this.lastStart : lastEnd, lastEnd);
		return context;
	}

	/** Call it without a lock, as the trigger may read a database. */
	Answer ask(TriggerContext context, String job, Notices notices) {
		try {
			return new Answer(false, this.trigger.nextExecution(context));
		}
		catch (Throwable ex) {
			notices.warn("ownership.trigger-failed",
					"The trigger of job '" + job + "' has failed, and is asked again in " + RETRY.toSeconds() + " s. "
							+ "The job has no next run until the trigger answers",
					ex);
			return Answer.FAILED;
		}
	}

	void onAnswer(Answer answer, boolean paused) {
		Instant now = this.timetable.now();
		Instant time = answer.time();
		// to skip a run that is due would only bring the same answer again
		if (answer.failed() || (paused && time != null && !time.isAfter(now))) {
			this.retryAt = now.plus(RETRY);
		}
		else {
			this.openSince = null;
			this.tenure.ledger().set(this.timetable.schedule(), TriggerPolicy.plan(record(), time, now));
		}
	}

	private RunRecord record() {
		return this.tenure.ledger().get(this.timetable.schedule());
	}

	/**
	 * The result of asking the trigger.
	 *
	 * @param time when the next run is due; null for never
	 */
	record Answer(boolean failed, @Nullable Instant time) {

		static final Answer FAILED = new Answer(true, null);

	}

}
