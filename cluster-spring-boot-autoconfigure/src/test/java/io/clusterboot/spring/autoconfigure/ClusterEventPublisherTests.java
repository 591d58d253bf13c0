package io.clusterboot.spring.autoconfigure;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterState;
import io.clusterboot.DowningDecidedEvent;
import io.clusterboot.DowningDecision;
import io.clusterboot.Evidence;
import io.clusterboot.Group;
import io.clusterboot.LeaderChangedEvent;
import io.clusterboot.Member;
import io.clusterboot.MemberEvent;
import io.clusterboot.MemberJoiningEvent;
import io.clusterboot.MemberStatus;
import io.clusterboot.MemberUnreachableEvent;
import io.clusterboot.MemberUpEvent;
import io.clusterboot.PrimaryGainedEvent;
import io.clusterboot.PrimaryLostEvent;
import io.clusterboot.Unreachability;
import io.clusterboot.Voter;
import io.clusterboot.internal.spring.membership.ClusterEventListenerFactory;
import io.clusterboot.internal.spring.membership.ClusterEventPublisher;
import io.clusterboot.spring.FakeCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ClusterEventPublisher} and {@link ClusterEventListenerFactory}.
 */
@ExtendWith(OutputCaptureExtension.class)
class ClusterEventPublisherTests {

	private static final Member JOINING = FakeCluster.member(7946, MemberStatus.JOINING);

	private static final Member UP = FakeCluster.member(7946, MemberStatus.UP);

	private final FakeCluster cluster = new FakeCluster();

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class))
		.withBean(FakeCluster.class, () -> this.cluster)
		.withBean(Listener.class);

	@Test
	void publishesEventsInOrder() {
		this.contextRunner.run((context) -> {
			joinAndGoUp();
			assertThat(context.getBean(Listener.class).events).extracting((event) -> event.getClass().getSimpleName())
				.containsExactly("MemberJoiningEvent", "MemberUpEvent", "LeaderChangedEvent");
		});
	}

	@Test
	void eventsDescribeTheChangeOfAMember() {
		this.contextRunner.run((context) -> {
			joinAndGoUp();
			List<ClusterEvent> events = context.getBean(Listener.class).events;
			assertThat(events.get(0)).isInstanceOfSatisfying(MemberJoiningEvent.class, (joined) -> {
				assertThat(joined.member()).isEqualTo(JOINING);
				assertThat(joined.previousStatus()).isNull();
				assertThat(joined.status()).isEqualTo(MemberStatus.JOINING);
				assertThat(joined.state().view()).isEqualTo(1);
			});
			assertThat(events.get(1)).isInstanceOfSatisfying(MemberUpEvent.class, (up) -> {
				assertThat(up.previousStatus()).isEqualTo(MemberStatus.JOINING);
				assertThat(up.status()).isEqualTo(MemberStatus.UP);
				assertThat(up.state().members()).containsExactly(UP);
				assertThat(up.state().view()).isEqualTo(2);
				assertThat(up.isSelf()).isTrue();
				assertThat(up.toString()).startsWith("MemberUpEvent[member=Member[id=" + UP.id())
					.contains("previousStatus=JOINING", "view=2, members=[127.0.0.1:7946 UP]");
			});
			assertThat(events.get(2)).isInstanceOfSatisfying(LeaderChangedEvent.class,
					(changed) -> assertThat(changed.leader()).isEqualTo(UP));
		});
	}

	@Test
	void updatesTheStateBeforeTheEvent() {
		this.contextRunner.run((context) -> {
			joinAndGoUp();
			assertThat(context.getBean(Listener.class).visibleViews).containsExactly(1L, 2L, 2L);
		});
	}

	@Test
	void publishesUnreachableMembers() {
		this.contextRunner.run((context) -> {
			Member other = FakeCluster.member(7947, MemberStatus.UP);
			Unreachability unreachability = new Unreachability(other.id(), List.of(UP.id()), Evidence.CRASHED);
			ClusterState state = FakeCluster.withUnreachable(FakeCluster.state(3, UP, other), List.of(unreachability),
					List.of());
			this.cluster.emit(new MemberUnreachableEvent(other, unreachability, state));
			assertThat(context.getBean(Listener.class).events).singleElement()
				.isInstanceOfSatisfying(MemberUnreachableEvent.class, (event) -> {
					assertThat(event.member()).isEqualTo(other);
					assertThat(event.unreachability()).isEqualTo(unreachability);
				});
		});
	}

	@Test
	void publishesDowningDecisions() {
		this.contextRunner.run((context) -> {
			DowningDecision decision = new DowningDecision(Instant.EPOCH, "because", List.of(UP.id()), 1);
			this.cluster.emit(new DowningDecidedEvent(decision,
					FakeCluster.state(3, UP).toBuilder().lastDecision(decision).build()));
			assertThat(context.getBean(Listener.class).events).singleElement()
				.isInstanceOfSatisfying(DowningDecidedEvent.class, (event) -> {
					assertThat(event.decision()).isEqualTo(decision);
					assertThat(event.state().lastDecision()).isEqualTo(decision);
				});
		});
	}

	@Test
	void lossOfThePrimaryGroupNamesTheMissingVoters() {
		Voter here = new Voter(FakeCluster.SELF, Voter.State.VOTES_HERE, null, null);
		Voter missing = new Voter(FakeCluster.SELF.withPort(7947), Voter.State.REFUSES, Instant.EPOCH,
				Instant.EPOCH.plusSeconds(30));
		this.contextRunner.run((context) -> {
			ClusterState lost = FakeCluster.withGroup(FakeCluster.state(3, UP),
					new Group(false, List.of(here, missing), null, Map.of()));
			this.cluster.emit(new PrimaryLostEvent(lost));
			this.cluster.emit(new PrimaryGainedEvent(FakeCluster.state(4, UP)));
			List<ClusterEvent> events = context.getBean(Listener.class).events;
			assertThat(events.get(0)).isInstanceOfSatisfying(PrimaryLostEvent.class, (event) -> {
				assertThat(event.missingVoters()).containsExactly(missing);
				assertThat(event.state().isPrimary()).isFalse();
			});
			assertThat(events.get(1)).isInstanceOf(PrimaryGainedEvent.class);
		});
	}

	@Test
	void listenerOfABaseTypeReceivesAllSubtypes() {
		this.contextRunner.run((context) -> {
			joinAndGoUp();
			assertThat(context.getBean(Listener.class).memberEvents).hasSize(2);
		});
	}

	@Test
	void failingListenerDoesNotAffectOthers(CapturedOutput output) {
		this.contextRunner.withBean(Failing.class).run((context) -> {
			joinAndGoUp();
			assertThat(context.getBean(Listener.class).events).hasSize(3);
			assertThat(output).contains("Failing.onMemberUp").contains("on purpose");
			assertThat(output).contains("failed on MemberUpEvent");
		});
	}

	@Test
	void publishesNoEventBeforeAllBeansExist() {
		this.contextRunner.withBean("early", Object.class, () -> {
			joinAndGoUp();
			return new Object();
		}).run((context) -> assertThat(context.getBean(Listener.class).events).isEmpty());
	}

	@Test
	void publishesNoEventAfterTheContextIsClosed() {
		this.contextRunner.run((context) -> {
			Listener listener = context.getBean(Listener.class);
			context.close();
			assertThat(listener.destroyed).isTrue();
			joinAndGoUp();
			assertThat(listener.events).isEmpty();
		});
	}

	private void joinAndGoUp() {
		ClusterState up = FakeCluster.state(2, UP);
		this.cluster.emit(new MemberJoiningEvent(JOINING, null, FakeCluster.state(1, JOINING)));
		this.cluster.emit(new MemberUpEvent(UP, MemberStatus.JOINING, up));
		this.cluster.emit(new LeaderChangedEvent(UP, up));
	}

	static class Listener implements DisposableBean {

		final List<ClusterEvent> events = new CopyOnWriteArrayList<>();

		final List<MemberEvent> memberEvents = new ArrayList<>();

		final List<Long> visibleViews = new ArrayList<>();

		private final Cluster cluster;

		private volatile boolean destroyed;

		Listener(Cluster cluster) {
			this.cluster = cluster;
		}

		@EventListener
		@Order(2)
		void onAny(ClusterEvent event) {
			this.events.add(event);
			this.visibleViews.add(this.cluster.state().view());
		}

		@EventListener
		void onMember(MemberEvent event) {
			this.memberEvents.add(event);
		}

		@Override
		public void destroy() {
			this.destroyed = true;
		}

	}

	static class Failing {

		@EventListener
		@Order(1)
		void onMemberUp(MemberUpEvent event) {
			throw new IllegalStateException("on purpose");
		}

		@EventListener(classes = LeaderChangedEvent.class)
		@Order(1)
		void onLeader() {
			throw new IllegalStateException("on purpose");
		}

	}

}
