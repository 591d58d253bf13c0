package io.clusterboot.spring.autoconfigure;

import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.spring.membership.ApplicationLaunch;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.logging.DeferredLogFactory;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * {@link EnvironmentPostProcessor} that makes each application context of a test a
 * cluster of its own. Otherwise, it would join the application that runs on the same
 * machine, or take the lease of its witness. The properties replace those of
 * configuration files, but not those that the test itself sets.
 */
final class IsolatedTestEnvironmentPostProcessor implements EnvironmentPostProcessor, Ordered {

	static final String PROPERTY_SOURCE_NAME = "clusterIsolatedTest";

	private static final Map<String, Object> PROPERTIES = Map.of("clusterboot.host", "127.0.0.1", "clusterboot.port", 0,
			"clusterboot.bind-port", "${clusterboot.port}", "clusterboot.seed-nodes", "", "clusterboot.min-members", 1,
			"clusterboot.contact-points.enabled", false);

	private static final String QUORUM_MODE = "clusterboot.quorum.mode";

	private final Log log;

	IsolatedTestEnvironmentPostProcessor(DeferredLogFactory logs) {
		this.log = logs.getLog(LogFactory.getLog(Loggers.MEMBERSHIP.getName()));
	}

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		if (ApplicationLaunch.isTest()) {
			Map<String, Object> properties = new ConcurrentHashMap<>(PROPERTIES);
			environment.getPropertySources().addLast(new MapPropertySource(PROPERTY_SOURCE_NAME, properties));
			application.addInitializers((context) -> removeWitness(environment, properties));
			application.addInitializers((context) -> replaceMissingSecret(environment, properties));
			this.log.info("This is a test, so the application forms a cluster of its own. "
					+ "Only the test can set other values for " + PROPERTIES.keySet().stream().sorted().toList()
					+ ", and " + QUORUM_MODE + "=witness");
		}
	}

	/**
	 * Runs after configuration files are read, so that another mode stays. Without a
	 * mode, a witness could still come from {@code @PropertySource}.
	 */
	private static void removeWitness(ConfigurableEnvironment environment, Map<String, Object> properties) {
		String mode = Binder.get(environment).bind(QUORUM_MODE, String.class).orElse("witness");
		if ("witness".equalsIgnoreCase(mode.strip())) {
			properties.put(QUORUM_MODE, "seeds");
		}
	}

	/**
	 * The variable with the secret of production is not set where tests run. All members
	 * of a test get the same replacement.
	 */
	private static void replaceMissingSecret(ConfigurableEnvironment environment, Map<String, Object> properties) {
		boolean missing = SourcedProperty.findAll("clusterboot", environment)
			.stream()
			.filter((property) -> LegacyProperties.letters(property.name()).matches("security.*secret.*"))
			.anyMatch((property) -> environment.resolvePlaceholders(property.value().toString()).contains("${"));
		if (missing) {
			properties.put(ConfiguredSecrets.SECRET, TestSecret.VALUE);
			properties.put(ConfiguredSecrets.ACCEPTED, "");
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

	/** Is loaded only by a test that needs it, as randomness delays the start. */
	private static final class TestSecret {

		private static final String VALUE = UUID.randomUUID().toString();

	}

}
