package io.clusterboot.internal.jobs.schedule;

import java.time.LocalDateTime;

import org.jspecify.annotations.Nullable;

/** A parsed cron expression. Its {@code toString} returns its six fields. */
public interface Cron {

	/** Returns the first match after a time; null if there is none. */
	@Nullable LocalDateTime next(LocalDateTime time);

	/** Whether the field of the hours has all 24, in whatever notation. */
	boolean matchesEachHour();

}
