package io.clusterboot.lighthouse;

import java.util.Map;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Disables the web server unless {@code server.port} is set.
 */
class OptionalWebServerPostProcessor implements EnvironmentPostProcessor {

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		if (!environment.containsProperty("server.port")) {
			environment.getPropertySources()
				.addLast(new MapPropertySource("noWebServer", Map.of("spring.main.web-application-type", "none")));
		}
	}

}
