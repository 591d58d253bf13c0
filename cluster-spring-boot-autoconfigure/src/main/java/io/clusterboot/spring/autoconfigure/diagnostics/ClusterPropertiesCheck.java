package io.clusterboot.spring.autoconfigure.diagnostics;

import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.spring.feature.FeatureProperties;
import io.clusterboot.internal.spring.feature.FeatureProperties.Switch;
import io.clusterboot.internal.spring.membership.ApplicationLaunch;
import io.clusterboot.spring.autoconfigure.ClusterProperties;
import io.clusterboot.spring.autoconfigure.ClusterReadinessProperties;
import io.clusterboot.spring.autoconfigure.ClusterShutdownProperties;
import io.clusterboot.spring.autoconfigure.ClusterWatchdogProperties;
import io.clusterboot.spring.autoconfigure.VoteExpiry;
import io.clusterboot.spring.autoconfigure.contactpoints.ContactPointProperties;
import io.clusterboot.spring.autoconfigure.jdbc.ClusterJdbcProperties;
import io.clusterboot.spring.autoconfigure.kubernetes.KubernetesProperties;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingProperties;
import io.clusterboot.spring.autoconfigure.messaging.ClusterRouterProperties;
import io.clusterboot.spring.autoconfigure.report.ReplicaReportProperties;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.BindingReflectionHintsRegistrar;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.PropertyMatches;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.ResolvableType;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.support.SpringFactoriesLoader;

/**
 * {@link BeanFactoryPostProcessor} that finds mistakes in properties below
 * {@code clusterboot} that binding would ignore: misspelt names, and durations without a
 * unit. {@link NearMisses} warns about what is only likely to be a mistake.
 */
@ImportRuntimeHints(ClusterPropertiesCheck.PropertiesRuntimeHints.class)
final class ClusterPropertiesCheck implements BeanFactoryPostProcessor {

	static final String SECURITY = "clusterboot.security";

	static final String ACCEPTED_SECRETS = SECURITY + ".accepted-secrets";

	/** How the reason begins for a name that is not a property. */
	static final String UNKNOWN = "does not exist";

	private static final ConfigurationPropertyName PREFIX = ConfigurationPropertyName.of("clusterboot");

	private static final String VARIABLE_PREFIX = "CLUSTERBOOT_";

	private static final List<Class<?>> PROPERTIES = List.of(ClusterProperties.class, ClusterShutdownProperties.class,
			ClusterRouterProperties.class, OtherProperties.class);

	private static final Pattern SEED_NODES_WITH_WRONG_PREFIX = Pattern.compile("cluster\\.seed[-.]?nodes(\\[.*)?");

	/** With one of these, the seed nodes of the other prefix are not meant for us. */
	private static final List<ConfigurationPropertyName> DECLARATIONS = Stream
		.of("enabled", "seed-nodes", "seed.nodes", "contact-points", "contact.points")
		.map(PREFIX::append)
		.toList();

	private static final Pattern WORD_START = Pattern.compile("-(.)");

	private static final Pattern WITHOUT_UNIT = Pattern.compile("0*[1-9][0-9]*");

	private final Environment environment;

	private final NearMisses nearMisses;

	private final List<Class<?>> records = records(getClass().getClassLoader());

	/** The names below the prefix that are left to {@link MissingModuleCheck}. */
	private final Set<String> withoutModule = MissingModuleCheck.missing(getClass().getClassLoader()).keySet();

	ClusterPropertiesCheck(Environment environment) {
		this.environment = environment;
		this.nearMisses = new NearMisses(environment);
	}

	/** Returns the records whose components are the names below the prefix. */
	private static List<Class<?>> records(@Nullable ClassLoader classLoader) {
		List<Class<?>> records = new ArrayList<>(PROPERTIES);
		SpringFactoriesLoader.loadFactories(FeatureProperties.class, classLoader)
			.forEach((feature) -> records.add(feature.names()));
		return records;
	}

	@Override
	public void postProcessBeanFactory(ConfigurableListableBeanFactory beanFactory) {
		checkPrefix();
		for (ConfigurationPropertySource source : ConfigurationPropertySources.get(this.environment)) {
			if (source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource variables) {
				Stream.of(variables.getPropertyNames())
					.filter((name) -> name.startsWith(VARIABLE_PREFIX))
					.forEach((name) -> checkVariable(name, variables.getProperty(name)));
			}
			else if (source instanceof IterableConfigurationPropertySource properties) {
				properties.stream()
					.filter(PREFIX::isAncestorOf)
					.forEach((name) -> check(name, properties.getConfigurationProperty(name)));
			}
		}
		// Spring Boot would report the values of the items after a gap
		list(ACCEPTED_SECRETS);
		this.nearMisses.check(list("clusterboot.seed-nodes"), list("clusterboot.roles"));
	}

	/**
	 * The prefix {@code cluster} alone is no evidence, as platforms set variables such as
	 * {@code CLUSTER_NAME}.
	 */
	private void checkPrefix() {
		List<ConfigurationPropertyName> names = new ArrayList<>();
		for (ConfigurationPropertySource source : ConfigurationPropertySources.get(this.environment)) {
			if (source instanceof IterableConfigurationPropertySource properties
					&& !PropertySource.named(ApplicationLaunch.TEST_PROPERTY_SOURCE)
						.equals(source.getUnderlyingSource())) {
				properties.forEach(names::add);
			}
		}
		boolean declared = DECLARATIONS.stream()
			.anyMatch((own) -> names.stream().anyMatch((name) -> own.equals(name) || own.isAncestorOf(name)));
		if (!declared
				&& names.stream().map(Object::toString).anyMatch(SEED_NODES_WITH_WRONG_PREFIX.asMatchPredicate())) {
			throw new InvalidSettingException("cluster.seed-nodes",
					"has no effect, so each node would be a cluster of its own. Rename the prefix of all "
							+ "properties of Cluster Boot to clusterboot, or CLUSTERBOOT_ in environment variables. "
							+ "If this property is meant for other software, set clusterboot.enabled=true");
		}
	}

	/**
	 * Returns the items of a list as text; none if they are objects with host and port.
	 */
	private List<String> list(String property) {
		try {
			return Binder.get(this.environment).bind(property, Bindable.listOf(String.class)).orElse(List.of());
		}
		catch (BindException ex) {
			if (ex.getCause() instanceof UnboundConfigurationPropertiesException gap
					&& gap.getUnboundProperties().stream().allMatch((item) -> item.getName().isLastElementIndexed())) {
				throw new InvalidSettingException(property,
						"its items must be numbered from 0 without a gap. " + gap.getMessage());
			}
			Loggers.MEMBERSHIP.debug("{} is not a list of texts", property, ex);
			return List.of();
		}
	}

	private void check(ConfigurationPropertyName name, @Nullable ConfigurationProperty property) {
		List<String> words = IntStream.range(PREFIX.getNumberOfElements(), name.getNumberOfElements())
			.mapToObj((index) -> name.getElement(index, Form.DASHED))
			.toList();
		Object value = (property != null) ? property.getValue() : null;
		if (this.withoutModule.contains(words.get(0))
				|| new Entry(name.toString(), text(value), false).check(PREFIX.toString(), words, this.records)) {
			return;
		}
		// A node must not run with less protection than its configuration asks for
		if (String.join("", words).matches("(ssl|tls|security).*|.*secret.*") || hasMisplacedDots(name, words)) {
			throw new InvalidSettingException(name.toString(), UNKNOWN);
		}
		Loggers.MEMBERSHIP.warn(
				"{} has no effect on the cluster. This version of Cluster Boot has no such property. "
						+ "Correct or remove it, unless it is meant for a later version",
				Printable.of(name.toString()));
	}

	/** Returns whether the words name a property if dashes and dots are alike. */
	private boolean hasMisplacedDots(ConfigurationPropertyName name, List<String> words) {
		return new Entry(name.toString(), "", true).check(PREFIX.toString(),
				List.of(String.join("-", words).split("-")), this.records);
	}

	private void checkVariable(String name, @Nullable Object value) {
		String rest = name.substring(VARIABLE_PREFIX.length());
		List<String> words = List.of(rest.toLowerCase(Locale.ROOT).split("_"));
		if (words.stream().limit(1).noneMatch(this.withoutModule::contains)
				&& !new Entry(name, text(value), true).check(PREFIX.toString(), words, this.records)) {
			this.nearMisses.onUnknownVariable(name, rest);
		}
	}

	private String text(@Nullable Object value) {
		return this.environment.resolvePlaceholders(String.valueOf(value));
	}

	/** Hints for the records whose components this class reads. */
	static final class PropertiesRuntimeHints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
			new BindingReflectionHintsRegistrar().registerReflectionHints(hints.reflection(),
					records(classLoader).toArray(Class<?>[]::new));
		}

	}

	/** The properties below {@code clusterboot} that are not in the records for it. */
	private record OtherProperties(boolean standby, boolean directWrites, ClusterMessagingProperties messaging,
			Switch discovery, Switch dashboard, ContactPointProperties contactPoints, KubernetesProperties kubernetes,
			ClusterJdbcProperties jdbc, List<String> preferredNetworks, ClusterWatchdogProperties watchdog,
			ClusterReadinessProperties readiness, Locks locks, ReplicaReportProperties replicaReport) {

		private record Locks(boolean transactionAware, Duration deadlockTimeout) {
		}

	}

	/**
	 * A property or an environment variable. Several words of a variable can form the
	 * name of one property. An unknown name counts only if it resembles a property. It
	 * may belong to a later version, and Kubernetes sets variables such as
	 * {@code CLUSTERBOOT_SERVICE_HOST} for a service.
	 */
	private record Entry(String name, String value, boolean variable) {

		/**
		 * Checks the rest of the name.
		 * @param parent the part of the name before it
		 * @param words the rest
		 * @param types the records with the properties that may follow
		 * @return whether the property exists
		 */
		private boolean check(String parent, List<String> words, List<Class<?>> types) {
			for (int count = 1; count <= (this.variable ? words.size() : 1); count++) {
				String candidate = String.join("-", words.subList(0, count));
				RecordComponent property = find(candidate, types);
				if (property != null) {
					return check(parent + "." + candidate, words.subList(count, words.size()), property);
				}
			}
			List<String> similar = similar(parent, String.join("-", this.variable ? words : words.subList(0, 1)),
					types);
			return reject(similar);
		}

		private boolean reject(List<String> similar) {
			if (!similar.isEmpty()) {
				throw new InvalidSettingException(this.name,
						UNKNOWN + ". Did you mean " + String.join(" or ", similar) + "?");
			}
			return false;
		}

		private boolean check(String parent, List<String> words, RecordComponent property) {
			Class<?> type = property.getType();
			if ((type == Duration.class || type == VoteExpiry.class) && WITHOUT_UNIT.matcher(this.value).matches()) {
				throw new InvalidSettingException(this.name,
						"has no unit. Write " + this.value + "s for seconds or " + this.value + "ms for milliseconds");
			}
			if (isMisplacedSecret(words, property)) {
				return reject(this.variable ? List.of() : List.of(SECURITY + ".secret", ACCEPTED_SECRETS));
			}
			if (type == Map.class && !words.isEmpty()) {
				Class<?> valueType = ResolvableType.forMethodReturnType(property.getAccessor()).resolveGeneric(1);
				return checkBelow(parent + "." + words.get(0), words.subList(1, words.size()), valueType);
			}
			return checkBelow(parent, words, type);
		}

		/** Binding would ignore such a secret, or report it with its value. */
		private boolean isMisplacedSecret(List<String> words, RecordComponent property) {
			if (property.getType() == ClusterProperties.Security.class) {
				return words.isEmpty() && !this.value.isEmpty();
			}
			boolean item = property.getType() == List.class && words.size() == 1 && words.get(0).matches("[0-9]+");
			return property.getDeclaringRecord() == ClusterProperties.Security.class && !words.isEmpty() && !item;
		}

		private boolean checkBelow(String parent, List<String> words, @Nullable Class<?> type) {
			return type == null || !type.isRecord() || words.isEmpty() || check(parent, words, List.of(type));
		}

		private static @Nullable RecordComponent find(String name, List<Class<?>> types) {
			return types.stream()
				.flatMap((type) -> Stream.of(type.getRecordComponents()))
				.filter((property) -> property.getName().equalsIgnoreCase(name.replace("-", "")))
				.findFirst()
				.orElse(null);
		}

		private List<String> similar(String parent, String name, List<Class<?>> types) {
			String field = WORD_START.matcher(name).replaceAll((match) -> match.group(1).toUpperCase(Locale.ROOT));
			// The first word of a property, such as "seeds", is also a near miss
			String firstWord = Pattern.quote(field.replaceFirst("s$", "")) + "\\p{Lu}.*";
			return types.stream()
				.flatMap((type) -> Stream.concat(Stream.of(PropertyMatches.forField(field, type).getPossibleMatches()),
						Stream.of(type.getRecordComponents())
							.map(RecordComponent::getName)
							.filter((property) -> !this.variable && property.matches(firstWord))))
				.distinct()
				.map((match) -> parent + "." + DataObjectPropertyName.toDashedForm(match))
				.toList();
		}

	}

}
