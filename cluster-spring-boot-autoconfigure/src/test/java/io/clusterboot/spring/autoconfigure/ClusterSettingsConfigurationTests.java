package io.clusterboot.spring.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.NodeAddress;
import io.clusterboot.QuorumMode;
import io.clusterboot.internal.spring.membership.address.FakeMachine;
import io.clusterboot.internal.spring.membership.address.NonLoopbackAddress;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.settings.DowningSettings;
import io.clusterboot.settings.FailureDetectorSettings;
import io.clusterboot.settings.OnForeignCluster;
import io.clusterboot.settings.OnRemoved;
import io.clusterboot.settings.QuorumSettings;
import io.clusterboot.settings.ReachabilityRule;
import io.clusterboot.spring.FakeCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ClusterSettingsConfiguration}.
 */
class ClusterSettingsConfigurationTests {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class))
		.withBean(FakeCluster.class);

	@Test
	void usesTheDefaultsOfClusterSettings() {
		this.contextRunner.run((context) -> assertThat(context.getBean(ClusterSettings.class))
			.isEqualTo(ClusterSettings.builder().build()));
	}

	@Test
	void readsTheFormerTimeoutFactorFromTheVariableOfTheChart() {
		this.contextRunner
			.withInitializer((context) -> context.getEnvironment()
				.getPropertySources()
				.addFirst(new SystemEnvironmentPropertySource("pod-systemEnvironment",
						Map.of("CLUSTERBOOT_FORMERTIMEOUTFACTOR", "4"))))
			.run((context) -> assertThat(context.getBean(ClusterSettings.class).formerTimeoutFactor()).isEqualTo(4));
	}

	@Test
	void usesTheNameOfTheApplication() {
		this.contextRunner.withPropertyValues("spring.application.name=orders")
			.run((context) -> assertThat(context.getBean(ClusterSettings.class).name()).isEqualTo("orders"));
	}

	@Test
	void prefersTheNameOfTheCluster() {
		this.contextRunner.withPropertyValues("spring.application.name=orders", "clusterboot.name=shop")
			.run((context) -> assertThat(context.getBean(ClusterSettings.class).name()).isEqualTo("shop"));
	}

	@Test
	void usesTheVersionOfTheApplication() {
		this.contextRunner.withPropertyValues("spring.application.version=1.4.2")
			.run((context) -> assertThat(context.getBean(ClusterSettings.class).appVersion()).isEqualTo("1.4.2"));
	}

	@Test
	void mapsAllProperties() {
		this.contextRunner.withPropertyValues("clusterboot.name=orders", "clusterboot.host=localhost",
				"clusterboot.port=7950", "clusterboot.bind-host=127.0.0.1", "clusterboot.bind-port=7951",
				"clusterboot.seed-nodes=10.0.0.5:7946", "clusterboot.roles=web,worker", "clusterboot.app-version=1.4.2",
				"clusterboot.min-members=3", "clusterboot.min-members-by-role.worker=2",
				"clusterboot.metadata.zone=eu-1", "clusterboot.quorum.mode=none",
				"clusterboot.quorum.expire-after=never", "clusterboot.quorum.crash-expire-after=1m",
				"clusterboot.quorum.keys-after-expiry=true", "clusterboot.quorum.long-lease=2m",
				"clusterboot.downing.down-indirectly-connected=true", "clusterboot.downing.stable-after=12s",
				"clusterboot.downing.crash-stable-after=1s", "clusterboot.failure-detector.heartbeat-interval=500ms",
				"clusterboot.failure-detector.threshold=10.5", "clusterboot.failure-detector.acceptable-pause=4s",
				"clusterboot.failure-detector.min-deviation=50ms", "clusterboot.failure-detector.observers=7",
				"clusterboot.failure-detector.reachability=any-observer",
				"clusterboot.failure-detector.local-health=false", "clusterboot.weakly-up-after=9s",
				"clusterboot.timeout-factor=4", "clusterboot.former-timeout-factor=6",
				"clusterboot.formation-timeout=6s", "clusterboot.join-timeout=1m", "clusterboot.leave-timeout=3s",
				"clusterboot.on-removed=stop-cluster", "clusterboot.on-foreign-cluster=report")
			.run((context) -> assertThat(context.getBean(ClusterSettings.class)).isEqualTo(ClusterSettings.builder()
				.name("orders")
				.address(new NodeAddress("localhost", 7950))
				.bindHost("127.0.0.1")
				.bindPort(7951)
				.roles(List.of("web", "worker"))
				.appVersion("1.4.2")
				.minMembers(3)
				.minMembersByRole(Map.of("worker", 2))
				.metadata(Map.of("zone", "eu-1"))
				.quorum(QuorumSettings.builder()
					.mode(QuorumMode.NONE)
					.expireAfter(null)
					.crashExpireAfter(Duration.ofMinutes(1))
					.keysAfterExpiry(true)
					.longLease(Duration.ofMinutes(2))
					.build())
				.downing(DowningSettings.builder()
					.stableAfter(Duration.ofSeconds(12))
					.crashStableAfter(Duration.ofSeconds(1))
					.downIndirectlyConnected(true)
					.build())
				.failureDetector(FailureDetectorSettings.builder()
					.heartbeatInterval(Duration.ofMillis(500))
					.threshold(10.5)
					.acceptablePause(Duration.ofSeconds(4))
					.minDeviation(Duration.ofMillis(50))
					.observers(7)
					.reachability(ReachabilityRule.ANY_OBSERVER)
					.localHealth(false)
					.build())
				.weaklyUpAfter(Duration.ofSeconds(9))
				.timeoutFactor(4)
				.formerTimeoutFactor(6)
				.shutdownTimeout(Duration.ofSeconds(3))
				.seedNodes(List.of(new NodeAddress("10.0.0.5", 7946)))
				.formationTimeout(Duration.ofSeconds(6))
				.joinTimeout(Duration.ofMinutes(1))
				.onRemoved(OnRemoved.STOP_CLUSTER)
				.onForeignCluster(OnForeignCluster.REPORT)
				.build()));
	}

	@ParameterizedTest
	@CsvSource({ "clusterboot.name=orders, false", "clusterboot.quorum.crash-expire-after=, false",
			"clusterboot.quorum.crash-expire-after=30s, true", "clusterboot.quorum.crashExpireAfter=30s, true" })
	void neverCoversRefusalsUnlessTheirTimeIsSet(String property, boolean expires) {
		this.contextRunner.withPropertyValues("clusterboot.quorum.expire-after=never", property)
			.run((context) -> assertThat(context.getBean(ClusterSettings.class).quorum().expiresAfterCrash())
				.isEqualTo(expires));
	}

	@Test
	void appliesCustomizersInOrder() {
		this.contextRunner.withUserConfiguration(Customizers.class)
			.withPropertyValues("clusterboot.name=orders")
			.run((context) -> assertThat(context.getBean(ClusterSettings.class).name()).isEqualTo("second"));
	}

	@Test
	void findsItselfAmongTheSeedNodesThatCustomizersLeave() {
		ApplicationContextRunner runner = this.contextRunner.withPropertyValues("clusterboot.security.insecure=true");
		runner
			.withBean(ClusterSettingsCustomizer.class,
					() -> (settings) -> settings.seedNodes(FakeMachine.seeds("localhost")))
			.run((context) -> assertThat(context.getBean(ClusterSettings.class).address())
				.hasToString("localhost:7946"));
		runner.withPropertyValues("clusterboot.seed-nodes=localhost")
			.withBean(ClusterSettingsCustomizer.class, () -> (settings) -> settings.seedNodes(List.of()))
			.run((context) -> assertThat(context.getBean(ClusterSettings.class).address().host())
				.isNotEqualTo("localhost"));
	}

	@Test
	void insecureNodeUsesTheAddressOfTheMachine() {
		String expected = (NonLoopbackAddress.find(List.of()) != null) ? NonLoopbackAddress.find(List.of())
				: "127.0.0.1";
		this.contextRunner.withPropertyValues("clusterboot.security.insecure=true")
			.run((context) -> assertThat(context.getBean(ClusterSettings.class).address().host()).isEqualTo(expected));
	}

	@ParameterizedTest
	@CsvSource({ "clusterboot.port, 70000", "clusterboot.port, -1", "clusterboot.preferred-networks, eth0",
			"clusterboot.preferred-networks, 0.0.0.0/0", "clusterboot.host, not a host", "clusterboot.host, 0.0.0.0",
			"clusterboot.min-members, 0", "clusterboot.downing.stable-after, 5ms",
			"clusterboot.failure-detector.threshold, 99", "clusterboot.weakly-up-after, 1ms",
			"clusterboot.timeout-factor, 0", "clusterboot.timeout-factor, 11", "clusterboot.former-timeout-factor, 11",
			"clusterboot.leave-timeout, 2d", "clusterboot.join-timeout, 1ms", "clusterboot.formation-timeout, 1ms",
			"clusterboot.quorum.expire-after, 5s", "clusterboot.quorum.crash-expire-after, 1s",
			"clusterboot.quorum.long-lease, 9s", "clusterboot.downing.crash-stable-after, 2h" })
	void failureNamesThePropertyThatIsOutOfRange(String property, String value) {
		this.contextRunner.withPropertyValues(property + "=" + value)
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.isInstanceOfSatisfying(InvalidSettingException.class,
						(failure) -> assertThat(failure.property()).isEqualTo(property)));
	}

	@Configuration(proxyBeanMethods = false)
	static class Customizers {

		@Bean
		@Order(2)
		ClusterSettingsCustomizer second() {
			return (settings) -> settings.name("second");
		}

		@Bean
		@Order(1)
		ClusterSettingsCustomizer first() {
			return (settings) -> settings.name("first");
		}

	}

}
