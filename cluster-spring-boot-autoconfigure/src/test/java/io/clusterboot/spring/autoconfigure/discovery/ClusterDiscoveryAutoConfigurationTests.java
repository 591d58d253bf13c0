package io.clusterboot.spring.autoconfigure.discovery;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import com.example.contract.Members;
import io.clusterboot.ClusterState;
import io.clusterboot.Evidence;
import io.clusterboot.LeaderChangedEvent;
import io.clusterboot.LoadChangedEvent;
import io.clusterboot.Member;
import io.clusterboot.MemberLeavingEvent;
import io.clusterboot.MemberLoad;
import io.clusterboot.MemberStatus;
import io.clusterboot.MemberUnreachableEvent;
import io.clusterboot.MemberUpEvent;
import io.clusterboot.MetadataChangedEvent;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.Unreachability;
import io.clusterboot.internal.spring.discovery.ClusterDiscoveryClient;
import io.clusterboot.internal.spring.discovery.ClusterServiceInstances;
import io.clusterboot.internal.spring.discovery.DiscoveryHeartbeatPublisher;
import io.clusterboot.spring.FakeCluster;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClient;
import org.springframework.cloud.client.discovery.composite.CompositeDiscoveryClientAutoConfiguration;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClientAutoConfiguration;
import org.springframework.cloud.client.loadbalancer.LoadBalancerUriTools;
import org.springframework.cloud.commons.util.UtilAutoConfiguration;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.cloud.loadbalancer.core.CachingServiceInstanceListSupplier;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ClusterDiscoveryAutoConfiguration}.
 */
class ClusterDiscoveryAutoConfigurationTests {

	private static final Member SELF = FakeCluster.member(7946, MemberStatus.UP,
			Map.of("http-port", "8080", "zone", "eu-1"), "web");

	private static final Member PRICING = FakeCluster.member(7947, MemberStatus.UP,
			Map.of("http-port", "8443", "http-secure", "true"), "pricing", "web");

	private final FakeCluster cluster = new FakeCluster().show(FakeCluster.state(1, SELF, PRICING));

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class,
				ClusterDiscoveryAutoConfiguration.class))
		.withBean(FakeCluster.class, () -> this.cluster)
		.withBean(Heartbeats.class);

	@Test
	void eachRoleIsAService() {
		this.contextRunner.run((context) -> {
			DiscoveryClient client = context.getBean(DiscoveryClient.class);
			assertThat(client.getServices()).containsExactly("pricing", "web");
			assertThat(ports(client, "web")).containsExactly(8080, 8443);
			assertThat(ports(client, "pricing")).containsExactly(8443);
			assertThat(ports(client, "test")).containsExactly(8080, 8443);
			assertThat(ports(client, "unknown")).isEmpty();
		});
	}

	@Test
	void instanceHasTheAddressAndMetadataOfTheMember() {
		this.contextRunner.run((context) -> {
			DiscoveryClient client = context.getBean(DiscoveryClient.class);
			assertThat(client.getInstances("web")).first().satisfies((instance) -> {
				assertThat(instance.getInstanceId()).isEqualTo("127.0.0.1:7946");
				assertThat(instance.getServiceId()).isEqualTo("web");
				assertThat(instance.getUri()).hasToString("http://127.0.0.1:8080");
				assertThat(instance.isSecure()).isFalse();
				assertThat(instance.getMetadata()).containsEntry("zone", "eu-1")
					.containsEntry("clusterboot.address", "127.0.0.1:7946");
			});
			assertThat(client.getInstances("pricing")).singleElement().satisfies((instance) -> {
				assertThat(instance.isSecure()).isTrue();
				assertThat(instance.getUri()).hasToString("https://127.0.0.1:8443");
			});
		});
	}

	@Test
	void anIpv6AddressHasBracketsInUris() {
		Member member = Member.builder(new NodeId(new NodeAddress("fd00::5", 7946), 1))
			.roles("pricing")
			.metadata(Map.of("http-port", "8080"))
			.build();
		this.cluster.show(FakeCluster.state(2, SELF, member));
		this.contextRunner.run((context) -> {
			ServiceInstance instance = context.getBean(DiscoveryClient.class).getInstances("pricing").get(0);
			assertThat(instance.getUri()).hasHost("[fd00::5]").hasPort(8080);
			for (String path : List.of("/quotes", "/quotes/a%20b")) {
				assertThat(LoadBalancerUriTools.reconstructURI(instance, URI.create("http://pricing" + path)))
					.hasToString("http://[fd00::5]:8080" + path);
			}
		});
	}

	@Test
	void reactiveClientReturnsTheCurrentInstancesToEachSubscriber() {
		this.contextRunner.run((context) -> {
			ReactiveDiscoveryClient client = context.getBean(ReactiveDiscoveryClient.class);
			Flux<ServiceInstance> instances = client.getInstances("web");
			assertThat(client.getServices().collectList().block()).containsExactly("pricing", "web");
			assertThat(instances.map(ServiceInstance::getPort).collectList().block()).containsExactly(8080, 8443);
			this.cluster.show(FakeCluster.state(2, SELF));
			assertThat(instances.map(ServiceInstance::getPort).collectList().block()).containsExactly(8080);
		});
	}

	@Test
	void onlyReachableServingMembersWithAPortAreInstances() {
		Member unreachable = PRICING.toBuilder().status(MemberStatus.UP).reachable(false).upNumber(2).build();
		for (Member other : List.of(unreachable, with(MemberStatus.LEAVING, "8443"), with(MemberStatus.JOINING, "8443"),
				with(MemberStatus.UP, ""), with(MemberStatus.UP, "none"), with(MemberStatus.UP, "-1"),
				with(MemberStatus.UP, "65536"), FakeCluster.member(7947, MemberStatus.UP, "pricing"))) {
			this.cluster.show(FakeCluster.state(2, SELF, other));
			this.contextRunner.run((context) -> {
				DiscoveryClient client = context.getBean(DiscoveryClient.class);
				assertThat(client.getInstances("pricing")).as(other.toString()).isEmpty();
				assertThat(client.getServices()).as(other.toString()).containsExactly("web");
			});
		}
	}

	@Test
	void aWeaklyUpMemberIsAnInstanceOfTheServicesThatHaveNoUpMember() {
		this.cluster.show(FakeCluster.state(2, SELF, PRICING.toBuilder().status(MemberStatus.WEAKLY_UP).build()));
		this.contextRunner.run((context) -> {
			DiscoveryClient client = context.getBean(DiscoveryClient.class);
			assertThat(client.getServices()).containsExactly("pricing", "web");
			assertThat(ports(client, "pricing")).containsExactly(8443);
			assertThat(ports(client, "web")).containsExactly(8080);
			assertThat(ports(client, "test")).containsExactly(8080);
		});
	}

	@Test
	void hasNoServicesOutsideACluster() {
		this.cluster.show(ClusterState.outside("test", SELF.id(), 3, List.of()));
		this.contextRunner.run((context) -> {
			assertThat(context.getBean(DiscoveryClient.class).getServices()).isEmpty();
			assertThat(context.getBean(DiscoveryClient.class).getInstances("test")).isEmpty();
		});
	}

	@Test
	void publishesAHeartbeatWhenInstancesChange() {
		this.contextRunner.run((context) -> {
			List<Object> values = context.getBean(Heartbeats.class).values;
			this.cluster.emit(new MemberUpEvent(SELF, null, FakeCluster.state(1, SELF)));
			assertThat(values).hasSize(1);
			this.cluster.emit(new MemberUpEvent(PRICING, null, FakeCluster.state(2, SELF, PRICING)));
			assertThat(values).hasSize(2);
			Member leaving = with(MemberStatus.LEAVING, "8443");
			this.cluster.emit(new MemberLeavingEvent(leaving, MemberStatus.UP, FakeCluster.state(3, SELF, leaving)));
			assertThat(values).hasSize(3).doesNotHaveDuplicates();
		});
	}

	@Test
	void publishesAHeartbeatWhenAMemberBecomesUnreachable() {
		this.contextRunner.run((context) -> {
			List<Object> values = context.getBean(Heartbeats.class).values;
			this.cluster.emit(new MemberUpEvent(PRICING, null, FakeCluster.state(2, SELF, PRICING)));
			Member gone = PRICING.toBuilder().status(MemberStatus.UP).reachable(false).upNumber(2).build();
			this.cluster.emit(new MemberUnreachableEvent(gone,
					new Unreachability(gone.id(), List.of(SELF.id()), Evidence.CRASHED),
					FakeCluster.state(3, SELF, gone)));
			assertThat(values).hasSize(2);
		});
	}

	@Test
	void publishesAHeartbeatWhenAMemberPublishesItsPort() {
		this.contextRunner.run((context) -> {
			List<Object> values = context.getBean(Heartbeats.class).values;
			Member silent = FakeCluster.member(7947, MemberStatus.UP, "pricing");
			this.cluster.emit(new MemberUpEvent(silent, null, FakeCluster.state(2, SELF, silent)));
			Member telling = with(MemberStatus.UP, "8443");
			this.cluster.emit(new MetadataChangedEvent(telling, Map.of(), FakeCluster.state(3, SELF, telling)));
			assertThat(values).hasSize(2);
		});
	}

	@Test
	void loadBalancerForgetsItsInstancesWhenTheyChange() {
		this.contextRunner.withBean(InstanceCaches.class).run((context) -> {
			Cache cache = context.getBean(InstanceCaches.class)
				.getCache(CachingServiceInstanceListSupplier.SERVICE_INSTANCE_CACHE_NAME);
			cache.put("pricing", List.of());
			this.cluster.emit(new MemberUpEvent(PRICING, null, FakeCluster.state(2, SELF, PRICING)));
			assertThat(cache.get("pricing")).isNull();
		});
	}

	@Test
	void loadBalancerForgetsInstancesThatALookupCachesAfterTheChange() {
		this.contextRunner.withBean(InstanceCaches.class).run((context) -> {
			Cache cache = context.getBean(InstanceCaches.class)
				.getCache(CachingServiceInstanceListSupplier.SERVICE_INSTANCE_CACHE_NAME);
			this.cluster.emit(new MemberUpEvent(PRICING, null, FakeCluster.state(2, SELF, PRICING)));
			for (int lookup = 0; lookup < 3; lookup++) {
				cache.put("pricing", List.of());
				Members.await(() -> cache.get("pricing") == null);
			}
		});
	}

	@Test
	void publishesNoHeartbeatIfNoInstanceChanges() {
		this.contextRunner.run((context) -> {
			List<Object> values = context.getBean(Heartbeats.class).values;
			this.cluster.emit(new MemberUpEvent(SELF, null, FakeCluster.state(1, SELF)));
			this.cluster.emit(new LeaderChangedEvent(SELF, FakeCluster.state(2, SELF)));
			Member busy = SELF.toBuilder().reachable(true).load(MemberLoad.of(0.5, 0.5, 0.5, 1)).build();
			this.cluster.emit(new LoadChangedEvent(busy, FakeCluster.state(3, busy)));
			Member joining = with(MemberStatus.JOINING, "8443");
			this.cluster.emit(new MemberUpEvent(joining, null, FakeCluster.state(4, SELF, joining)));
			assertThat(values).hasSize(1);
		});
	}

	@Test
	void worksWithOtherDiscoveryClients() {
		this.contextRunner
			.withConfiguration(AutoConfigurations.of(UtilAutoConfiguration.class,
					CompositeDiscoveryClientAutoConfiguration.class, SimpleDiscoveryClientAutoConfiguration.class))
			.withPropertyValues("spring.cloud.discovery.client.simple.instances.legacy[0].uri=http://10.0.0.1:80")
			.run((context) -> {
				DiscoveryClient all = context.getBean(CompositeDiscoveryClient.class);
				assertThat(all.getServices()).contains("legacy", "pricing");
				assertThat(ports(all, "pricing")).containsExactly(8443);
			});
	}

	@Test
	void backsOffForABeanWithTheSameName() {
		DiscoveryClient own = new ClusterDiscoveryClient(new ClusterServiceInstances(new FakeCluster()));
		this.contextRunner.withBean("clusterDiscoveryClient", DiscoveryClient.class, () -> own)
			.run((context) -> assertThat(context).getBean(DiscoveryClient.class).isSameAs(own));
	}

	@Test
	void canBeDisabled() {
		for (String property : List.of("clusterboot.discovery.enabled", "spring.cloud.discovery.enabled")) {
			this.contextRunner.withPropertyValues(property + "=false")
				.run((context) -> assertThat(context).as(property)
					.doesNotHaveBean(DiscoveryClient.class)
					.doesNotHaveBean(ReactiveDiscoveryClient.class)
					.doesNotHaveBean(DiscoveryHeartbeatPublisher.class));
		}
		this.contextRunner.withPropertyValues("spring.cloud.discovery.blocking.enabled=false")
			.run((context) -> assertThat(context).doesNotHaveBean(DiscoveryClient.class)
				.hasSingleBean(ReactiveDiscoveryClient.class));
		this.contextRunner.withPropertyValues("spring.cloud.discovery.reactive.enabled=false")
			.run((context) -> assertThat(context).hasSingleBean(DiscoveryClient.class)
				.doesNotHaveBean(ReactiveDiscoveryClient.class));
	}

	@Test
	void startsWithoutOptionalDependencies() {
		this.contextRunner.withClassLoader(new FilteredClassLoader(DiscoveryClient.class))
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean("clusterDiscoveryHeartbeatPublisher"));
		this.contextRunner.withClassLoader(new FilteredClassLoader(Flux.class))
			.run((context) -> assertThat(context).hasNotFailed()
				.hasSingleBean(DiscoveryClient.class)
				.doesNotHaveBean("clusterReactiveDiscoveryClient"));
		this.contextRunner.withClassLoader(new FilteredClassLoader(LoadBalancerCacheManager.class))
			.run((context) -> assertThat(context).hasNotFailed()
				.hasSingleBean(DiscoveryClient.class)
				.doesNotHaveBean("clusterLoadBalancerCacheEviction"));
	}

	private static Member with(MemberStatus status, String port) {
		return FakeCluster.member(7947, status, Map.of("http-port", port), "pricing");
	}

	private static List<Integer> ports(DiscoveryClient client, String service) {
		return client.getInstances(service).stream().map(ServiceInstance::getPort).toList();
	}

	static final class InstanceCaches extends ConcurrentMapCacheManager implements LoadBalancerCacheManager {

	}

	static final class Heartbeats {

		private final List<Object> values = new ArrayList<>();

		@EventListener
		void heartbeat(HeartbeatEvent event) {
			this.values.add(event.getValue());
		}

	}

}
