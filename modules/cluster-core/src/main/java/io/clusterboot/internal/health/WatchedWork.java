package io.clusterboot.internal.health;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * A run of a job, a hold of a lock, a turn of an entity or a call of a listener, as the
 * {@link Watchdog} sees it. Objects for the same work are equal.
 */
public interface WatchedWork {

	/** Returns its name in messages, such as {@code job 'invoices'}. */
	String describe();

	Duration age();

	/** Returns its thread; null if it is asynchronous. */
	@Nullable Thread thread();

	/** Returns the age from which it takes unusually long. */
	Duration slowAfter(WatchdogSettings settings);

	/** Returns the age at which it is interrupted; null for none. */
	@Nullable Duration longestTime(WatchdogSettings settings);

	/** Whether it was interrupted because its key is lost. */
	boolean hasLostKey();

	/** Asks it to end, unless it has. Its key stays with it. */
	void interrupt();

	/** Whether the locks of its thread are not slow as long as it is not. */
	default boolean excusesLocks() {
		return false;
	}

	/** It was reported, with its thread and the top of its stack. */
	default void onReported(String place) {
	}

}
