package io.clusterboot.spring.test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterEvent;
import io.clusterboot.LeaderChangedEvent;
import io.clusterboot.Member;
import io.clusterboot.MemberRemovedEvent;
import io.clusterboot.MemberUnreachableEvent;
import io.clusterboot.MemberUpEvent;
import io.clusterboot.MembershipEndedEvent;
import io.clusterboot.MetadataChangedEvent;
import io.clusterboot.NoSuchMemberException;
import io.clusterboot.NodeAddress;
import io.clusterboot.NotPrimaryException;
import io.clusterboot.PrimaryGainedEvent;
import io.clusterboot.PrimaryLostEvent;
import io.clusterboot.RoleLeaderChangedEvent;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link FakeCluster}.
 */
class FakeClusterTests {

	private final FakeCluster cluster = new FakeCluster("web");

	private final List<ClusterEvent> events = new ArrayList<>();

	@BeforeEach
	void subscribe() {
		this.cluster.subscribe(this.events::add);
		assertEvents(MemberUpEvent.class, PrimaryGainedEvent.class, LeaderChangedEvent.class,
				RoleLeaderChangedEvent.class);
	}

	@Test
	void thisNodeIsTheOnlyMemberAndTheLeaderAtFirst() {
		assertThat(this.cluster.state().members()).hasSize(1);
		assertThat(this.cluster.isLeader()).isTrue();
		assertThat(this.cluster.isLeader("web")).isTrue();
	}

	@Test
	void subscribersReceiveTheEventsOfEachChange() {
		Member worker = this.cluster.addMember("worker");
		assertEvents(MemberUpEvent.class, RoleLeaderChangedEvent.class);
		this.cluster.updateMember(worker, (member) -> member.reachable(false));
		assertEvents(MemberUnreachableEvent.class, RoleLeaderChangedEvent.class);
		this.cluster.removeMember(worker);
		assertEvents(MemberRemovedEvent.class);
	}

	@Test
	void anotherMemberSucceedsTheLeader() {
		Member other = this.cluster.addMember();
		this.cluster.setLeader(other);
		assertThat(this.cluster.isLeader()).isFalse();
		this.cluster.removeMember(other);
		assertThat(this.cluster.isLeader()).isTrue();
	}

	@Test
	void thereIsNoLeaderOutsideThePrimaryGroup() {
		this.cluster.setPrimary(false);
		assertEvents(PrimaryLostEvent.class, LeaderChangedEvent.class, RoleLeaderChangedEvent.class);
		assertThat(this.cluster.isLeader("web")).isFalse();
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> this.cluster.down(this.cluster.self().address()).join())
			.withCauseInstanceOf(NotPrimaryException.class);
		this.cluster.takeOver();
		assertThat(this.cluster.isLeader()).isTrue();
	}

	@Test
	void commandsChangeTheState() {
		this.cluster.putMetadata(Map.of("zone", "a"));
		assertThat(this.cluster.state().selfMember().orElseThrow().metadata()).containsEntry("zone", "a");
		assertEvents(MetadataChangedEvent.class);
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> this.cluster.leave(new NodeAddress("10.0.0.9", 1)).join())
			.withCauseInstanceOf(NoSuchMemberException.class);
		this.cluster.leave();
		assertThat(this.events).hasAtLeastOneElementOfType(MembershipEndedEvent.class);
		assertThat(this.cluster.state().members()).isEmpty();
	}

	@Test
	void asABeanItReplacesTheRealClusterAndListenersReceiveItsEvents() {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class))
			.withBean(FakeCluster.class, () -> this.cluster)
			.withBean(Listener.class)
			.run((context) -> {
				assertThat(context).hasSingleBean(Cluster.class);
				Member worker = this.cluster.addMember("worker");
				assertThat(context.getBean(Listener.class).members).contains(worker);
			});
	}

	private void assertEvents(Class<?>... types) {
		assertThat(this.events).hasExactlyElementsOfTypes(types);
		this.events.clear();
	}

	static class Listener {

		private final List<Member> members = new ArrayList<>();

		@EventListener
		void onUp(MemberUpEvent event) {
			this.members.add(event.member());
		}

	}

}
