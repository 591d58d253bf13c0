package io.clusterboot.simulator.schedule;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.QuorumMode;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.settings.DowningSettings;
import io.clusterboot.settings.FailureDetectorSettings;
import io.clusterboot.settings.OnForeignCluster;
import io.clusterboot.settings.OnRemoved;
import io.clusterboot.settings.QuorumSettings;
import io.clusterboot.settings.ReachabilityRule;
import org.jspecify.annotations.Nullable;

/**
 * Binds {@code clusterboot.*} properties to the settings of a node. Names are relaxed, as
 * in Spring Boot.
 */
public final class SettingsBinder {

	private static final String ROLE_PREFIX = "clusterboot.min-members-by-role.";

	private final Map<String, String> values = new LinkedHashMap<>();

	private final Map<String, String> names = new HashMap<>();

	private final TreeSet<String> known = new TreeSet<>();

	private SettingsBinder(Map<String, String> properties) {
		properties.forEach((name, value) -> {
			this.values.put(FieldReader.canonical(name), value);
			this.names.put(FieldReader.canonical(name), name);
		});
	}

	/**
	 * Applies properties to settings.
	 * @param base the settings to change
	 * @param properties the values by property, such as {@code none} for
	 * {@code clusterboot.quorum.mode}
	 * @return the changed settings
	 * @throws InvalidSettingException if a property is unknown or its value is invalid
	 */
	public static ClusterSettings apply(ClusterSettings base, Map<String, String> properties) {
		return properties.isEmpty() ? base : new SettingsBinder(properties).applyTo(base);
	}

	private ClusterSettings applyTo(ClusterSettings base) {
		ClusterSettings.Builder builder = base.toBuilder()
			.name(value("clusterboot.name", base.name(), Function.identity()))
			.roles(value("clusterboot.roles", List.copyOf(base.roles()),
					(text) -> List.of(text.trim().split("\\s*,\\s*"))))
			.appVersion(value("clusterboot.app-version", base.appVersion(), Function.identity()))
			.minMembers(value("clusterboot.min-members", base.minMembers(), Integer::valueOf))
			.weaklyUpAfter(duration("clusterboot.weakly-up-after", base.weaklyUpAfter()))
			.formationTimeout(duration("clusterboot.formation-timeout", base.formationTimeout()))
			.joinTimeout(optionalDuration("clusterboot.join-timeout", base.joinTimeout()))
			.onRemoved(choice("clusterboot.on-removed", base.onRemoved(), OnRemoved.class))
			.onForeignCluster(choice("clusterboot.on-foreign-cluster", base.onForeignCluster(), OnForeignCluster.class))
			.failureDetector(failureDetector(base.failureDetector()))
			.quorum(quorum(base.quorum()))
			.downing(downing(base.downing()))
			.minMembersByRole(minMembersByRole(base.minMembersByRole()));
		if (value("clusterboot.contact-points.enabled", false, SettingsBinder::flag)) {
			// the simulated node provides the addresses
			builder.contactPoints(List.of(List::of));
		}
		if (!this.values.isEmpty()) {
			throw new InvalidSettingException(this.names.getOrDefault(this.values.keySet().iterator().next(), ""),
					"the simulator has no such setting, supported are " + this.known);
		}
		return builder.build();
	}

	private FailureDetectorSettings failureDetector(FailureDetectorSettings base) {
		String prefix = "clusterboot.failure-detector.";
		return FailureDetectorSettings.builder()
			.heartbeatInterval(duration(prefix + "heartbeat-interval", base.heartbeatInterval()))
			.threshold(value(prefix + "threshold", base.threshold(), Double::valueOf))
			.acceptablePause(duration(prefix + "acceptable-pause", base.acceptablePause()))
			.minDeviation(duration(prefix + "min-deviation", base.minDeviation()))
			.observers(value(prefix + "observers", base.observers(), Integer::valueOf))
			.reachability(choice(prefix + "reachability", base.reachability(), ReachabilityRule.class))
			.localHealth(value(prefix + "local-health", base.localHealth(), SettingsBinder::flag))
			.build();
	}

	private DowningSettings downing(DowningSettings base) {
		String prefix = "clusterboot.downing.";
		return DowningSettings.builder()
			.stableAfter(optionalDuration(prefix + "stable-after", base.stableAfter()))
			.crashStableAfter(duration(prefix + "crash-stable-after", base.crashStableAfter()))
			.downIndirectlyConnected(
					value(prefix + "down-indirectly-connected", base.downIndirectlyConnected(), SettingsBinder::flag))
			.build();
	}

	private QuorumSettings quorum(QuorumSettings base) {
		String prefix = "clusterboot.quorum.";
		return QuorumSettings.builder()
			.mode(choice(prefix + "mode", base.mode(), QuorumMode.class))
			.expireAfter(optional(prefix + "expire-after", base.expireAfter(),
					(text) -> text.equals("never") ? null : Duration.ofMillis(Quantities.millis(text))))
			.crashExpireAfter(duration(prefix + "crash-expire-after", base.crashExpireAfter()))
			.build();
	}

	private Map<String, Integer> minMembersByRole(Map<String, Integer> base) {
		Map<String, Integer> byRole = new LinkedHashMap<>(base);
		this.known.add(ROLE_PREFIX + "*");
		for (String name : List.copyOf(this.names.values())) {
			if (name.startsWith(ROLE_PREFIX)) {
				String role = name.substring(ROLE_PREFIX.length());
				byRole.put(role, value(name, 0, Integer::valueOf));
			}
		}
		return byRole;
	}

	private Duration duration(String name, Duration defaultValue) {
		return value(name, defaultValue, (text) -> Duration.ofMillis(Quantities.millis(text)));
	}

	private @Nullable Duration optionalDuration(String name, @Nullable Duration defaultValue) {
		return optional(name, defaultValue, (text) -> Duration.ofMillis(Quantities.millis(text)));
	}

	private <E extends Enum<E>> E choice(String name, E defaultValue, Class<E> type) {
		return value(name, defaultValue, (text) -> FieldReader.choice(type, text));
	}

	private static boolean flag(String text) {
		return switch (text.trim().toLowerCase(Locale.ROOT)) {
			case "true" -> true;
			case "false" -> false;
			default -> throw new InvalidScheduleException("'" + text + "' is neither true nor false");
		};
	}

	private <T> @Nullable T optional(String name, @Nullable T defaultValue, Function<String, @Nullable T> conversion) {
		return this.values.containsKey(FieldReader.canonical(name)) ? convert(name, conversion)
				: known(name, defaultValue);
	}

	private <T> T value(String name, T defaultValue, Function<String, T> conversion) {
		this.known.add(name);
		return this.values.containsKey(FieldReader.canonical(name)) ? convert(name, conversion) : defaultValue;
	}

	private <T> @Nullable T known(String name, @Nullable T defaultValue) {
		this.known.add(name);
		return defaultValue;
	}

	private <T extends @Nullable Object> T convert(String name, Function<String, T> conversion) {
		this.known.add(name);
		String text = this.values.remove(FieldReader.canonical(name));
		try {
			return conversion.apply((text != null) ? text : "");
		}
		catch (NumberFormatException ex) {
			throw new InvalidSettingException(name, "'" + text + "' is not a number");
		}
		catch (InvalidScheduleException ex) {
			throw new InvalidSettingException(name, String.valueOf(ex.getMessage()));
		}
	}

}
