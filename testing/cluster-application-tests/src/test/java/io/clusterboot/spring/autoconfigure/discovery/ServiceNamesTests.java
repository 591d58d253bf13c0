package io.clusterboot.spring.autoconfigure.discovery;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.MemberUpEvent;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.spring.FakeCluster;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.actuate.ClusterServiceRegistryAutoConfiguration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Flux;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClientAutoConfiguration;
import org.springframework.cloud.client.discovery.composite.reactive.ReactiveCompositeDiscoveryClientAutoConfiguration;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.cloud.client.serviceregistry.ServiceRegistryAutoConfiguration;
import org.springframework.cloud.client.serviceregistry.endpoint.ServiceRegistryEndpoint;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests which instances the discovery clients find under a name, also next to another
 * registry.
 */
@ExtendWith(OutputCaptureExtension.class)
class ServiceNamesTests {

	private static final Member ORDERS = member(8081, "orders");

	private static final Member STOCK = member(8082, "stock");

	private final FakeCluster cluster = new FakeCluster().show(FakeCluster.state(1, ORDERS, STOCK));

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class,
				ClusterDiscoveryAutoConfiguration.class, ClusterServiceRegistryAutoConfiguration.class,
				ServiceRegistryAutoConfiguration.class, CompositeDiscoveryClientAutoConfiguration.class,
				ReactiveCompositeDiscoveryClientAutoConfiguration.class))
		.withBean(FakeCluster.class, () -> this.cluster);

	@Test
	void theNameOfTheClusterFindsAllMembersButIsNotListed() {
		Member lighthouse = FakeCluster.member(8083, MemberStatus.UP, Map.of("http-port", "8083"), "lighthouse");
		this.cluster.show(FakeCluster.state(2, ORDERS, STOCK, lighthouse));
		this.contextRunner.run((context) -> {
			assertThat(context.getBean(DiscoveryClient.class).getServices()).containsExactly("lighthouse", "orders",
					"stock");
			assertThat(ports(context, "TEST")).containsExactly(8081, 8082, 8083);
			assertThat(ports(context, "Orders")).containsExactly(8081);
		});
	}

	@Test
	void noOtherApplicationGetsTheCallsOfOneThatIsNamedLikeTheCluster() {
		this.cluster
			.show(FakeCluster.state(2, ORDERS, FakeCluster.member(8083, MemberStatus.UP, Map.of("http-port", "8083"))));
		this.contextRunner.run((context) -> {
			assertThat(ports(context, "test")).containsExactly(8083);
			this.cluster.show(FakeCluster.state(3, ORDERS));
			assertThat(ports(context, "test")).isEmpty();
		});
	}

	@Test
	void aNameThatFindsNothingIsLoggedOnceWithThoseThatExist(CapturedOutput output) {
		this.contextRunner.run((context) -> {
			assertThat(ports(context, "order")).isEmpty();
			assertThat(reactivePorts(context, "order")).isEmpty();
			assertThat(reactivePorts(context, "stok")).isEmpty();
			assertThat(output.getAll()).containsOnlyOnce("no instance of 'order'")
				.contains("no instance of 'stok'", "The services with instances are [orders, stock]");
		});
	}

	@Test
	void eachListedNameCanBeTheHostOfARoute(CapturedOutput output) {
		Member roles = FakeCluster.member(8083, MemberStatus.UP, Map.of("http-port", "8083"), "night_batch", "api.v2",
				"v1.2", "a/b", "c++", "-x", "7up");
		this.cluster.show(FakeCluster.state(2, roles));
		this.contextRunner.run((context) -> {
			assertThat(context.getBean(DiscoveryClient.class).getServices())
				.containsExactly("7up", "api.v2", "night-batch")
				.allSatisfy((name) -> assertThat(URI.create("lb://" + name)).hasHost(name));
			assertThat(ports(context, "night-batch")).containsExactly(8083);
			assertThat(ports(context, "c++")).containsExactly(8083);
			assertThat(output).contains("leaves out 'c++'");
		});
	}

	@Test
	void aServerOnTheLoopbackOfAnotherMachineIsNotCalledOnThisOne(CapturedOutput output) {
		Member remote = Member.builder(new NodeId(new NodeAddress("10.0.0.2", 7946), 1))
			.roles("billing")
			.metadata(Map.of("http-port", "8080", "clusterboot.http-host", "127.0.0.1"))
			.build();
		this.cluster.show(FakeCluster.state(2, ORDERS, remote));
		this.contextRunner.run((context) -> {
			assertThat(context.getBean(DiscoveryClient.class).getInstances("billing")).map(ServiceInstance::getHost)
				.containsExactly("10.0.0.2");
			assertThat(output).contains("The web server of 10.0.0.2:7946 listens only on 127.0.0.1");
		});
	}

	@Test
	void anotherRegistryKeepsTheNamesThatItServes(CapturedOutput output) {
		this.contextRunner.withConfiguration(AutoConfigurations.of(OtherRegistry.class)).run((context) -> {
			for (String name : List.of("orders", "legacy")) {
				assertThat(ports(context, name)).containsExactly(80);
				assertThat(reactivePorts(context, name)).containsExactly(80);
			}
			assertThat(ports(context, "stock")).containsExactly(8082);
			assertThat(reactivePorts(context, "stock")).containsExactly(8082);
			assertThat(output).doesNotContain("no instance of");
		});
	}

	@Test
	void anotherRegistryKeepsItsRegistrationAndItsEndpoint() {
		this.contextRunner.withConfiguration(AutoConfigurations.of(OtherRegistry.class))
			.withPropertyValues("management.endpoints.web.exposure.include=serviceregistry")
			.run((context) -> assertThat(context).hasSingleBean(Registration.class)
				.hasSingleBean(ServiceRegistry.class)
				.hasSingleBean(ServiceRegistryEndpoint.class)
				.doesNotHaveBean("clusterRegistration"));
	}

	@Test
	void theRegistrationDoesNotCompeteWithAnInstanceOfTheApplication() {
		ServiceInstance own = new DefaultServiceInstance("own", "own", "localhost", 80, false);
		this.contextRunner.withBean(ServiceInstance.class, () -> own)
			.run((context) -> assertThat(context.getBean(ServiceInstance.class)).isSameAs(own));
	}

	@Test
	void aTestCanReplaceTheRegistrationWithAMock() {
		Registration mock = mock(Registration.class);
		this.contextRunner.withPropertyValues("management.endpoints.web.exposure.include=serviceregistry")
			.withInitializer((context) -> context
				.addBeanFactoryPostProcessor((beans) -> beans.registerSingleton("clusterRegistration", mock)))
			.run((context) -> assertThat(context).hasSingleBean(ServiceRegistryEndpoint.class)
				.getBean(Registration.class)
				.isSameAs(mock));
	}

	@Test
	void anApplicationWhoseNameIsTheRoleOfAnotherOneIsReported(CapturedOutput output) {
		Member calc = FakeCluster.member(8083, MemberStatus.UP, Map.of("http-port", "8083"), "stock");
		this.contextRunner.run((context) -> {
			this.cluster.emit(new MemberUpEvent(calc, null, FakeCluster.state(2, STOCK, calc)));
			assertThat(ports(context, "stock")).containsExactly(8083);
			assertThat(output).contains("does not find the application 'stock'");
		});
	}

	@Test
	void theRegistrationNeedsNoActuator() {
		this.contextRunner.withClassLoader(new FilteredClassLoader("org.springframework.boot.actuate"))
			.run((context) -> assertThat(context).hasSingleBean(Registration.class)
				.doesNotHaveBean("clusterServiceRegistryEndpoint"));
	}

	private static Member member(int port, String application) {
		return FakeCluster.member(port, MemberStatus.UP,
				Map.of("http-port", String.valueOf(port), "clusterboot.application", application));
	}

	private static List<Integer> ports(ApplicationContext context, String name) {
		return context.getBean(DiscoveryClient.class)
			.getInstances(name)
			.stream()
			.map(ServiceInstance::getPort)
			.toList();
	}

	private static List<Integer> reactivePorts(ApplicationContext context, String name) {
		return context.getBean(ReactiveDiscoveryClient.class)
			.getInstances(name)
			.map(ServiceInstance::getPort)
			.collectList()
			.block();
	}

	/** Comes after the clients of the cluster, as those of Eureka and Consul do. */
	@AutoConfiguration(after = ClusterDiscoveryAutoConfiguration.class, before = ServiceRegistryAutoConfiguration.class)
	static class OtherRegistry {

		@Bean
		OtherClient otherClient() {
			return new OtherClient();
		}

		@Bean
		ReactiveDiscoveryClient otherReactiveClient(OtherClient client) {
			return new ReactiveDiscoveryClient() {

				@Override
				public String description() {
					return client.description();
				}

				@Override
				public Flux<ServiceInstance> getInstances(String name) {
					return Flux.fromIterable(client.getInstances(name)).delaySubscription(Duration.ofMillis(20));
				}

				@Override
				public Flux<String> getServices() {
					return Flux.fromIterable(client.getServices());
				}

			};
		}

		@Bean
		Registration otherRegistration() {
			return mock(Registration.class);
		}

		@Bean
		ServiceRegistry<?> otherServiceRegistry() {
			return mock(ServiceRegistry.class);
		}

	}

	static final class OtherClient implements DiscoveryClient {

		@Override
		public String description() {
			return "Another registry";
		}

		@Override
		public List<ServiceInstance> getInstances(String name) {
			return getServices().contains(name) ? List.of(new DefaultServiceInstance(name, name, "10.0.0.1", 80, false))
					: List.of();
		}

		@Override
		public List<String> getServices() {
			return List.of("legacy", "orders");
		}

	}

}
