package io.clusterboot.spring.autoconfigure.diagnostics;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.spring.autoconfigure.ClusterProperties;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Warns about configuration that is probably a mistake, but may be intended or belong to
 * another program, so that it must not fail the start.
 */
final class NearMisses {

	private static final Pattern PREFIX = Pattern.compile("(?i)(spring[._-])?cluster[._-]?boot[._]");

	/** The variables that Kubernetes sets for each service. */
	private static final Pattern SERVICE_VARIABLE = Pattern.compile(".*_(SERVICE_HOST|SERVICE_PORT.*|PORT_[0-9]+_.*)");

	/** Separators and quotation marks of lists in other formats, and placeholders. */
	private static final Pattern SEVERAL_ROLES = Pattern.compile("[;,|\\s\\[\\]\"']|\\$\\{");

	private static final Pattern LOOPBACK_WITHOUT_PORT = Pattern.compile("(?i)localhost|127\\.0\\.0\\.1|\\[::1]");

	/** How many letters of a variable must match the beginning of a property. */
	private static final int STEM_LENGTH = 4;

	private final Environment environment;

	NearMisses(Environment environment) {
		this.environment = environment;
	}

	/** Check a variable that has the right prefix, but is not a property. */
	void onUnknownVariable(String variable, String rest) {
		if (rest.contains("SECRET")) {
			warnUnused(variable, "Did you mean CLUSTERBOOT_SECURITY_SECRET?");
			return;
		}
		String stem = rest.substring(0, Math.min(rest.length(), STEM_LENGTH)).toLowerCase(Locale.ROOT);
		List<String> similar = Stream.of(ClusterProperties.class.getRecordComponents())
			.map((property) -> DataObjectPropertyName.toDashedForm(property.getName()))
			.filter((property) -> !stem.isEmpty() && property.startsWith(stem))
			.map((property) -> "clusterboot." + property)
			.toList();
		warnUnused(variable, similar.isEmpty() ? "It is not a property of Cluster Boot"
				: "Did you mean " + String.join(" or ", similar) + "?");
	}

	/**
	 * Check the prefixes of all names, the roles, the seed nodes and the name of the
	 * cluster.
	 */
	void check(List<String> seedNodes, List<String> roles) {
		sources().forEach((source) -> Stream.of(source.getPropertyNames())
			.forEach((name) -> checkPrefix(name, source instanceof SystemEnvironmentPropertySource)));
		Binder binder = Binder.get(this.environment);
		for (String role : roles) {
			if (!role.isBlank() && SEVERAL_ROLES.matcher(role).find()) {
				Loggers.MEMBERSHIP.warn("clusterboot.roles has the role '{}'. For several roles, write "
						+ "web,pricing, with commas and without brackets or quotation marks", role);
			}
		}
		checkMissingPorts(seedNodes, binder);
		String name = binder.bind("clusterboot.name", String.class).orElse("");
		if (!name.equals(name.strip())) {
			Loggers.MEMBERSHIP.warn("clusterboot.name '{}' begins or ends with a space. This node joins only members "
					+ "whose name has the same spaces. To remove them, stop all members first", name);
		}
	}

	/**
	 * Replicas on one machine have different ports, so each would complete the list
	 * differently.
	 */
	private void checkMissingPorts(List<String> seedNodes, Binder binder) {
		String defaultPort = String.valueOf(ClusterSettings.DEFAULT_PORT);
		String port = binder.bind("clusterboot.port", String.class).orElse(defaultPort);
		for (String seed : seedNodes) {
			if (!port.equals(defaultPort) && LOOPBACK_WITHOUT_PORT.matcher(seed.strip()).matches()) {
				Loggers.MEMBERSHIP.warn(
						"The seed node {} has no port, so it is this node itself, on port {}. "
								+ "To join other members on this machine, list them with their ports",
						seed.strip(), port);
			}
		}
	}

	/** Spring Boot ignores dashes in a property, but no underscore in a variable. */
	private void checkPrefix(String name, boolean variable) {
		Matcher prefix = PREFIX.matcher(name);
		if (prefix.lookingAt() && !prefix.group().matches("(?i)cluster-?boot[._]")) {
			String rest = name.substring(prefix.end());
			warnUnused(name, "Did you mean " + (variable ? "CLUSTERBOOT_" : "clusterboot.") + rest + "?");
		}
	}

	private void warnUnused(String name, String hint) {
		boolean service = SERVICE_VARIABLE.matcher(name).matches()
				|| values(name).anyMatch((value) -> value.startsWith("tcp://"));
		if (!service && !isUsedInPlaceholder(name)) {
			boolean unprotected = name.toUpperCase(Locale.ROOT).contains("SECRET") && !usesTls();
			Loggers.MEMBERSHIP.warn("{} has no effect on the cluster. {}{}", name, hint,
					unprotected ? " This member runs unencrypted until you set CLUSTERBOOT_SECURITY_SECRET" : "");
		}
	}

	private boolean usesTls() {
		Binder binder = Binder.get(this.environment);
		return binder.bind("clusterboot.security.secret", String.class).isBound()
				|| binder.bind("clusterboot.ssl.enabled", Boolean.class)
					.orElseGet(() -> binder.bind("clusterboot.ssl.bundle", String.class).isBound());
	}

	private boolean isUsedInPlaceholder(String name) {
		Pattern placeholder = Pattern.compile("\\$\\{" + Pattern.quote(name) + "[:}]");
		return sources()
			.flatMap((source) -> Stream.of(source.getPropertyNames())
				.map((other) -> String.valueOf(source.getProperty(other))))
			.anyMatch((value) -> placeholder.matcher(value).find());
	}

	private Stream<String> values(String name) {
		return sources().map((source) -> String.valueOf(source.getProperty(name)));
	}

	private Stream<EnumerablePropertySource<?>> sources() {
		return (this.environment instanceof ConfigurableEnvironment configurable) ? configurable.getPropertySources()
			.stream()
			.filter(EnumerablePropertySource.class::isInstance)
			.map((source) -> (EnumerablePropertySource<?>) source) : Stream.empty();
	}

}
