package io.clusterboot.spring.autoconfigure;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.clusterboot.BindFailedException;
import io.clusterboot.Cluster;
import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterState;
import io.clusterboot.LeaderChangedEvent;
import io.clusterboot.MemberEvent;
import io.clusterboot.MemberRemovedEvent;
import io.clusterboot.MemberStatus;
import io.clusterboot.MemberUpEvent;
import io.clusterboot.MembershipEndedEvent;
import io.clusterboot.NodeAddress;
import io.clusterboot.PrimaryGainedEvent;
import io.clusterboot.spring.Certificates;
import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.testsupport.Patience;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Integration tests for complete nodes with real connections.
 */
class ClusterIntegrationTests {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(LifecycleAutoConfiguration.class, SslAutoConfiguration.class,
				ClusterAutoConfiguration.class))
		.withBean(Recorder.class)
		.withInitializer(PatientDefaults::applyTo)
		.withPropertyValues("clusterboot.port=0");

	@Test
	void formsAClusterOfOneWithoutConfiguration() {
		this.contextRunner.run((context) -> {
			ClusterState state = awaitMembers(context, 1);
			assertThat(state.name()).isEqualTo("cluster");
			assertThat(state.self().address().host()).isEqualTo("127.0.0.1");
			assertThat(state.self().address().port()).isPositive();
			assertThat(state.leader()).isEqualTo(state.self());
			assertThat(state.oldest()).isEqualTo(state.self());
			assertThat(context.getBean(Cluster.class).isLeader()).isTrue();
		});
	}

	@Test
	void listenersReceiveAllEventsInOrder() {
		this.contextRunner.run((context) -> {
			Recorder recorder = context.getBean(Recorder.class);
			awaitMembers(context, 1);
			await().until(() -> recorder.names().contains("LeaderChangedEvent"));
			assertThat(recorder.names()).startsWith("MemberUpEvent", "PrimaryGainedEvent", "LeaderChangedEvent");
			context.close();
			assertThat(recorder.names()).contains("MembershipEndedEvent", "MemberRemovedEvent");
			assertThat(recorder.names()).endsWith("LeaderChangedEvent");
			assertThat(recorder.events).allSatisfy((event) -> assertThat(event.state().view()).isPositive());
			assertThat(recorder.events).extracting((event) -> event.state().view()).isSorted();
		});
	}

	@Test
	void joinsThroughASeedNodeAndLeavesAtShutdown() {
		this.contextRunner.run((first) -> {
			awaitMembers(first, 1);
			Recorder recorder = first.getBean(Recorder.class);
			this.contextRunner.withPropertyValues(seed(first), "clusterboot.roles=worker").run((second) -> {
				ClusterState state = awaitMembers(second, 2);
				awaitMembers(first, 2);
				assertThat(state.clusterId()).isEqualTo(cluster(first).state().clusterId());
				assertThat(state.roleLeaders()).containsEntry("worker", state.self());
				NodeAddress address = state.self().address();
				second.close();
				await().until(() -> recorder.statuses(address).contains(MemberStatus.REMOVED));
				assertThat(recorder.statuses(address)).isSorted()
					.contains(MemberStatus.UP, MemberStatus.REMOVED)
					.doesNotContain(MemberStatus.DOWN);
				assertThat(awaitMembers(first, 1).unreachable()).isEmpty();
			});
		});
	}

	@Test
	void applicationContinuesAfterALeaveCommand() {
		this.contextRunner.run((first) -> {
			awaitMembers(first, 1);
			this.contextRunner.withPropertyValues(seed(first)).run((second) -> {
				awaitMembers(second, 2);
				assertThat(cluster(first).leave(cluster(second).self().address())).succeedsWithin(timeout());
				await().until(() -> cluster(second).state().members().isEmpty());
				awaitMembers(first, 1);
				assertThat(second.getSourceApplicationContext().isActive()).isTrue();
			});
		});
	}

	@Test
	void downedNodeClosesItsApplicationIfConfigured() {
		this.contextRunner.run((first) -> {
			awaitMembers(first, 1);
			this.contextRunner.withPropertyValues(seed(first), "clusterboot.on-removed=shutdown-application")
				.run((second) -> {
					awaitMembers(second, 2);
					assertThat(cluster(first).down(cluster(second).self().address())).succeedsWithin(timeout());
					await().until(() -> !second.getSourceApplicationContext().isActive());
					awaitMembers(first, 1);
				});
		});
	}

	@Test
	void downedNodeStopsOnlyItsClusterIfConfigured() {
		this.contextRunner.run((first) -> {
			awaitMembers(first, 1);
			this.contextRunner.withPropertyValues(seed(first), "clusterboot.on-removed=stop-cluster").run((second) -> {
				awaitMembers(second, 2);
				Recorder recorder = second.getBean(Recorder.class);
				assertThat(cluster(first).down(cluster(second).self().address())).succeedsWithin(timeout());
				await().until(() -> recorder.events.stream().anyMatch(MembershipEndedEvent.class::isInstance));
				await().until(() -> cluster(second).state().members().isEmpty());
				assertThat(second.getSourceApplicationContext().isActive()).isTrue();
			});
		});
	}

	@Test
	@Tag("slow")
	void closesTheApplicationAfterTheJoinTimeout() {
		this.contextRunner
			.withPropertyValues("clusterboot.seed-nodes=127.0.0.1:" + closedPort(), "clusterboot.join-timeout=1s")
			.run((context) -> await().until(() -> !context.getSourceApplicationContext().isActive()));
	}

	@Test
	@Tag("slow")
	void onlyNodesWithACertificateOfTheSameAuthorityJoin(@TempDir Path directory) {
		Certificates certificates = new Certificates(directory, "authority");
		String[] one = certificates.bundle(certificates.keyStore("one"));
		ApplicationContextRunner secure = this.contextRunner.withPropertyValues("clusterboot.host=127.0.0.1");
		secure.withPropertyValues(one).run((first) -> {
			awaitMembers(first, 1);
			secure.withPropertyValues(certificates.bundle(certificates.keyStore("two")))
				.withPropertyValues(seed(first))
				.run((second) -> awaitMembers(second, 2));
			awaitMembers(first, 1);
			this.contextRunner.withPropertyValues(seed(first))
				.run((plain) -> await().until(() -> !cluster(plain).state().blockedBy().isEmpty()));
			Certificates others = new Certificates(directory, "others");
			secure.withPropertyValues(others.bundle(others.keyStore("three")))
				.withPropertyValues(seed(first))
				.run((other) -> {
					await().until(() -> !cluster(other).state().blockedBy().isEmpty());
					assertThat(cluster(other).state().members()).isEmpty();
				});
			assertThat(first.getBean(Recorder.class).events.stream()
				.filter(MemberEvent.class::isInstance)
				.map((event) -> ((MemberEvent) event).member().address())
				.distinct()).as("all nodes that have been members").hasSize(2);
		});
	}

	@Test
	void failsIfThePortIsInUse() throws Exception {
		try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
			this.contextRunner.withPropertyValues("clusterboot.port=" + socket.getLocalPort())
				.run((context) -> assertThat(context).getFailure().hasCauseInstanceOf(BindFailedException.class));
		}
	}

	@Test
	void endsAllThreadsWhenTheApplicationCloses() {
		this.contextRunner.run((context) -> {
			awaitMembers(context, 1);
			assertThat(alive()).contains("cluster-keep-alive");
		});
		await().until(() -> alive().stream().noneMatch((name) -> name.startsWith("cluster")));
	}

	@Test
	void endsAllThreadsWhenTheApplicationFailsToStart() {
		this.contextRunner.withBean("late", SmartLifecycle.class, FailingLifecycle::new)
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("fails on purpose"));
		await().until(() -> alive().stream().noneMatch((name) -> name.startsWith("cluster")));
	}

	private static List<String> alive() {
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.filter((thread) -> !thread.isDaemon())
			.map(Thread::getName)
			.toList();
	}

	private static int closedPort() {
		try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
			return socket.getLocalPort();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static String seed(ApplicationContext context) {
		return "clusterboot.seed-nodes=" + cluster(context).self().address();
	}

	private static Cluster cluster(ApplicationContext context) {
		return context.getBean(Cluster.class);
	}

	private static ClusterState awaitMembers(AssertableApplicationContext context, int count) {
		assertThat(context).hasNotFailed();
		Cluster cluster = cluster(context);
		await().untilAsserted(() -> {
			ClusterState state = cluster.state();
			assertThat(state.members()).hasSize(count)
				.allSatisfy((member) -> assertThat(member.status()).isEqualTo(MemberStatus.UP));
			assertThat(state.agreed()).isTrue();
			assertThat(state.leader()).isNotNull();
		});
		return cluster.state();
	}

	private static ConditionFactory await() {
		return Awaitility.await().atMost(timeout()).pollInterval(Duration.ofMillis(20));
	}

	private static Duration timeout() {
		return Patience.or(Duration.ofSeconds(30));
	}

	/** Starts after the node has joined. */
	private static final class FailingLifecycle implements SmartLifecycle {

		@Override
		public void start() {
			throw new IllegalStateException("fails on purpose");
		}

		@Override
		public void stop() {
		}

		@Override
		public boolean isRunning() {
			return false;
		}

	}

	static class Recorder {

		final List<ClusterEvent> events = new CopyOnWriteArrayList<>();

		private final Cluster cluster;

		Recorder(Cluster cluster) {
			this.cluster = cluster;
		}

		@EventListener
		void onClusterEvent(ClusterEvent event) {
			// The state is updated before the event is published.
			assertThat(this.cluster.state().view()).isGreaterThanOrEqualTo(event.state().view());
			this.events.add(event);
		}

		List<String> names() {
			return this.events.stream().map((event) -> event.getClass().getSimpleName()).toList();
		}

		List<MemberStatus> statuses(NodeAddress address) {
			return this.events.stream()
				.filter(MemberEvent.class::isInstance)
				.map(MemberEvent.class::cast)
				.filter((event) -> event.member().address().equals(address))
				.map(MemberEvent::status)
				.toList();
		}

	}

}
