package io.clusterboot.spring;

import java.util.Map;

import io.clusterboot.testsupport.Patience;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;

/**
 * Replaces the default timeouts that a busy machine could reach, in a test without a tag.
 * The properties of the test take precedence. The timeout of the shutdown stays unset,
 * because only then does it follow that of Spring.
 */
public final class PatientDefaults {

	/** Beyond the limit of a wait, so that no wait succeeds through a timeout. */
	private static final String TIMEOUT = 2 * Patience.SECONDS + "s";

	private static final Map<String, Object> PROPERTIES = Map.of("clusterboot.failure-detector.acceptable-pause",
			TIMEOUT, "clusterboot.messaging.ask-timeout", TIMEOUT, "clusterboot.messaging.connect-timeout", "1m");

	/** The property of a missing module fails the start. */
	private static final Map<String, Object> OF_ENTITIES = ClassUtils.isPresent("io.clusterboot.entities.EntityContext",
			null) ? Map.of("clusterboot.entities.timeout", TIMEOUT) : Map.of();

	private PatientDefaults() {
	}

	public static void applyTo(ConfigurableApplicationContext context) {
		if (Patience.isNeeded()) {
			context.getEnvironment().getPropertySources().addLast(new MapPropertySource("patience", PROPERTIES));
			context.getEnvironment()
				.getPropertySources()
				.addLast(new MapPropertySource("patient entities", OF_ENTITIES));
		}
	}

}
