package io.clusterboot.spring.autoconfigure.messaging;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.ClassUtils;

/**
 * {@link EnvironmentPostProcessor} that keeps an application on Jackson 2 if it has
 * Spring Boot's support for that version only. Parts of Spring Boot stop using Jackson 2
 * as soon as Jackson 3 is on the class path, and the starter puts it there. It is not
 * ordered, so it runs after the configuration files are read.
 */
final class Jackson2PreferenceEnvironmentPostProcessor implements EnvironmentPostProcessor {

	private static final String JACKSON_2_SUPPORT = "org.springframework.boot.jackson2.autoconfigure.Jackson2AutoConfiguration";

	private static final String JACKSON_3_SUPPORT = "org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration";

	/** Those of Spring Boot's conditions named {@code NoJacksonOrJackson2Preferred}. */
	private static final List<String> PROPERTIES = List.of("spring.graphql.rsocket.preferred-json-mapper",
			"spring.http.codecs.preferred-json-mapper", "spring.jersey.preferred-json-mapper",
			"spring.rsocket.preferred-mapper", "spring.websocket.messaging.preferred-json-mapper");

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		addPreferences(environment, (name) -> ClassUtils.isPresent(name, application.getClassLoader()));
	}

	static void addPreferences(ConfigurableEnvironment environment, Predicate<String> isClassPresent) {
		if (!isClassPresent.test(JACKSON_2_SUPPORT) || isClassPresent.test(JACKSON_3_SUPPORT)) {
			return;
		}
		Map<String, Object> preferences = new HashMap<>();
		PROPERTIES.forEach((property) -> preferences.put(property, "jackson2"));
		environment.getPropertySources().addLast(new MapPropertySource("clusterJackson2Preference", preferences));
	}

}
