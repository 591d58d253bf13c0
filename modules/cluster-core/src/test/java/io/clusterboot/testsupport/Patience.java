package io.clusterboot.testsupport;

import java.time.Duration;

import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.settings.FailureDetectorSettings;

/**
 * How long a test without a tag waits for a condition. The limit only ends a test that
 * hangs, so it is far above what a slow and busy machine needs. It also serves for a
 * timeout of the product that a test does not mean to reach.
 */
public final class Patience {

	/** The limit in seconds. */
	public static final int SECONDS = 120;

	/** The limit in milliseconds. */
	public static final int MILLIS = SECONDS * 1000;

	/** The limit as a duration. */
	public static final Duration LIMIT = Duration.ofSeconds(SECONDS);

	/** The limit as the value of a property. */
	public static final String TEXT = SECONDS + "s";

	/** Set by {@link CurrentTier}. A process that a test starts has no JUnit. */
	static volatile boolean needed;

	private Patience() {
	}

	/** Returns whether the running test is patient, or neither slow nor long. */
	public static boolean isNeeded() {
		return needed;
	}

	/** Returns the limit, or the given time in a slow or long test. */
	public static Duration or(Duration whenTagged) {
		return isNeeded() ? LIMIT : whenTagged;
	}

	/**
	 * Returns settings under which a busy node is neither unreachable nor too late to
	 * leave. A crash is still detected at once. A slow or long test gets the defaults.
	 */
	public static ClusterSettings.Builder settings() {
		ClusterSettings.Builder settings = ClusterSettings.builder();
		if (isNeeded()) {
			// beyond the limit, so that a wait cannot succeed through one of them
			Duration timeout = LIMIT.multipliedBy(2);
			settings.shutdownTimeout(timeout)
				.failureDetector(FailureDetectorSettings.builder().acceptablePause(timeout).build());
		}
		return settings;
	}

}
