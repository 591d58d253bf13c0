package io.clusterboot.spring.autoconfigure;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterEvent;
import io.clusterboot.MemberEvent;
import io.clusterboot.MemberUpEvent;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.health.Problem;
import io.clusterboot.internal.spring.membership.ClusterHolder;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.spring.autoconfigure.discovery.ClusterDiscoveryAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.ContextConsumer;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.cloud.loadbalancer.core.CachingServiceInstanceListSupplier;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** Tests that each kind of listener may be stuck, and is then reported by its name. */
@ExtendWith(OutputCaptureExtension.class)
class StuckListenerTests {

	private final CompletableFuture<Void> open = new CompletableFuture<>();

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class,
				ClusterMessagingAutoConfiguration.class, ClusterOwnershipAutoConfiguration.class,
				ClusterDiscoveryAutoConfiguration.class))
		.withInitializer(PatientDefaults::applyTo)
		.withPropertyValues("clusterboot.host=127.0.0.1", "clusterboot.port=0", "clusterboot.watchdog.warn-after=100ms",
				"clusterboot.watchdog.grace-period=1ms");

	@Test
	void anAnnotatedMethodDelaysNoLockAndFailsNoLiveness(CapturedOutput output) {
		runWith(new InheritedAlert(), (context) -> {
			awaitReport(context, "$InheritedAlert.onMember' for Member");
			context.getBean(ClusterLocks.class).acquire("order", Patience.LIMIT).close();
			assertThat(output).contains("Work is slow: listener '" + InheritedAlert.class.getName() + ".onMember'");
			assertThat(problems(context)).noneMatch((problem) -> problem.type().fatal());
			this.open.complete(null);
			await(() -> problems(context).isEmpty());
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aListenerBean() {
		runWith(new ListenerBean(),
				(context) -> awaitReport(context, "$ListenerBean.onApplicationEvent' for MemberUpEvent"));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aSubscriber() {
		runWith(new Object(), (context) -> {
			context.getBean(Cluster.class).subscribe(this::onEvent);
			awaitReport(context, "StuckListenerTests.onEvent'");
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void discoveryPassesStuckListenersForMembersAndHeartbeats() {
		runWith(new InheritedAlert(), (context) -> {
			await(context.getBean(Cluster.class)::isLeader);
			Cache cache = context.getBean(InstanceCaches.class)
				.getCache(CachingServiceInstanceListSupplier.SERVICE_INSTANCE_CACHE_NAME);
			for (String port : List.of("8080", "8081")) {
				cache.put("shop", "stale");
				context.getBean(Cluster.class).putMetadata(Map.of("http-port", port)).join();
				await(() -> cache.get("shop") == null);
				awaitReport(context, ".onHeartbeat' for HeartbeatEvent");
			}
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void theWatchdogOutlastsAListenerForTheLiveness() {
		runWith(new InheritedAlert(), (context) -> {
			AvailabilityChangeEvent.publish(context, LivenessState.CORRECT);
			context.getBean(ClusterHolder.class).services().watchdog().watchThread("cluster-test", () -> true);
			awaitReport(context, ".onLiveness' for AvailabilityChangeEvent");
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aListenerClosesTheContext(CapturedOutput output) {
		runWith(new Object(), (context) -> {
			context.getBean(Cluster.class).subscribe((event) -> {
				context.close();
				this.open.complete(null);
			});
			assertThat(this.open).succeedsWithin(Patience.LIMIT);
			assertThat(output).doesNotContain("Could not leave", "without its listeners");
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aListenerThatIsBusyAtAShutdownWaitsForNoLockAndIsStillOnAMember() {
		runWith(new Object(), (context) -> {
			Cluster cluster = context.getBean(Cluster.class);
			ClusterLocks locks = context.getBean(ClusterLocks.class);
			await(cluster::isLeader);
			Thread closer = new Thread(context::close);
			FutureTask<Boolean> wasMember = new FutureTask<>(() -> {
				assertThatException().isThrownBy(() -> locks.acquire("order", Patience.LIMIT));
				cluster.putMetadata(Map.of("busy", "again")).join();
				return cluster.isLeader();
			});
			cluster.subscribe((event) -> {
				if (event instanceof MemberUpEvent) {
					cluster.putMetadata(Map.of("busy", "true")).join();
					closer.start();
					await(() -> Arrays.toString(closer.getStackTrace()).contains("ApplicationListeners"));
					wasMember.run();
				}
			});
			assertThat(wasMember).succeedsWithin(Patience.LIMIT).isEqualTo(true);
			closer.join();
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aNodeLeavesWithoutAListenerThatOutlastsTheTimeout() {
		this.runner.withPropertyValues("clusterboot.leave-timeout=500ms").run((context) -> {
			Cluster cluster = context.getBean(Cluster.class);
			await(cluster::isLeader);
			cluster.subscribe(this::onEvent);
			awaitReport(context, "StuckListenerTests.onEvent'");
			CompletableFuture<Void> closed = CompletableFuture.runAsync(context::close);
			await(() -> cluster.state().members().isEmpty());
			this.open.complete(null);
			assertThat(closed).succeedsWithin(Patience.LIMIT);
		});
	}

	private void onEvent(ClusterEvent event) {
		assertThat(event).isNotNull();
		this.open.join();
	}

	private void runWith(Object listener, ContextConsumer<AssertableApplicationContext> test) {
		this.runner.withBean(InstanceCaches.class)
			.withInitializer((context) -> context.getBeanFactory().registerSingleton("listener", listener))
			.run((context) -> {
				try {
					test.accept(context);
				}
				finally {
					this.open.complete(null);
				}
			});
	}

	private static void awaitReport(ApplicationContext context, String text) {
		await(() -> problems(context).toString().contains(text));
	}

	private static void await(Callable<Boolean> condition) {
		Awaitility.await().atMost(Patience.LIMIT).until(condition);
	}

	private static List<Problem> problems(ApplicationContext context) {
		NodeServices node = context.getBean(ClusterHolder.class).services();
		// shortens its rest
		node.watchdog().onWork();
		return node.problems().current();
	}

	class Alert {

		@EventListener(MemberEvent.class)
		void onMember() {
			StuckListenerTests.this.open.join();
		}

		@EventListener(HeartbeatEvent.class)
		void onHeartbeat() {
			StuckListenerTests.this.open.join();
		}

		@EventListener
		void onLiveness(AvailabilityChangeEvent<LivenessState> event) {
			if (event.getState() == LivenessState.BROKEN) {
				StuckListenerTests.this.open.join();
			}
		}

	}

	class InheritedAlert extends Alert {

	}

	class ListenerBean implements ApplicationListener<PayloadApplicationEvent<MemberUpEvent>> {

		@Override
		public void onApplicationEvent(PayloadApplicationEvent<MemberUpEvent> event) {
			StuckListenerTests.this.open.join();
		}

	}

	static class InstanceCaches extends ConcurrentMapCacheManager implements LoadBalancerCacheManager {

	}

}
