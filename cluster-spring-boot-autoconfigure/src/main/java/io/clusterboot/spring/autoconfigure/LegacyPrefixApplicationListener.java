package io.clusterboot.spring.autoconfigure;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.spring.autoconfigure.LegacyProperties.Translation;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.boot.origin.Origin;
import org.springframework.boot.origin.OriginTrackedValue;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/**
 * {@link ApplicationListener} that applies the deprecated prefix {@code cluster} if
 * {@code cluster.seed-nodes} is set and no property below {@code clusterboot} is.
 * Otherwise, each replica of such an application would be a cluster of its own. The
 * prefix alone is no evidence, as platforms set variables such as {@code CLUSTER_NAME}.
 */
final class LegacyPrefixApplicationListener
		implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {

	/** Names below {@code cluster} that other software uses as well. */
	private static final String COMMON_NAMES = "(?i)(name|host|port|roles|metadata)\\b.*";

	private static final String TRANSLATED_SOURCE = "clusterLegacyPrefix ";

	/** The sources in which Cluster Boot and its lighthouse set properties themselves. */
	private static final Set<String> OWN_SOURCES = Set.of(IsolatedTestEnvironmentPostProcessor.PROPERTY_SOURCE_NAME,
			"clusterLighthouseDefaults");

	/** Runs after all environment post processors and the start of logging. */
	@Override
	public int getOrder() {
		return LOWEST_PRECEDENCE - 1;
	}

	@Override
	public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
		ConfigurableEnvironment environment = event.getEnvironment();
		List<SourcedProperty> legacy = SourcedProperty.findAll("cluster", environment);
		boolean applied = hasSeedNodes(legacy) && currentProperties(environment).isEmpty();
		if (applied) {
			apply(LegacyProperties.of(legacy, environment), environment);
		}
		event.getSpringApplication()
			.addInitializers((context) -> context
				.addBeanFactoryPostProcessor((beanFactory) -> checkIgnored(context.getEnvironment(), applied)));
	}

	/**
	 * Each counterpart gets the precedence of its original, so that a test still replaces
	 * the address in a configuration file.
	 */
	private static void apply(LegacyProperties legacy, ConfigurableEnvironment environment) {
		Map<String, Map<String, Object>> sources = new LinkedHashMap<>();
		for (Translation translation : legacy.translations()) {
			sources.computeIfAbsent(translation.from().source(), (source) -> new LinkedHashMap<>())
				.put("clusterboot." + translation.name(),
						OriginTrackedValue.of(translation.value(), new LegacyOrigin(translation.from())));
		}
		sources.forEach((source, properties) -> environment.getPropertySources()
			.addAfter(source, new OriginTrackedMapPropertySource(TRANSLATED_SOURCE + source, properties, true)));
		String renamed = legacy.translations()
			.stream()
			.map((translation) -> translation.from().writtenName() + " to clusterboot." + translation.name())
			.collect(Collectors.joining(", "));
		String ignored = names(Stream.concat(legacy.withoutCounterpart().stream(), legacy.unknown().stream()));
		Loggers.MEMBERSHIP.warn(
				"The prefix 'cluster' is deprecated. Rename all of these properties at once, because they are "
						+ "ignored as soon as one with the prefix 'clusterboot' is set: {}.{}",
				renamed, ignored.isEmpty() ? "" : " These have no counterpart and no effect: " + ignored);
	}

	/**
	 * Runs when all property sources exist, including those of {@code @PropertySource}.
	 */
	private static void checkIgnored(Environment environment, boolean applied) {
		List<SourcedProperty> found = SourcedProperty.findAll("cluster", environment);
		boolean seedNodes = hasSeedNodes(found);
		List<SourcedProperty> ours = found.stream()
			.filter((property) -> seedNodes || !property.name().matches(COMMON_NAMES))
			.toList();
		if (ours.isEmpty() || "false".equalsIgnoreCase(environment.getProperty("clusterboot.enabled"))) {
			return;
		}
		LegacyProperties legacy = LegacyProperties.of(ours, environment);
		List<SourcedProperty> current = currentProperties(environment);
		requireNoneOutranked(current);
		List<SourcedProperty> ignored = legacy.translations()
			.stream()
			.filter((translation) -> current.stream().noneMatch((other) -> isSame(translation, other, environment)))
			.map(Translation::from)
			.toList();
		if (applied || (seedNodes && current.isEmpty())) {
			if (!ignored.isEmpty()) {
				throw new InvalidSettingException(ignored.get(0).writtenName(),
						"has the deprecated prefix 'cluster', which does not work in a source that is added late, "
								+ "such as @PropertySource. Change the prefix of all properties to 'clusterboot'");
			}
			return;
		}
		String names = names(Stream.concat(ignored.stream(), legacy.withoutCounterpart().stream()));
		if (!names.isEmpty()) {
			Loggers.MEMBERSHIP.warn("Properties with the prefix 'cluster' are ignored: {}. They apply only if "
					+ "cluster.seed-nodes is set and no property with the prefix 'clusterboot' is. Rename them: "
					+ "without seed nodes or contact points, each replica is a cluster of its own", names);
		}
	}

	/**
	 * A present property that was added late shows that the old ones should not have
	 * applied. Conditions have already read them, so they cannot be taken back.
	 */
	private static void requireNoneOutranked(List<SourcedProperty> current) {
		Predicate<SourcedProperty> written = (property) -> !property.source().startsWith(TRANSLATED_SOURCE);
		current.stream().dropWhile(written).filter(written).findFirst().ifPresent((late) -> {
			throw new InvalidSettingException(late.writtenName(),
					"is in a source that is added late, such as @PropertySource, and properties with the deprecated "
							+ "prefix 'cluster' have been applied before. Rename those. If they are not meant for Cluster Boot, "
							+ "set clusterboot.enabled=true in application.yml");
		});
	}

	/**
	 * Nothing is lost if the counterpart has the same value, as with
	 * <code>clusterboot.seed-nodes=${CLUSTER_SEED_NODES}</code>.
	 */
	private static boolean isSame(Translation translation, SourcedProperty current, Environment environment) {
		String value = translation.value().toString();
		String other = current.value().toString();
		return LegacyProperties.letters(translation.name()).equals(LegacyProperties.letters(current.name()))
				&& (value.equals(other)
						|| environment.resolvePlaceholders(value).equals(environment.resolvePlaceholders(other)));
	}

	private static boolean hasSeedNodes(List<SourcedProperty> legacy) {
		return legacy.stream().anyMatch((property) -> property.name().matches("(?i)seed[-_.]?nodes(\\[.*)?"));
	}

	/** Returns the properties below {@code clusterboot} that the user has set. */
	private static List<SourcedProperty> currentProperties(Environment environment) {
		return SourcedProperty.findAll("clusterboot", environment)
			.stream()
			.filter((property) -> !OWN_SOURCES.contains(property.source()))
			.toList();
	}

	private static String names(Stream<SourcedProperty> properties) {
		return properties.map(SourcedProperty::writtenName).distinct().collect(Collectors.joining(", "));
	}

	/** Lets the analysis of a failure name the property that the user has written. */
	private record LegacyOrigin(SourcedProperty property) implements Origin {

		@Override
		public @Nullable Origin getParent() {
			return this.property.origin();
		}

		@Override
		public String toString() {
			return this.property.writtenName() + " (deprecated prefix), " + this.property.origin();
		}

	}

}
