package io.clusterboot.internal.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.joining.Greeting;
import io.clusterboot.internal.joining.IncarnationNumber;
import io.clusterboot.internal.joining.Rejection;
import io.clusterboot.internal.joining.Request;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.Some;
import io.clusterboot.settings.ClusterSettings;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link JoinRequestHandler} of node 1, a member of three.
 */
class JoinRequestHandlerTests {

	private static final ClusterSettings SETTINGS = ClusterSettings.builder().name("shop").build();

	private final List<Output> outputs = new ArrayList<>();

	private final Membership membership = SomeMembership.of(SETTINGS, this.outputs::add);

	private final JoinRequestHandler requests = SomeMembership.joinRequestHandler(this.membership);

	private long now;

	JoinRequestHandlerTests() {
		this.membership.update(Some.up(3).live());
		this.membership.update(Some.group(1, 1, 2, 3));
	}

	@Test
	void aQueryIsAnsweredWithTheGroupAndWhetherTheNodeIsAMember() {
		assertThat(ask(4)).isEqualTo(new Response.Clustered(this.membership.summary(), Some.node(1), false));
		assertThat(ask(2)).isEqualTo(new Response.Clustered(this.membership.summary(), Some.node(1), true));
	}

	@Test
	void aNodeMayJoinAGroupThatIsNotPrimary() {
		assertThat(join(Some.node(4))).isInstanceOf(Response.Welcome.class);
		this.membership.update(this.membership.tables().members().group().withoutLeader());
		assertThat(this.membership.summary().primary()).isFalse();
		assertThat(join(Some.node(5))).isInstanceOf(Response.Welcome.class);
	}

	@Test
	void aLeavingMemberRejectsJoinsAndQueries() {
		this.membership.updateStatus(Some.node(1), MemberStatus.LEAVING);
		assertThat(join(Some.node(4))).isInstanceOfSatisfying(Response.Rejected.class,
				(rejected) -> assertThat(rejected.reason()).isEqualTo(Rejection.SHUTTING_DOWN));
		assertThat(ask(4)).isInstanceOf(Response.Rejected.class);
	}

	@Test
	void aRejectedFutureIncarnationDoesNotPreventALaterJoin() {
		assertThat(join(Some.node(4, IncarnationNumber.at(100_000_000)))).isInstanceOfSatisfying(
				Response.Rejected.class,
				(rejected) -> assertThat(rejected.reason()).isEqualTo(Rejection.FUTURE_INCARNATION));
		assertThat(join(Some.node(4))).isInstanceOf(Response.Welcome.class);
	}

	private Response ask(int node) {
		return answer(new Request.Query(Greeting.of("shop", Some.node(node)), null));
	}

	private Response join(NodeId node) {
		return answer(new Request.Join(Greeting.of("shop", node), SomeMembership.CLUSTER, Some.node(1), new TreeSet<>(),
				"", Map.of(), SETTINGS.groupSettings()));
	}

	private Response answer(Request request) {
		this.outputs.clear();
		this.now += 1000;
		this.requests.onRequest(1, request, this.now);
		this.requests.tick(this.now);
		return this.outputs.stream()
			.filter(Output.Reply.class::isInstance)
			.map((output) -> ((Output.Reply) output).response())
			.findFirst()
			.orElseThrow();
	}

}
