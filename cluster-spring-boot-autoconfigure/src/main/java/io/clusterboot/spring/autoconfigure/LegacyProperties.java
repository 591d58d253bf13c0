package io.clusterboot.spring.autoconfigure;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.core.env.PropertyResolver;

/**
 * Translates the properties below {@code cluster} of commit 8a6c460 to those below
 * {@code clusterboot}. The rules are complete and do not grow with new properties.
 *
 * @param translations the properties that have a counterpart
 * @param withoutCounterpart the properties of that commit that have none
 * @param unknown the properties that the commit does not have either
 */
record LegacyProperties(List<Translation> translations, List<SourcedProperty> withoutCounterpart,
		List<SourcedProperty> unknown) {

	/** In a rule, {@code .*} is the key of a map, and {@code .**} any rest of a name. */
	private static final List<Rule> RULES = Stream.of(
			unchanged("enabled", "name", "host", "port", "bind-host", "seed-nodes.**", "roles.**", "app-version",
					"min-members", "metadata.**", "ssl.enabled", "ssl.bundle", "security.insecure", "on-removed",
					"on-foreign-cluster", "discovery.enabled", "downing.down-indirectly-connected",
					"failure-detector.threshold", "failure-detector.observers", "failure-detector.reachability",
					"failure-detector.local-health", "messaging.enabled", "messaging.max-payload-size",
					"messaging.queue-size", "messaging.window-size", "messaging.max-outstanding-asks",
					"messaging.when-full", "messaging.listener.concurrency", "routers.*.handler", "routers.*.role",
					"routers.*.weakly-up", "routers.*.retries", "routers.*.pool.max-per-node",
					"routers.*.pool.max-total"),
			durations("weakly-up-after", "formation-timeout", "join-timeout", "shutdown-timeout",
					"downing.stable-after", "downing.crash-stable-after", "failure-detector.heartbeat-interval",
					"failure-detector.acceptable-pause", "failure-detector.min-deviation", "messaging.ask-timeout",
					"messaging.connect-timeout", "routers.*.slow-start"),
			Stream.of(new Rule("role.*.min-members", "min-members-by-role.*", Function.identity()),
					new Rule("messaging.client.concurrency", "messaging.service.concurrency", Function.identity()),
					new Rule("downing.strategy", "quorum.mode", LegacyProperties::quorumMode),
					new Rule("routers.*.strategy", "routers.*.strategy", LegacyProperties::routingStrategy),
					new Rule("routers.*.await-routees", "routers.*.await-members", LegacyProperties::withUnit),
					new Rule("routers.*.interval", "routers.*.tail-chopping.interval", LegacyProperties::withUnit),
					new Rule("routers.*.allow-local", "routers.*.locality", (flag) -> locality(flag, "any", "remote")),
					new Rule("routers.*.local-only", "routers.*.locality", (flag) -> locality(flag, "local", "any"))),
			removed("leader-agreement", "downing.role", "downing.down-all-when-unstable",
					"downing.static-quorum.quorum-size", "downing.keep-oldest.down-if-alone",
					"downing.keep-referee.address.**", "downing.keep-referee.down-all-if-less-than",
					"downing.lease-majority.acquire-lease-delay-for-minority", "downing.lease-majority.validity",
					"downing.lease-majority.timeout"))
		.flatMap(Function.identity())
		.toList();

	/**
	 * Translates properties.
	 * @param properties the properties below {@code cluster}, those with the highest
	 * precedence first
	 * @param placeholders resolves the placeholders in values that may have to change
	 */
	static LegacyProperties of(List<SourcedProperty> properties, PropertyResolver placeholders) {
		Map<String, Translation> translations = new LinkedHashMap<>();
		List<SourcedProperty> withoutCounterpart = new ArrayList<>();
		List<SourcedProperty> unknown = new ArrayList<>();
		Set<List<Object>> seen = new HashSet<>();
		for (SourcedProperty property : properties) {
			Rule rule = RULES.stream().filter((each) -> each.matches(property)).findFirst().orElse(null);
			if (rule == null) {
				unknown.add(property);
			}
			else if (seen.add(List.of(rule, rule.rename(property)))) {
				Object value = rule.convert(property.value(), placeholders);
				if (value == null) {
					withoutCounterpart.add(property);
				}
				else {
					String name = rule.rename(property);
					translations.merge(name, new Translation(property, name, value), LegacyProperties::stricter);
				}
			}
		}
		return new LegacyProperties(List.copyOf(translations.values()), withoutCounterpart, unknown);
	}

	/**
	 * Only the two switches of a router share a counterpart. If they contradict each
	 * other, the result is no locality, and the start fails as it did before.
	 */
	private static Translation stricter(Translation first, Translation second) {
		if (first.value().equals("any") || second.value().equals("any")) {
			return first.value().equals("any") ? second : first;
		}
		return new Translation(first.from(), first.name(), first.value() + " and " + second.value());
	}

	private static Stream<Rule> unchanged(String... names) {
		return Stream.of(names).map((name) -> new Rule(name, name, Function.identity()));
	}

	private static Stream<Rule> durations(String... names) {
		return Stream.of(names).map((name) -> new Rule(name, name, LegacyProperties::withUnit));
	}

	private static Stream<Rule> removed(String... names) {
		return Stream.of(names).map((name) -> new Rule(name, name, (value) -> null));
	}

	/** A number meant milliseconds, and is no longer accepted. */
	private static String withUnit(String duration) {
		return duration.matches("[0-9]+") ? duration + "ms" : duration;
	}

	/**
	 * The strategy {@code none} is not the mode {@code none}: it removed no member,
	 * whereas the mode puts every group in charge.
	 */
	private static @Nullable String quorumMode(String strategy) {
		return switch (letters(strategy)) {
			case "keepmajority", "staticquorum" -> "seeds";
			case "leasemajority" -> "witness";
			default -> null;
		};
	}

	private static String routingStrategy(String strategy) {
		return letters(strategy).equals("scattergather") ? "broadcast" : strategy;
	}

	/**
	 * Knows the spellings of Spring, and leaves other values for the binder to reject.
	 */
	private static String locality(String flag, String ifTrue, String ifFalse) {
		return switch (flag.strip().toLowerCase(Locale.ROOT)) {
			case "true", "on", "yes", "1" -> ifTrue;
			case "false", "off", "no", "0" -> ifFalse;
			case "" -> "any";
			default -> flag;
		};
	}

	/** Returns what relaxed binding compares of a name or a constant. */
	static String letters(String text) {
		return text.replaceAll("[^\\p{Alnum}]", "").toLowerCase(Locale.ROOT);
	}

	/**
	 * A property with its counterpart.
	 *
	 * @param from the property
	 * @param name the name of the counterpart below {@code clusterboot}
	 * @param value the value of the counterpart
	 */
	record Translation(SourcedProperty from, String name, Object value) {

	}

	private static final class Rule {

		private final Pattern pattern;

		private final String counterpart;

		private final Function<String, ? extends @Nullable String> conversion;

		/** The conversion returns null for a value without a counterpart. */
		Rule(String name, String counterpart, Function<String, ? extends @Nullable String> conversion) {
			// In an environment variable, a dash is left out or separates two elements.
			this.pattern = Pattern.compile(Stream.of(name.split("(?=\\.)")).map((element) -> switch (element) {
				case ".*" -> "(\\.[^.\\[]+|\\[[^\\]]+])";
				case ".**" -> "((?:[.\\[].*)?)";
				default -> element.replace(".", "\\.").replace("-", "[-_.]?");
			}).reduce("", String::concat), Pattern.CASE_INSENSITIVE);
			this.counterpart = counterpart.replaceFirst("\\.\\*+", "\\$1");
			this.conversion = conversion;
		}

		boolean matches(SourcedProperty property) {
			return this.pattern.matcher(property.name()).matches();
		}

		String rename(SourcedProperty property) {
			return this.pattern.matcher(property.name()).replaceFirst(this.counterpart);
		}

		/** A value that needs no change keeps its type and its placeholders. */
		@Nullable Object convert(Object value, PropertyResolver placeholders) {
			String text = placeholders.resolvePlaceholders(value.toString());
			String converted = this.conversion.apply(text);
			return text.equals(converted) ? value : converted;
		}

	}

}
