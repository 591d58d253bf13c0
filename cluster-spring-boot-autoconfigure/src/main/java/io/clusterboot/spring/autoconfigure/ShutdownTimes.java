package io.clusterboot.spring.autoconfigure;

import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.clusterboot.internal.spring.membership.ApplicationExecutors;
import io.clusterboot.settings.ClusterSettings;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;

/** Derives the times of a shutdown from the properties of the cluster and of Spring. */
final class ShutdownTimes {

	/** Even idle work needs a moment for its hand-over. */
	private static final Duration SHORTEST_WORK = Duration.ofSeconds(1);

	private ShutdownTimes() {
	}

	static ClusterShutdownProperties bind(Environment environment) {
		ClusterShutdownProperties properties = Binder.get(environment)
			.bindOrCreate("clusterboot", ClusterShutdownProperties.class);
		properties.check();
		return properties;
	}

	/**
	 * Returns the time for running work. Executors may be configured in code, and so
	 * count only at the stop.
	 */
	static Supplier<Duration> ofWork(ClusterSettings settings, ConfigurableApplicationContext context) {
		ClusterShutdownProperties properties = bind(context.getEnvironment());
		Binder binder = Binder.get(context.getEnvironment());
		Duration own = properties.shutdownWorkTimeout();
		if (own != null) {
			return () -> longer(own, SHORTEST_WORK);
		}
		// a customizer of the settings has both meanings too
		Duration configured = Objects.requireNonNullElse(properties.leaveTimeout(),
				ClusterSettings.builder().build().shutdownTimeout());
		if (!settings.shutdownTimeout().equals(configured)) {
			return settings::shutdownTimeout;
		}
		Duration ofSpring = Stream.of("scheduling", "execution")
			.map((pool) -> binder.bind("spring.task." + pool + ".shutdown.await-termination-period", Duration.class)
				.orElseGet(() -> Duration.ZERO))
			.reduce(binder.bind("spring.lifecycle.timeout-per-shutdown-phase", Duration.class)
				.orElseGet(() -> Duration.ofSeconds(30)), ShutdownTimes::longer);
		ConfigurableListableBeanFactory beans = context.getBeanFactory();
		return () -> longer(longer(ofSpring, SHORTEST_WORK),
				Duration.ofMillis(new ApplicationExecutors(beans).longestTerminationMs()));
	}

	private static Duration longer(Duration one, Duration other) {
		return (one.compareTo(other) >= 0) ? one : other;
	}

}
