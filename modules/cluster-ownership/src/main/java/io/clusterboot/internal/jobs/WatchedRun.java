package io.clusterboot.internal.jobs;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

import io.clusterboot.internal.health.WatchdogSettings;
import io.clusterboot.internal.health.WatchedWork;
import org.jspecify.annotations.Nullable;

/** A run of a job, while the current thread is in the code of the application. */
public final class WatchedRun implements WatchedWork {

	/** Until a job has succeeded, a run may take its interval, up to this time. */
	private static final Duration MAX_FIRST_RUN = Duration.ofHours(6);

	private final Thread thread = Thread.currentThread();

	private final long started = System.nanoTime();

	private final String job;

	private final Timetable timetable;

	private final JobReports reports;

	private final BooleanSupplier lost;

	private boolean overdue;

	private boolean ended;

	public WatchedRun(String job, Timetable timetable, JobReports reports, BooleanSupplier lost) {
		this.job = job;
		this.timetable = timetable;
		this.reports = reports;
		this.lost = lost;
	}

	/** Returns why the run has failed, given what it has thrown; null if it has not. */
	public synchronized @Nullable Throwable end(@Nullable Throwable thrown) {
		this.ended = true;
		return this.overdue ? new TimeoutException("The run has exceeded its longest time") : thrown;
	}

	public synchronized boolean isOverdue() {
		return this.overdue;
	}

	@Override
	public String describe() {
		return "job '" + this.job + "'";
	}

	@Override
	public Duration age() {
		return Duration.ofNanos(System.nanoTime() - this.started);
	}

	@Override
	public Thread thread() {
		return this.thread;
	}

	@Override
	public Duration slowAfter(WatchdogSettings settings) {
		Duration own = this.timetable.maxRunTime();
		if (own != null) {
			return own;
		}
		Duration usual = this.reports.longestSuccess(this.job)
			.map((longest) -> longest.multipliedBy(2))
			.orElseGet(() -> Collections
				.min(List.of(MAX_FIRST_RUN, this.timetable.schedule().policy().interval(this.timetable.now()))));
		return Collections.max(List.of(usual, settings.warnAfter()));
	}

	@Override
	public @Nullable Duration longestTime(WatchdogSettings settings) {
		Duration own = this.timetable.maxRunTime();
		return (own != null) ? own : settings.maxRunTime();
	}

	@Override
	public boolean hasLostKey() {
		return this.lost.getAsBoolean();
	}

	@Override
	public boolean excusesLocks() {
		return true;
	}

	@Override
	public synchronized void interrupt() {
		if (!this.ended) {
			this.overdue = true;
			this.thread.interrupt();
		}
	}

	@Override
	public synchronized void onReported(String place) {
		if (!this.ended) {
			this.reports.onSlow(this.job, "slow " + place);
		}
	}

}
