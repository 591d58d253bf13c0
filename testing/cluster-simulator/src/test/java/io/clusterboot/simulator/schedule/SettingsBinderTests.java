package io.clusterboot.simulator.schedule;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.QuorumMode;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.settings.OnForeignCluster;
import io.clusterboot.settings.OnRemoved;
import io.clusterboot.settings.QuorumSettings;
import io.clusterboot.settings.ReachabilityRule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link SettingsBinder}.
 */
class SettingsBinderTests {

	private static final ClusterSettings DEFAULTS = ClusterSettings.builder().build();

	@Test
	void bindsEveryProperty() {
		ClusterSettings settings = SettingsBinder.apply(DEFAULTS,
				Map.ofEntries(Map.entry("clusterboot.name", "orders"), Map.entry("clusterboot.roles", "web, worker"),
						Map.entry("clusterboot.app-version", "2"), Map.entry("clusterboot.min-members", "3"),
						Map.entry("clusterboot.min-members-by-role.worker", "2"),
						Map.entry("clusterboot.weakly-up-after", "9s"), Map.entry("clusterboot.quorum.mode", "witness"),
						Map.entry("clusterboot.quorum.expire-after", "5m"),
						Map.entry("clusterboot.quorum.crash-expire-after", "20s"),
						Map.entry("clusterboot.formation-timeout", "2s"), Map.entry("clusterboot.join-timeout", "PT1M"),
						Map.entry("clusterboot.on-removed", "stop-cluster"),
						Map.entry("clusterboot.on-foreign-cluster", "REPORT"),
						Map.entry("clusterboot.downing.down-indirectly-connected", "true"),
						Map.entry("clusterboot.downing.stable-after", "12s"),
						Map.entry("clusterboot.downing.crash-stable-after", "500"),
						Map.entry("clusterboot.failure-detector.heartbeat-interval", "500ms"),
						Map.entry("clusterboot.failure-detector.threshold", "10.5"),
						Map.entry("clusterboot.failure-detector.acceptable-pause", "4s"),
						Map.entry("clusterboot.failure-detector.min-deviation", "50ms"),
						Map.entry("clusterboot.failure-detector.observers", "7"),
						Map.entry("clusterboot.failure-detector.reachability", "any-observer"),
						Map.entry("clusterboot.failure-detector.local-health", "false")));
		assertThat(settings.name()).isEqualTo("orders");
		assertThat(settings.roles()).containsExactly("web", "worker");
		assertThat(settings.appVersion()).isEqualTo("2");
		assertThat(settings.minMembers()).isEqualTo(3);
		assertThat(settings.minMembersByRole()).isEqualTo(Map.of("worker", 2));
		assertThat(settings.quorum()).isEqualTo(QuorumSettings.builder()
			.mode(QuorumMode.WITNESS)
			.expireAfter(Duration.ofMinutes(5))
			.crashExpireAfter(Duration.ofSeconds(20))
			.build());
		assertThat(settings.weaklyUpAfter()).isEqualTo(Duration.ofSeconds(9));
		assertThat(settings.formationTimeout()).isEqualTo(Duration.ofSeconds(2));
		assertThat(settings.joinTimeout()).isEqualTo(Duration.ofMinutes(1));
		assertThat(settings.onRemoved()).isEqualTo(OnRemoved.STOP_CLUSTER);
		assertThat(settings.onForeignCluster()).isEqualTo(OnForeignCluster.REPORT);
		assertThat(settings.downing().downIndirectlyConnected()).isTrue();
		assertThat(settings.downing().stableAfter()).isEqualTo(Duration.ofSeconds(12));
		assertThat(settings.downing().crashStableAfter()).isEqualTo(Duration.ofMillis(500));
		assertThat(settings.failureDetector().heartbeatInterval()).isEqualTo(Duration.ofMillis(500));
		assertThat(settings.failureDetector().threshold()).isEqualTo(10.5);
		assertThat(settings.failureDetector().acceptablePause()).isEqualTo(Duration.ofSeconds(4));
		assertThat(settings.failureDetector().minDeviation()).isEqualTo(Duration.ofMillis(50));
		assertThat(settings.failureDetector().observers()).isEqualTo(7);
		assertThat(settings.failureDetector().reachability()).isEqualTo(ReachabilityRule.ANY_OBSERVER);
		assertThat(settings.failureDetector().localHealth()).isFalse();
	}

	@Test
	void bindsVotesThatNeverExpire() {
		assertThat(SettingsBinder.apply(DEFAULTS, Map.of("clusterboot.quorum.expire-after", "never"))
			.quorum()
			.expireAfter()).isNull();
	}

	@Test
	void rejectsInvalidBooleans() {
		Map<String, String> values = Map.of("clusterboot.failure-detector.local-health", "perhaps");
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> SettingsBinder.apply(DEFAULTS, values))
			.withMessageContaining("clusterboot.failure-detector.local-health")
			.withMessageContaining("'perhaps' is not a boolean");
	}

	@Test
	void bindsRelaxedNames() {
		assertThat(SettingsBinder.apply(DEFAULTS, Map.of("clusterboot.failureDetector.heartbeat_interval", "2s"))
			.failureDetector()
			.heartbeatInterval()).isEqualTo(Duration.ofSeconds(2));
	}

	@Test
	void keepsOtherSettings() {
		ClusterSettings base = DEFAULTS.toBuilder().minMembers(4).build();
		assertThat(SettingsBinder.apply(base, Map.of("clusterboot.name", "x")))
			.isEqualTo(base.toBuilder().name("x").build());
	}

	@Test
	void replacesRolesAndAddsToTheMinimumsByRole() {
		ClusterSettings base = DEFAULTS.toBuilder().roles(List.of("web")).minMembersByRole(Map.of("web", 1)).build();
		ClusterSettings settings = SettingsBinder.apply(base,
				Map.of("clusterboot.roles", "worker", "clusterboot.min-members-by-role.worker", "2"));
		assertThat(settings.roles()).containsExactly("worker");
		assertThat(settings.minMembersByRole()).isEqualTo(Map.of("web", 1, "worker", 2));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			clusterboot.colour                          | red     | the simulator has no such setting
			clusterboot.quorum.mode                         | best    | 'best' is not one of
			clusterboot.failure-detector.heartbeat-interval | soon    | is not a duration
			clusterboot.failure-detector.heartbeat-interval | 1ms     | out of range
			clusterboot.failure-detector.observers          | several | is not a number
			clusterboot.min-members                         | ""      | the value is empty
			clusterboot.min-members-by-role.web             | many    | 'many' is not a number
			clusterboot.min-members-by-role                 | 2       | the simulator has no such setting
			clusterboot.min-members.web                     | 2       | the simulator has no such setting
			clusterboot.quorum                              | none    | the simulator has no such setting
			clusterboot.seed-nodes                          | a:1     | the simulator has no such setting
			clusterboot.shutdown-timeout                    | 1s      | the simulator has no such setting
			clusterboot.downing.stable-after                | never   | 'never' is not a duration
			clusterboot.min-members                         | 0       | out of range
			""", quoteCharacter = '"')
	void reportsTheInvalidProperty(String property, String value, String message) {
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> SettingsBinder.apply(DEFAULTS, Map.of(property, value)))
			.withMessageContaining(message)
			.satisfies((ex) -> assertThat(ex.property()).isEqualTo(property));
	}

}
