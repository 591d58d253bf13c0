package io.clusterboot.spring.autoconfigure;

import java.util.Map;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.spring.membership.ApplicationLaunch;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.logging.DeferredLogFactory;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * {@link EnvironmentPostProcessor} that makes each application context of a test a
 * cluster of its own. Otherwise, it would join the application that runs on the same
 * machine. The properties replace those of configuration files, but not those that the
 * test itself sets.
 */
final class IsolatedTestEnvironmentPostProcessor implements EnvironmentPostProcessor, Ordered {

	static final String PROPERTY_SOURCE_NAME = "clusterIsolatedTest";

	private static final Map<String, Object> PROPERTIES = Map.of("clusterboot.host", "127.0.0.1", "clusterboot.port", 0,
			"clusterboot.bind-port", "${clusterboot.port}", "clusterboot.seed-nodes", "", "clusterboot.min-members", 1,
			"clusterboot.contact-points.enabled", false);

	private final Log log;

	IsolatedTestEnvironmentPostProcessor(DeferredLogFactory logs) {
		this.log = logs.getLog(LogFactory.getLog(Loggers.MEMBERSHIP.getName()));
	}

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		if (ApplicationLaunch.current() == ApplicationLaunch.TEST) {
			environment.getPropertySources().addLast(new MapPropertySource(PROPERTY_SOURCE_NAME, PROPERTIES));
			this.log.info("This is a test, so the application forms a cluster of its own. "
					+ "Only the test can set other values for " + PROPERTIES.keySet().stream().sorted().toList());
		}
	}

	/**
	 * Runs before configuration files are read, which have a lower precedence than the
	 * property sources that exist already.
	 */
	@Override
	public int getOrder() {
		return ConfigDataEnvironmentPostProcessor.ORDER - 1;
	}

}
