package io.clusterboot.spring.autoconfigure;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.spring.membership.ApplicationLaunch;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.env.DefaultPropertiesPropertySource;
import org.springframework.boot.logging.DeferredLogFactory;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/**
 * {@link EnvironmentPostProcessor} that makes each application context of a test a
 * cluster of its own. Otherwise, it would join the application that runs on the same
 * machine, or take the lease of its witness. The properties replace those of
 * configuration files, but not those that the test itself sets.
 */
final class IsolatedTestEnvironmentPostProcessor implements EnvironmentPostProcessor, Ordered {

	private static final Map<String, Object> PROPERTIES = Map.of("clusterboot.host", "127.0.0.1", "clusterboot.port", 0,
			"clusterboot.bind-port", "${clusterboot.port}", "clusterboot.seed-nodes", "", "clusterboot.min-members", 1,
			"clusterboot.contact-points.enabled", false);

	private static final String QUORUM_MODE = "clusterboot.quorum.mode";

	/** The sources that precede this one, although the test may not know of them. */
	private static final List<String> VARIABLES = List.of(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME,
			StandardEnvironment.SYSTEM_PROPERTIES_PROPERTY_SOURCE_NAME, "spring.application.json");

	private final Log log;

	IsolatedTestEnvironmentPostProcessor(DeferredLogFactory logs) {
		this.log = logs.getLog(LogFactory.getLog(Loggers.MEMBERSHIP.getName()));
	}

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		if (ApplicationLaunch.isTest()) {
			Map<String, Object> properties = new ConcurrentHashMap<>(PROPERTIES);
			environment.getPropertySources()
				.addLast(new MapPropertySource(ApplicationLaunch.TEST_PROPERTY_SOURCE, properties));
			application.addInitializers((context) -> removeWitness(environment, properties));
			application.addInitializers((context) -> replaceMissingSecret(environment, properties));
			// Dynamic properties and those of @PropertySource exist only then
			application.addInitializers((context) -> context.addBeanFactoryPostProcessor((beans) -> {
				resetBindHostAndRoles(environment, properties);
				warnOfVariables(environment);
			}));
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
	 * A test that advertises another host may need the bind host. Maps are merged, so
	 * each role needs an entry.
	 */
	private static void resetBindHostAndRoles(ConfigurableEnvironment environment, Map<String, Object> properties) {
		Binder binder = Binder.get(environment);
		if (isReplaceable("bindhost", environment) && "127.0.0.1".equals(environment.getProperty("clusterboot.host"))) {
			properties.put("clusterboot.bind-host", "");
		}
		if (isReplaceable("minmembersbyrole", environment)) {
			binder.bind("clusterboot.min-members-by-role", Bindable.mapOf(String.class, String.class))
				.ifBound((roles) -> roles.keySet()
					.forEach((role) -> properties.put("clusterboot.min-members-by-role[" + role + "]", 0)));
		}
	}

	/** A test may also set the default properties of its application. */
	private static boolean isReplaceable(String letters, ConfigurableEnvironment environment) {
		return find(letters, environment)
			.anyMatch((property) -> !property.source().equals(DefaultPropertiesPropertySource.NAME));
	}

	/** A build may set a variable on purpose, so it still applies. */
	private static void warnOfVariables(ConfigurableEnvironment environment) {
		Map.of("seednodes", ".+", "contactpointsenabled", "(?i)true", "quorummode", "(?i)witness")
			.forEach((letters, reachesOut) -> find(letters, environment).findFirst()
				.filter((property) -> VARIABLES.stream().anyMatch(property.source()::endsWith)
						&& property.value().toString().strip().matches(reachesOut))
				.ifPresent((property) -> Loggers.MEMBERSHIP.warn(
						"This test is not isolated: {} is set in {}. The test may join a running cluster or take its work. "
								+ "Unless that is intended, remove the variable where tests run",
						property.writtenName(), property.source())));
	}

	private static Stream<SourcedProperty> find(String letters, ConfigurableEnvironment environment) {
		return SourcedProperty.findAll("clusterboot", environment)
			.stream()
			.filter((property) -> property.letters().startsWith(letters));
	}

	/**
	 * The variable with the secret of production is not set where tests run. All members
	 * of a test get the same replacement.
	 */
	private static void replaceMissingSecret(ConfigurableEnvironment environment, Map<String, Object> properties) {
		boolean missing = SourcedProperty.findAll("clusterboot", environment)
			.stream()
			.filter((property) -> property.letters().matches("security.*secret.*"))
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
