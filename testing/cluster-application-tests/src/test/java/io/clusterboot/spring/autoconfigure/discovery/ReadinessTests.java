package io.clusterboot.spring.autoconfigure.discovery;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;

import com.example.contract.Members;
import io.clusterboot.Cluster;
import io.clusterboot.Member;
import io.clusterboot.NodeId;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.spring.membership.ReadinessGate;
import io.clusterboot.internal.spring.ports.ReadinessPublisher;
import io.clusterboot.spring.autoconfigure.actuate.ClusterServiceRegistryAutoConfiguration;
import io.clusterboot.spring.autoconfigure.report.ReplicaReportAutoConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import org.springframework.cloud.client.discovery.event.InstanceRegisteredEvent;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests with real nodes that discovery lists only ready instances, and waits for the join
 * of its own node.
 */
@ExtendWith(OutputCaptureExtension.class)
class ReadinessTests {

	private static final String[] STOCK = { "spring.application.name=stock", "clusterboot.name=shop",
			"clusterboot.metadata.http-port=8080" };

	private static final String[] CALLER = { "spring.application.name=web", "clusterboot.name=shop" };

	@RegisterExtension
	final Members members = new Members();

	@Test
	void anInstanceIsListedAfterItsRunnersAndWhileItAcceptsTraffic(CapturedOutput output) {
		AtomicReference<List<ServiceInstance>> duringRunner = new AtomicReference<>();
		ConfigurableApplicationContext stock = this.members.start((context) -> {
			context.register(Discovery.class);
			context.registerBean(ApplicationRunner.class, () -> (args) -> duringRunner.set(instances(context)));
		}, STOCK);
		assertThat(duringRunner.get()).isEmpty();
		assertThat(output).contains("no instance of 'stock': " + self(stock).address() + " is not ready");
		awaitInstances(stock, 1);
		AvailabilityChangeEvent.publish(stock, ReadinessState.REFUSING_TRAFFIC);
		awaitInstances(stock, 0);
		AvailabilityChangeEvent.publish(stock, this, ReadinessState.ACCEPTING_TRAFFIC);
		awaitInstances(stock, 1);
	}

	@Test
	void aChildContextDoesNotChangeTheReadiness() {
		ConfigurableApplicationContext stock = this.members.start(Discovery.class, STOCK);
		try (ConfigurableApplicationContext child = childOf(stock)) {
			AvailabilityChangeEvent.publish(child, ReadinessState.REFUSING_TRAFFIC);
			assertThat(stock.getBean(ReadinessPublisher.class).isReady()).isTrue();
		}
		AvailabilityChangeEvent.publish(stock, ReadinessState.REFUSING_TRAFFIC);
		childOf(stock).close();
		assertThat(stock.getBean(ReadinessPublisher.class).isReady()).isFalse();
	}

	@Test
	void anInstanceIsNotListedWhileTheClusterKeepsItFromBecomingReady() {
		AtomicReference<Optional<String>> objection = new AtomicReference<>(Optional.of("locks do not work"));
		ConfigurableApplicationContext stock = this.members.start((context) -> {
			context.register(Discovery.class);
			context.registerBean(ApplicationRunner.class,
					() -> (args) -> context.getBean(ReadinessGate.class).add(objection::get));
		}, STOCK);
		assertThat(stock.getBean(ReadinessPublisher.class).isReady()).isFalse();
		objection.set(Optional.empty());
		awaitInstances(stock, 1);
	}

	@Test
	@SuppressWarnings("unchecked")
	void anInstanceStaysOutOfServiceWhateverItsReadinessIs() {
		ConfigurableApplicationContext stock = this.members.start(Discovery.class, STOCK);
		ServiceRegistry<Registration> registry = stock.getBean(ServiceRegistry.class);
		Registration registration = stock.getBean(Registration.class);
		awaitInstances(stock, 1);
		registry.deregister(registration);
		AvailabilityChangeEvent.publish(stock, ReadinessState.ACCEPTING_TRAFFIC);
		awaitInstances(stock, 0);
		assertThat(registry.<Object>getStatus(registration)).hasToString("{status=OUT_OF_SERVICE}");
		AvailabilityChangeEvent.publish(stock, ReadinessState.REFUSING_TRAFFIC);
		registry.register(registration);
		assertThat(registry.<Object>getStatus(registration)).hasToString("{status=DOWN}");
		AvailabilityChangeEvent.publish(stock, ReadinessState.ACCEPTING_TRAFFIC);
		awaitInstances(stock, 1);
		assertThat(registry.<Object>getStatus(registration)).hasToString("{status=UP}");
	}

	@Test
	void announcesTheRegistrationWhenTheInstanceIsListed() {
		CompletableFuture<List<ServiceInstance>> listed = new CompletableFuture<>();
		this.members.start((context) -> {
			context.register(Discovery.class);
			context.addApplicationListener((event) -> {
				if (event instanceof InstanceRegisteredEvent) {
					listed.complete(instances(context));
				}
			});
		}, STOCK);
		Members.await(listed::isDone);
		assertThat(listed.join()).hasSize(1);
	}

	@Test
	@Tag("slow")
	void aNodeThatJoinsAgainKeepsItsReadiness() {
		ConfigurableApplicationContext caller = this.members.start(Discovery.class, CALLER);
		ConfigurableApplicationContext stock = this.members.start(Discovery.class, STOCK);
		awaitInstances(caller, 1);
		NodeId first = self(stock);
		caller.getBean(Cluster.class).down(first.address()).join();
		Members.await(() -> !self(stock).equals(first) && memberIn(caller, stock).isPresent());
		awaitInstances(caller, 1);
		assertThat(instances(caller).get(0).getMetadata()).containsEntry("clusterboot.ready", "true");
	}

	@Test
	@Tag("slow")
	void bothClientsWaitForTheJoinOfTheirNode() {
		ConfigurableApplicationContext stock = this.members.start(Discovery.class, STOCK);
		awaitInstances(stock, 1);
		ClusterRuntime seed = stock.getBean(ClusterRuntime.class);
		seed.suspend();
		CompletableFuture<List<ServiceInstance>> blocking;
		CompletableFuture<List<String>> reactive;
		try {
			ApplicationContext caller = this.members.startWithoutWaiting((context) -> context.register(Discovery.class),
					"clusterboot.name=shop");
			blocking = CompletableFuture.supplyAsync(() -> instances(caller));
			reactive = caller.getBean(ReactiveDiscoveryClient.class).getServices().collectList().toFuture();
			assertThat(CompletableFuture.anyOf(blocking, reactive)).failsWithin(Duration.ofMillis(300))
				.withThrowableOfType(TimeoutException.class);
		}
		finally {
			seed.resume();
		}
		assertThat(blocking.join()).hasSize(1);
		assertThat(reactive.join()).containsExactly("stock");
	}

	@Test
	@Tag("slow")
	void aNodeThatFindsNoClusterStopsWaiting(CapturedOutput output) {
		ApplicationContext caller = this.members.startWithoutWaiting((context) -> context.register(Discovery.class),
				"clusterboot.name=shop", "clusterboot.seed-nodes=127.0.0.1:1");
		assertThat(instances(caller)).isEmpty();
		assertThat(caller.getBean(ClusterRuntime.class).isAwaitingJoin()).isFalse();
		assertThat(output).contains("no instance of 'stock': this node is not a member of a cluster");
	}

	@Test
	void aLookupWhileBeansAreCreatedSaysThatItIsTooEarly(CapturedOutput output) {
		this.members.start((context) -> {
			context.register(Discovery.class);
			context.registerBean(InitializingBean.class, () -> () -> assertThat(instances(context)).isEmpty());
		}, CALLER);
		assertThat(output).contains("begins to join only when its beans and its web server have started");
	}

	private static ConfigurableApplicationContext childOf(ConfigurableApplicationContext parent) {
		return new SpringApplicationBuilder(Plugin.class).parent(parent)
			.web(WebApplicationType.NONE)
			.properties("spring.main.banner-mode=off")
			.run();
	}

	private static NodeId self(ApplicationContext member) {
		return member.getBean(Cluster.class).self();
	}

	private static Optional<Member> memberIn(ApplicationContext observer, ApplicationContext member) {
		return observer.getBean(Cluster.class).state().member(self(member));
	}

	private static List<ServiceInstance> instances(ApplicationContext caller) {
		return caller.getBean(DiscoveryClient.class).getInstances("stock");
	}

	private static void awaitInstances(ApplicationContext caller, int count) {
		Members.await(() -> instances(caller).size() == count);
	}

	@ImportAutoConfiguration({ ReplicaReportAutoConfiguration.class, ClusterDiscoveryAutoConfiguration.class,
			ClusterServiceRegistryAutoConfiguration.class })
	static class Discovery {

	}

	static class Plugin {

	}

}
