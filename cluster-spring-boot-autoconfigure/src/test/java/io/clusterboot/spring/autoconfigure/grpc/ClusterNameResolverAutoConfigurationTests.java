package io.clusterboot.spring.autoconfigure.grpc;

import io.clusterboot.grpc.ClusterNameResolverProvider;
import io.clusterboot.spring.FakeCluster;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.grpc.ManagedChannelBuilder;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.grpc.client.GrpcChannelBuilderCustomizer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link ClusterNameResolverAutoConfiguration}.
 */
class ClusterNameResolverAutoConfigurationTests {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class,
				ClusterNameResolverAutoConfiguration.class));

	@Test
	void registersTheSchemeWhileTheApplicationRuns() {
		assertThat(registered()).isNull();
		this.contextRunner.withBean(FakeCluster.class)
			.run((context) -> assertThat(registered()).isSameAs(context.getBean(ClusterNameResolverProvider.class)));
		assertThat(registered()).isNull();
	}

	@Test
	void usesTheProviderOfTheFirstApplicationInTheProcess() {
		this.contextRunner.withBean(FakeCluster.class).run((first) -> {
			this.contextRunner.withBean(FakeCluster.class)
				.run((second) -> assertThat(registered()).isSameAs(first.getBean(ClusterNameResolverProvider.class)));
			assertThat(registered()).isSameAs(first.getBean(ClusterNameResolverProvider.class));
		});
	}

	@Test
	void doesNotChangeTheDefaultScheme() {
		this.contextRunner.withBean(FakeCluster.class)
			.run((context) -> assertThat(NameResolverRegistry.getDefaultRegistry().getDefaultScheme())
				.isEqualTo("dns"));
	}

	@Test
	void backsOffIfTheApplicationDefinesAProvider() {
		ClusterNameResolverProvider own = new ClusterNameResolverProvider(new FakeCluster());
		this.contextRunner.withBean(FakeCluster.class)
			.withBean(ClusterNameResolverProvider.class, () -> own)
			.run((context) -> assertThat(context).getBean(ClusterNameResolverProvider.class).isSameAs(own));
	}

	@Test
	void createsNoProviderWithoutACluster() {
		this.contextRunner.withPropertyValues("clusterboot.enabled=false")
			.run((context) -> assertThat(context).doesNotHaveBean(ClusterNameResolverProvider.class));
	}

	@Test
	@Tag("slow")
	void channelsOfSpringGrpcUseTheClusterOfTheirApplicationOnSpringBoot40() {
		onSpringBoot40()
			.withPropertyValues("spring.grpc.client.channel.prices.target=cluster:///pricing",
					"spring.grpc.client.channels.prices.address=cluster:///pricing")
			.run((context) -> then(customize(context, "prices")).should()
				.setNameResolverArg(ClusterNameResolverProvider.CLUSTER, context.getBean(FakeCluster.class)));
	}

	@Test
	void rejectsATargetThatSpringBoot40Ignores() {
		onSpringBoot40().withPropertyValues("spring.grpc.client.channel.prices.target=cluster:///pricing")
			.run((context) -> assertThatIllegalStateException().isThrownBy(() -> customize(context, "prices"))
				.withMessageContaining("Spring Boot 4.1")
				.withMessageEndingWith("set spring.grpc.client.channels.prices.address=cluster:///pricing"));
	}

	private ApplicationContextRunner onSpringBoot40() {
		return this.contextRunner.withBean(FakeCluster.class)
			.withClassLoader(new FilteredClassLoader("org.springframework.boot.grpc"));
	}

	@SuppressWarnings("unchecked")
	private static ManagedChannelBuilder<?> customize(ApplicationContext context, String channel) {
		ManagedChannelBuilder<?> builder = mock();
		context.getBean(GrpcChannelBuilderCustomizer.class).customize(channel, builder);
		return builder;
	}

	private static @Nullable NameResolverProvider registered() {
		return NameResolverRegistry.getDefaultRegistry().getProviderForScheme(ClusterNameResolverProvider.SCHEME);
	}

}
