package io.clusterboot.spring.autoconfigure.diagnostics;

import java.util.Map;

import io.clusterboot.InvalidSettingException;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.env.Environment;

/**
 * {@link AbstractFailureAnalyzer} for {@link InvalidSettingException}.
 */
class InvalidSettingFailureAnalyzer extends AbstractFailureAnalyzer<InvalidSettingException> {

	private static final String DEFAULT_ACTION = "Update your application's configuration.";

	private static final String ACCEPTED_SECRETS_ACTION = "List only complete secrets, in addition to "
			+ "clusterboot.security.secret. Commas separate them, so a secret that contains a comma must be an item of "
			+ "its own, such as clusterboot.security.accepted-secrets[0].";

	private static final Map<String, String> ACTIONS = Map.of("clusterboot.quorum.mode",
			"For clusterboot.quorum.mode=witness, add spring-boot-starter-jdbc and configure the DataSource of a "
					+ "PostgreSQL, MariaDB or MySQL server that all members share, or declare a bean of type io.clusterboot.LeaseStore. If there are several "
					+ "DataSources, mark one as @Primary or @WitnessDataSource. With R2DBC, Spring Boot creates no DataSource, so declare one "
					+ "with @WitnessDataSource. On Kubernetes, set clusterboot.kubernetes.lease=true. "
					+ "Without a witness, set clusterboot.quorum.mode=seeds, and list three nodes in clusterboot.seed-nodes.",
			"clusterboot.contact-points",
			"Set clusterboot.quorum.mode=witness, with clusterboot.kubernetes.lease=true or a shared database, "
					+ "or list nodes with fixed addresses in clusterboot.seed-nodes. If both sides of a split may "
					+ "have a leader and run singletons, set clusterboot.quorum.mode=none.",
			"clusterboot.contact-points.jdbc",
			"Configure the DataSource of a PostgreSQL, MariaDB or MySQL server that all members share. If its user may "
					+ "not create tables, run the statements above in a migration, and grant the privileges. Without "
					+ "such a database, remove the property, and list three nodes in clusterboot.seed-nodes. On Kubernetes, "
					+ "set clusterboot.contact-points.dns-name, clusterboot.kubernetes.lease=true and "
					+ "clusterboot.quorum.mode=witness instead. "
					+ "To run a single member, as in development, set clusterboot.contact-points.jdbc=false.",
			"clusterboot.host",
			"Set clusterboot.host to a host name or an IP address of this machine that the other members can reach. "
					+ "To listen on all interfaces, use clusterboot.bind-host instead.",
			"clusterboot.seed-nodes",
			"Set clusterboot.seed-nodes to addresses (host:port) that each lead to one process.",
			"clusterboot.ssl.bundle",
			"Configure an SSL bundle with a key store and a trust store, for example with the properties "
					+ "spring.ssl.bundle.pem.*, and set clusterboot.ssl.bundle to its name.");

	private final @Nullable Environment environment;

	InvalidSettingFailureAnalyzer(@Nullable Environment environment) {
		this.environment = environment;
	}

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, InvalidSettingException cause) {
		ConfigurationProperty property = find(cause.property());
		StringBuilder description = new StringBuilder("The configuration of the cluster is invalid:%n".formatted());
		description.append("%n    Property: %s".formatted(cause.property()));
		if (property != null) {
			if (!mayBeSecret(cause)) {
				description.append("%n    Value: \"%s\"".formatted(property.getValue()));
			}
			description.append("%n    Origin: %s".formatted(property.getOrigin()));
		}
		description.append("%n    Reason: %s".formatted(reason(cause)));
		String action = cause.property().startsWith(ClusterPropertiesCheck.ACCEPTED_SECRETS) ? ACCEPTED_SECRETS_ACTION
				: ACTIONS.getOrDefault(cause.property(), DEFAULT_ACTION);
		return new FailureAnalysis(description.toString(), action, cause);
	}

	/** A property that does not exist may be a misspelt secret. */
	private static boolean mayBeSecret(InvalidSettingException cause) {
		return cause.property().startsWith(ClusterPropertiesCheck.SECURITY)
				|| reason(cause).startsWith(ClusterPropertiesCheck.UNKNOWN);
	}

	private @Nullable ConfigurationProperty find(String name) {
		ConfigurationPropertyName propertyName = ConfigurationPropertyName.ofIfValid(name);
		if (this.environment == null || propertyName == null) {
			return null;
		}
		for (ConfigurationPropertySource source : ConfigurationPropertySources.get(this.environment)) {
			ConfigurationProperty property = source.getConfigurationProperty(propertyName);
			if (property != null) {
				return property;
			}
		}
		return null;
	}

	private static String reason(InvalidSettingException cause) {
		String message = String.valueOf(cause.getMessage());
		String prefix = cause.property() + ": ";
		return message.startsWith(prefix) ? message.substring(prefix.length()) : message;
	}

}
