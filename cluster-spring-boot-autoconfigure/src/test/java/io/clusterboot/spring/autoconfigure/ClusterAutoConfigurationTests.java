package io.clusterboot.spring.autoconfigure;

import java.util.concurrent.Executor;

import io.clusterboot.Cluster;
import io.clusterboot.internal.spring.membership.ClusterHolder;
import io.clusterboot.internal.spring.membership.ClusterTransportLifecycle;
import io.clusterboot.internal.spring.membership.StageLifecycle;
import io.clusterboot.internal.transport.Transport;
import io.clusterboot.internal.transport.grpc.GrpcTransport;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.spring.FakeCluster;
import io.clusterboot.spring.autoconfigure.actuate.ClusterEndpointAutoConfiguration;
import io.clusterboot.spring.autoconfigure.health.ClusterHealthContributorAutoConfiguration;
import io.clusterboot.spring.autoconfigure.metrics.ClusterMetricsAutoConfiguration;
import io.grpc.BindableService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.Mockito;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ClusterAutoConfiguration}.
 */
class ClusterAutoConfigurationTests {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class,
				ClusterEndpointAutoConfiguration.class, ClusterHealthContributorAutoConfiguration.class,
				ClusterMetricsAutoConfiguration.class));

	@Test
	void createsNoBeansIfTheClusterIsDisabled() {
		this.contextRunner.withPropertyValues("clusterboot.enabled=false", "clusterboot.seed-nodes=not an address")
			.run((context) -> assertThat(context).hasNotFailed()
				.doesNotHaveBean(Cluster.class)
				.doesNotHaveBean(Transport.class)
				.doesNotHaveBean(ClusterSettings.class)
				.doesNotHaveBean(ClusterProperties.class)
				.doesNotHaveBean(ClusterHolder.class)
				.doesNotHaveBean(StageLifecycle.class)
				.doesNotHaveBean(ClusterTransportLifecycle.class));
	}

	@Test
	void backsOffIfTheApplicationDefinesACluster() {
		this.contextRunner.withBean(FakeCluster.class)
			.run((context) -> assertThat(context).getBean(Cluster.class).isInstanceOf(FakeCluster.class));
	}

	@Test
	void leavesAClusterOfTheApplicationAtShutdown() {
		FakeCluster cluster = new FakeCluster();
		this.contextRunner.withBean(FakeCluster.class, () -> cluster).run((context) -> {
			context.close();
			assertThat(cluster.commands()).containsExactly("leave");
		});
	}

	@Test
	void supportsAMockOfTheCluster() {
		this.contextRunner.withBean(Cluster.class, () -> Mockito.mock(Cluster.class)).run((context) -> {
			assertThat(context).hasNotFailed();
			context.close();
		});
	}

	@Test
	void backsOffIfTheApplicationDefinesATransport() {
		Transport own = Mockito.mock(Transport.class);
		this.contextRunner.withBean(FakeCluster.class)
			.withBean("own", Transport.class, () -> own)
			.run((context) -> assertThat(context).getBean(Transport.class).isSameAs(own));
	}

	@Test
	void backsOffIfTheApplicationDefinesSettings() {
		ClusterSettings own = ClusterSettings.builder().name("own").build();
		this.contextRunner.withBean(FakeCluster.class)
			.withBean("own", ClusterSettings.class, () -> own)
			.run((context) -> assertThat(context).getBean(ClusterSettings.class).isSameAs(own));
	}

	@Test
	void exposesNoGrpcServiceAndNoExecutor() {
		this.contextRunner.withBean(FakeCluster.class)
			.run((context) -> assertThat(context).hasSingleBean(GrpcTransport.class)
				.doesNotHaveBean(BindableService.class)
				.doesNotHaveBean(Executor.class));
	}

	@ParameterizedTest
	@ValueSource(strings = { "clusterboot.host=10.0.0.5", "clusterboot.bind-host=0.0.0.0",
			"clusterboot.host=no-such-host.invalid" })
	void addressesOtherThanLoopbackRequireTls(String property) {
		this.contextRunner.withBean(FakeCluster.class)
			.withPropertyValues(property)
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.isInstanceOfSatisfying(InsecureClusterException.class, (failure) -> {
					assertThat(property).startsWith(failure.getProperty());
					assertThat(property).endsWith(failure.getHost());
				}));
	}

	@Test
	void addressesOtherThanLoopbackAreAllowedIfInsecure() {
		this.contextRunner.withBean(FakeCluster.class)
			.withPropertyValues("clusterboot.host=10.0.0.5", "clusterboot.bind-host=0.0.0.0",
					"clusterboot.security.insecure=true")
			.run((context) -> assertThat(context).hasNotFailed().hasSingleBean(GrpcTransport.class));
	}

	@ParameterizedTest
	@ValueSource(strings = { "localhost", "127.0.0.2", "::1" })
	void loopbackAddressesDoNotRequireTls(String host) {
		this.contextRunner.withBean(FakeCluster.class)
			.withPropertyValues("clusterboot.host=" + host)
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void doesNotCheckAddressesForATransportOfTheApplication() {
		this.contextRunner.withBean(FakeCluster.class)
			.withBean("own", Transport.class, () -> Mockito.mock(Transport.class))
			.withPropertyValues("clusterboot.host=10.0.0.5")
			.run((context) -> assertThat(context).hasNotFailed());
	}

}
