package io.clusterboot.internal.node;

import java.util.Random;

import io.clusterboot.ClusterId;
import io.clusterboot.NodeId;
import io.clusterboot.internal.joining.GroupSummary;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.state.Some;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNullPointerException;

/**
 * Tests for {@link JoiningPhase.JoinAttempt}. Node 1 joins; nodes 2 and 3 are members of
 * one cluster.
 */
class JoinAttemptTests {

	private static final ClusterId CLUSTER = new ClusterId(7, 9);

	private static final NodeId FIRST = Some.node(1);

	private final JoiningPhase.JoinAttempt attempt = new JoiningPhase.JoinAttempt(FIRST, new Random(1));

	JoinAttemptTests() {
		met(2, CLUSTER);
		met(3, CLUSTER);
	}

	@Test
	void oneIncarnationRepeatsItsRequestFor30Seconds() {
		JoiningPhase.JoinAttempt.Host host = ask(2, 1000);
		assertThat(host).isEqualTo(new JoiningPhase.JoinAttempt.Host(CLUSTER, Some.node(2)));
		assertThat(ask(2, 30_999)).isEqualTo(host);
		assertThat(this.attempt.self()).isEqualTo(FIRST);
		ask(2, 31_000);
		assertThat(this.attempt.self().address()).isEqualTo(FIRST.address());
		assertThat(this.attempt.self().incarnation()).isGreaterThan(FIRST.incarnation());
	}

	@Test
	void aRequestToAnotherMemberOrClusterUsesANewIncarnation() {
		ask(2, 0);
		ask(3, 0);
		NodeId second = this.attempt.self();
		assertThat(second.incarnation()).isGreaterThan(FIRST.incarnation());
		met(3, new ClusterId(1, 1));
		ask(3, 0);
		assertThat(this.attempt.self().incarnation()).isGreaterThan(second.incarnation());
	}

	@Test
	void formingAClusterNeedsANewIncarnationOnlyAfterAJoinRequest() {
		this.attempt.renew();
		assertThat(this.attempt.self()).isEqualTo(FIRST);
		ask(2, 0);
		this.attempt.renew();
		assertThat(this.attempt.self().incarnation()).isGreaterThan(FIRST.incarnation());
	}

	@Test
	void anIncarnationAboveTheFloorHasItsOwn30Seconds() {
		ask(2, 0);
		this.attempt.raiseAbove(1_000_000, 20_000);
		NodeId higher = this.attempt.self();
		assertThat(higher.incarnation()).isGreaterThan(1_000_000);
		ask(2, 49_999);
		assertThat(this.attempt.self()).isEqualTo(higher);
		ask(2, 50_000);
		assertThat(this.attempt.self()).isNotEqualTo(higher);
	}

	@Test
	void incarnationsDoNotOverflow() {
		this.attempt.raiseAbove(Long.MAX_VALUE - 1, 0);
		assertThat(this.attempt.self().incarnation()).isPositive();
	}

	@Test
	void rejectsAContactThatHasNotAnswered() {
		assertThatNullPointerException().isThrownBy(() -> ask(4, 0)).withMessageContaining("earlier answer");
	}

	private void met(int contact, ClusterId cluster) {
		this.attempt.onContactAnswer(Some.address(contact), new Response.Clustered(
				new GroupSummary(cluster, true, true, 2, Some.node(contact)), Some.node(contact), false));
	}

	private JoiningPhase.JoinAttempt.Host ask(int contact, long now) {
		return this.attempt.ask(Some.address(contact), now);
	}

}
