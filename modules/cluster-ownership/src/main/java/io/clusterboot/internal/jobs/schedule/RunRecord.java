package io.clusterboot.internal.jobs.schedule;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * What the members remember of one schedule.
 *
 * @param since no run is due up to this time, and an initial delay counts from it
 * @param last the time of the last run from which the next one is derived; null if there
 * was none
 * @param progress what is known of the end of this run
 */
public record RunRecord(Instant since, @Nullable Instant last, Progress progress) {

	/** Returns the record of a schedule that has not run yet. */
	public static RunRecord first(Instant since) {
		return new RunRecord(since, null, Progress.ENDED);
	}

	public RunRecord withSince(Instant since) {
		return new RunRecord(since, this.last, this.progress);
	}

	public RunRecord withLast(@Nullable Instant last, Progress progress) {
		return new RunRecord(this.since, last, progress);
	}

	/** Returns the later one of both times. */
	public Instant latest() {
		return (this.last != null) ? later(this.since, this.last) : this.since;
	}

	static Instant later(Instant one, Instant other) {
		return one.isAfter(other) ? one : other;
	}

	/** What is known of the end of a run. */
	public enum Progress {

		/** It has ended. */
		ENDED,

		/** It has not ended, and its job asks for a repetition in this case. */
		UNFINISHED,

		/** It has started, and may have ended. */
		UNKNOWN

	}

}
