package io.clusterboot.internal.spring.membership;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * The time that running work gets when its application stops, with or without a cluster:
 * {@code clusterboot.shutdown-work-timeout}, or else the longest time that the properties
 * of Spring Boot give any task.
 */
public final class WorkTimeout {

	/** Even idle work needs a moment for its hand-over. */
	private static final Duration SHORTEST = Duration.ofSeconds(1);

	private static final Duration DEFAULT_OF_PHASE = Duration.ofSeconds(30);

	private WorkTimeout() {
	}

	/**
	 * Returns the time.
	 * @param configured the time that the application has chosen, if any
	 * @param properties returns the value of a property, if it is set
	 */
	public static Supplier<Duration> of(@Nullable Duration configured,
			Function<String, @Nullable Duration> properties) {
		if (configured != null) {
			return () -> longest(configured, SHORTEST);
		}
		Duration ofProperties = longest(SHORTEST,
				Objects.requireNonNullElse(properties.apply("spring.lifecycle.timeout-per-shutdown-phase"),
						DEFAULT_OF_PHASE),
				Objects.requireNonNullElse(properties.apply("spring.task.scheduling.shutdown.await-termination-period"),
						Duration.ZERO),
				Objects.requireNonNullElse(properties.apply("spring.task.execution.shutdown.await-termination-period"),
						Duration.ZERO));
		return () -> ofProperties;
	}

	private static Duration longest(Duration... times) {
		return Collections.max(List.of(times));
	}

}
