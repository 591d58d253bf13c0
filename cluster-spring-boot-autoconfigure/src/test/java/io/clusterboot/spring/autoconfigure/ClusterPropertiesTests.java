package io.clusterboot.spring.autoconfigure;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

import io.clusterboot.NodeAddress;
import io.clusterboot.QuorumMode;
import io.clusterboot.settings.OnForeignCluster;
import io.clusterboot.settings.OnRemoved;
import io.clusterboot.settings.ReachabilityRule;
import io.clusterboot.spring.FakeCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ClusterProperties}.
 */
class ClusterPropertiesTests {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class))
		.withBean(FakeCluster.class);

	@Test
	void usesDefaultValues() {
		this.contextRunner.run((context) -> {
			ClusterProperties properties = context.getBean(ClusterProperties.class);
			assertThat(properties.enabled()).isTrue();
			assertThat(properties.port()).isEqualTo(7946);
			assertThat(properties.seedNodes()).isEmpty();
			assertThat(properties.roles()).isEmpty();
			assertThat(properties.minMembers()).isEqualTo(1);
			assertThat(properties.minMembersByRole()).isEmpty();
			assertThat(properties.metadata()).isEmpty();
			assertThat(properties.ssl().isActive()).isFalse();
			assertThat(properties.security().insecure()).isFalse();
			assertThat(properties.quorum()).isEqualTo(new ClusterProperties.Quorum(QuorumMode.SEEDS,
					new VoteExpiry(Duration.ofMinutes(10)), Duration.ofSeconds(30), false, Duration.ofSeconds(60)));
			assertThat(properties.downing())
				.isEqualTo(new ClusterProperties.Downing(null, Duration.ofSeconds(2), false));
			assertThat(properties.joinTimeout()).isNull();
			assertThat(properties.shutdownDelay()).isEqualTo(Duration.ofSeconds(2));
			assertThat(properties.onRemoved()).isEqualTo(OnRemoved.REJOIN);
			assertThat(properties.onForeignCluster()).isEqualTo(OnForeignCluster.MERGE);
		});
	}

	@Test
	void bindsAllProperties() {
		this.contextRunner.withPropertyValues("clusterboot.name=orders", "clusterboot.host=localhost",
				"clusterboot.port=7950", "clusterboot.bind-host=127.0.0.1", "clusterboot.bind-port=7951",
				"clusterboot.seed-nodes[0]=10.0.0.5:7946", "clusterboot.seed-nodes[1]=[fd00::6]:7946",
				"clusterboot.roles=web,worker", "clusterboot.app-version=1.4.2", "clusterboot.min-members=3",
				"clusterboot.min-members-by-role.worker=2", "clusterboot.metadata.zone=eu-1",
				"clusterboot.quorum.mode=witness", "clusterboot.quorum.expire-after=20m",
				"clusterboot.quorum.crash-expire-after=1m", "clusterboot.downing.down-indirectly-connected=true",
				"clusterboot.downing.stable-after=12s", "clusterboot.downing.crash-stable-after=1s",
				"clusterboot.failure-detector.heartbeat-interval=500ms", "clusterboot.failure-detector.threshold=10.5",
				"clusterboot.failure-detector.acceptable-pause=4s", "clusterboot.failure-detector.min-deviation=50ms",
				"clusterboot.failure-detector.observers=7", "clusterboot.failure-detector.reachability=any-observer",
				"clusterboot.failure-detector.local-health=false", "clusterboot.weakly-up-after=9s",
				"clusterboot.formation-timeout=6s", "clusterboot.join-timeout=1m", "clusterboot.shutdown-delay=4s",
				"clusterboot.on-removed=stop-cluster", "clusterboot.on-foreign-cluster=report")
			.run((context) -> {
				ClusterProperties properties = context.getBean(ClusterProperties.class);
				assertThat(properties.name()).isEqualTo("orders");
				assertThat(properties.host()).isEqualTo("localhost");
				assertThat(properties.port()).isEqualTo(7950);
				assertThat(properties.bindHost()).isEqualTo("127.0.0.1");
				assertThat(properties.bindPort()).isEqualTo(7951);
				assertThat(properties.seedNodes()).containsExactly(new NodeAddress("10.0.0.5", 7946),
						new NodeAddress("fd00::6", 7946));
				assertThat(properties.roles()).containsExactly("web", "worker");
				assertThat(properties.appVersion()).isEqualTo("1.4.2");
				assertThat(properties.minMembers()).isEqualTo(3);
				assertThat(properties.minMembersByRole()).isEqualTo(Map.of("worker", 2));
				assertThat(properties.metadata()).isEqualTo(Map.of("zone", "eu-1"));
				assertThat(properties.quorum()).isEqualTo(new ClusterProperties.Quorum(QuorumMode.WITNESS,
						new VoteExpiry(Duration.ofMinutes(20)), Duration.ofMinutes(1), false, Duration.ofSeconds(60)));
				assertThat(properties.downing())
					.isEqualTo(new ClusterProperties.Downing(Duration.ofSeconds(12), Duration.ofSeconds(1), true));
				assertThat(properties.failureDetector())
					.isEqualTo(new ClusterProperties.FailureDetector(Duration.ofMillis(500), 10.5,
							Duration.ofSeconds(4), Duration.ofMillis(50), 7, ReachabilityRule.ANY_OBSERVER, false));
				assertThat(properties.weaklyUpAfter()).isEqualTo(Duration.ofSeconds(9));
				assertThat(properties.formationTimeout()).isEqualTo(Duration.ofSeconds(6));
				assertThat(properties.joinTimeout()).isEqualTo(Duration.ofMinutes(1));
				assertThat(properties.shutdownDelay()).isEqualTo(Duration.ofSeconds(4));
				assertThat(properties.onRemoved()).isEqualTo(OnRemoved.STOP_CLUSTER);
				assertThat(properties.onForeignCluster()).isEqualTo(OnForeignCluster.REPORT);
			});
	}

	@Test
	void ignoresEnvironmentVariablesOfAKubernetesServiceNamedCluster() {
		inEnvironment(Map.of("CLUSTER_NAME", "eu-west-1", "CLUSTER_PORT", "tcp://10.96.0.10:7946", "CLUSTER_HOST",
				"10.96.0.10"))
			.withPropertyValues("clusterboot.name=orders")
			.run((context) -> {
				ClusterProperties properties = context.getBean(ClusterProperties.class);
				assertThat(properties.name()).isEqualTo("orders");
				assertThat(properties.port()).isEqualTo(7946);
				assertThat(properties.host()).isNull();
			});
	}

	private ApplicationContextRunner inEnvironment(Map<String, Object> variables) {
		return this.contextRunner.withInitializer((context) -> context.getEnvironment()
			.getPropertySources()
			.addFirst(new SystemEnvironmentPropertySource(
					"test-" + StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, variables)));
	}

	@Test
	void bindsEnvironmentVariables() {
		inEnvironment(Map.of("CLUSTERBOOT_NAME", "orders", "CLUSTERBOOT_PORT", "7950", "CLUSTERBOOT_SEED_NODES",
				"10.0.0.5:7946, 10.0.0.6:7946", "CLUSTERBOOT_ROLES", "web", "CLUSTERBOOT_MIN_MEMBERS", "2",
				"CLUSTERBOOT_QUORUM_MODE", "NONE", "CLUSTERBOOT_METADATA_ZONE", "eu-1",
				"CLUSTERBOOT_MINMEMBERSBYROLE_WORKER", "4", "CLUSTERBOOT_SHUTDOWN_DELAY", "3s"))
			.run((context) -> {
				ClusterProperties properties = context.getBean(ClusterProperties.class);
				assertThat(properties.name()).isEqualTo("orders");
				assertThat(properties.port()).isEqualTo(7950);
				assertThat(properties.seedNodes()).containsExactly(new NodeAddress("10.0.0.5", 7946),
						new NodeAddress("10.0.0.6", 7946));
				assertThat(properties.roles()).containsExactly("web");
				assertThat(properties.minMembers()).isEqualTo(2);
				assertThat(properties.quorum().mode()).isEqualTo(QuorumMode.NONE);
				assertThat(properties.metadata()).isEqualTo(Map.of("zone", "eu-1"));
				assertThat(properties.minMembersByRole()).isEqualTo(Map.of("worker", 4));
				assertThat(properties.shutdownDelay()).isEqualTo(Duration.ofSeconds(3));
			});
	}

	@Test
	void aSeedNodeWithoutAPortHasThePortOfThisNode() {
		this.contextRunner.withPropertyValues("clusterboot.seed-nodes=10.0.0.5", "clusterboot.port=7000")
			.run((context) -> assertThat(context.getBean(ClusterProperties.class).seedNodes())
				.containsExactly(new NodeAddress("10.0.0.5", 7000)));
	}

	@ParameterizedTest
	@ValueSource(strings = { "never", "NEVER", " never " })
	void bindsNeverAsVoteExpiry(String value) {
		this.contextRunner.withPropertyValues("clusterboot.quorum.expire-after=" + value)
			.run((context) -> assertThat(context.getBean(ClusterProperties.class).quorum().expireAfter())
				.isEqualTo(VoteExpiry.NEVER));
	}

	@Test
	void bindsVoteExpiryFromYaml() {
		assertThat(expireAfter("never")).isEqualTo(VoteExpiry.NEVER);
		assertThat(expireAfter("PT15M")).isEqualTo(new VoteExpiry(Duration.ofMinutes(15)));
		assertThat(expireAfter("900000")).isEqualTo(new VoteExpiry(Duration.ofMinutes(15)));
	}

	private VoteExpiry expireAfter(String value) {
		AtomicReference<VoteExpiry> bound = new AtomicReference<>();
		this.contextRunner.withInitializer((context) -> {
			String yaml = "clusterboot: { quorum: { expire-after: " + value + " } }";
			try {
				new YamlPropertySourceLoader()
					.load("yaml", new ByteArrayResource(yaml.getBytes(StandardCharsets.UTF_8)))
					.forEach(context.getEnvironment().getPropertySources()::addFirst);
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}).run((context) -> bound.set(context.getBean(ClusterProperties.class).quorum().expireAfter()));
		return bound.get();
	}

	@Test
	void explainsAnInvalidVoteExpiry() {
		this.contextRunner.withPropertyValues("clusterboot.quorum.expire-after=soon")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasStackTraceContaining("'soon' is neither a duration, such as '10m', nor 'never'"));
	}

}
