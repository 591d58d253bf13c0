package io.clusterboot.internal.splits;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import io.clusterboot.ClusterId;
import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.joining.Greeting;
import io.clusterboot.internal.joining.GroupSummary;
import io.clusterboot.internal.joining.Rejection;
import io.clusterboot.internal.joining.Request;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.splits.ContactPointRegistry.Entry;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DatabaseGate} and {@link DatabaseProof}, with two gates that call each
 * other.
 */
class DatabaseGateTests {

	private final Set<String> rows = ConcurrentHashMap.newKeySet();

	private final Node production = new Node("production", this.rows);

	@Test
	void nodesWithOneDatabaseMeetAndThenInviteEachOther() throws InterruptedException {
		Node second = new Node("second", this.rows);
		assertPasses(second.call(this.production));
		assertPasses(second.call(this.production));
		assertThat(this.production.queries).extracting((query) -> query.summary() != null).containsExactly(false, true);
		assertThat(second.gate.problems()).isEmpty();
	}

	@Test
	void aNodeOnACopyIsRefusedAndBothSayWhy() throws InterruptedException {
		Node staging = new Node("staging", copy());
		assertThat(staging.call(this.production)).isInstanceOf(Input.CallFailed.class);
		assertThat(this.production.queries).isEmpty();
		assertThat(this.production.gate.problems().toString()).contains("uses another database: staging:1");
		assertThat(staging.gate.problems().toString()).contains("uses another database: production:1");
	}

	@Test
	void theOriginalNeverInvitesACopyThatHasItsRow() throws InterruptedException {
		Node staging = new Node("staging", copy());
		assertThat(List.of(this.production.call(staging), this.production.call(staging)))
			.hasOnlyElementsOfType(Input.CallFailed.class);
		assertThat(staging.queries).hasSize(2).allMatch((query) -> query.summary() == null);
	}

	@Test
	void aSeedNodeWithAnotherDatabaseIsALastingRejection() throws InterruptedException {
		assertRejected(new Node("staging", copy()).call(new Node("seed", this.rows)), Rejection.OTHER_DATABASE);
	}

	@Test
	void aProofOutlastsAnOutageOnOneSideAndAFailoverThatLosesTheRows() throws InterruptedException {
		Node second = new Node("second", this.rows);
		assertPasses(second.call(this.production));
		this.rows.clear();
		assertPasses(this.production.call(second));
		second.gate.onRegistration(false);
		assertPasses(second.call(this.production));
	}

	@Test
	void strangersMeetOnlyIfBothHaveAnOutageAndAreCheckedAfterIt() throws InterruptedException {
		Node staging = new Node("staging", copy());
		staging.gate.onRegistration(false);
		assertRejected(staging.call(this.production), Rejection.NOT_A_MEMBER_YET);
		this.production.gate.onRegistration(false);
		assertPasses(staging.call(this.production));
		this.production.state = this.production.state.toBuilder().members(List.of(staging.member())).build();
		this.production.gate.onEntries(List.of(), List.of(staging.member()));
		assertThat(this.production.gate.problems().toString()).contains("staging:1. It is a member");
	}

	@Test
	void anOutageOfBothDoesNotLetInANodeThatWasRefused() throws InterruptedException {
		Node staging = new Node("staging", copy());
		staging.call(this.production);
		staging.gate.onRegistration(false);
		this.production.gate.onRegistration(false);
		assertRejected(staging.call(this.production), Rejection.NOT_A_MEMBER_YET);
	}

	@Test
	void aNodeWithoutADatabaseJoinsButLeavesTheProofToMembersWithOne() throws InterruptedException {
		Node lighthouse = new Node("seed", null);
		assertPasses(lighthouse.call(this.production));
		assertPasses(this.production.call(lighthouse));
		lighthouse.state = lighthouse.state.toBuilder().members(List.of(this.production.member())).build();
		assertPasses(this.production.call(lighthouse));
		assertRejected(new Node("staging", copy()).call(lighthouse), Rejection.NOT_A_MEMBER_YET);
	}

	private Set<String> copy() {
		Set<String> copy = ConcurrentHashMap.newKeySet();
		copy.addAll(this.rows);
		return copy;
	}

	private static void assertPasses(Input result) {
		assertThat(((Input.CallAnswered) result).response()).isInstanceOf(Response.Starting.class);
	}

	private static void assertRejected(Input result, Rejection reason) {
		assertThat(((Input.CallAnswered) result).response()).isInstanceOfSatisfying(Response.Rejected.class,
				(rejected) -> assertThat(rejected.reason()).isEqualTo(reason));
	}

	private static final class Node {

		private final BlockingQueue<Input> results = new LinkedBlockingQueue<>();

		private final List<Request.Query> queries = new CopyOnWriteArrayList<>();

		private final NodeId id;

		private final DatabaseGate gate;

		private volatile ClusterState state;

		private volatile Node peer;

		Node(String name, Set<String> rows) {
			this.id = new NodeId(new NodeAddress(name, 1), 1);
			this.state = ClusterState.outside("shop", this.id, 0, List.of());
			ClusterSettings settings = ClusterSettings.builder()
				.name("shop")
				.address(this.id.address())
				.seedNodes(List.of(new NodeAddress("seed", 1)))
				.build();
			this.gate = new DatabaseGate(settings, (rows != null) ? new Table(name, rows) : null, () -> this.state,
					() -> 0, this::send, this::handle, new SplitWatch(List.of(), () -> this.state, () -> 0));
			if (rows != null) {
				rows.add(name);
				this.gate.onRegistration(true);
			}
		}

		Member member() {
			return Member.builder(this.id).metadata(Map.of(DatabaseGate.FLAG, this.id.address().host())).build();
		}

		Input call(Node other) throws InterruptedException {
			this.peer = other;
			other.peer = this;
			GroupSummary group = new GroupSummary(new ClusterId(1, 1), true, true, 1, this.id);
			this.gate.perform(new Output.Call(1, other.id.address(),
					new Request.Query(Greeting.of("shop", this.id), group), 1000));
			return this.results.poll(Patience.SECONDS, TimeUnit.SECONDS);
		}

		private void send(Output.Network output) {
			if (output instanceof Output.Call call) {
				this.peer.gate.receive(new Input.CallReceived(call.call(), call.request(), call.mark()));
			}
			else if (output instanceof Output.Reply reply) {
				this.peer.gate.receive(new Input.CallAnswered(reply.call(), reply.response(), reply.mark()));
			}
		}

		private void handle(Input input) {
			if (input instanceof Input.CallReceived call) {
				this.queries.add((Request.Query) call.request());
				this.gate.perform(new Output.Reply(call.call(), new Response.Starting(this.id, 0)));
			}
			else {
				this.results.add(input);
			}
		}

	}

	private record Table(String id, Set<String> rows) implements ContactPointRegistry {

		@Override
		public boolean contains(String cluster, String id) {
			return this.rows.contains(id);
		}

		@Override
		public void register(String cluster, NodeAddress self) {
			throw new UnsupportedOperationException();
		}

		@Override
		public void deregister() {
			throw new UnsupportedOperationException();
		}

		@Override
		public boolean isRecovering() {
			throw new UnsupportedOperationException();
		}

		@Override
		public List<Entry> entries() {
			throw new UnsupportedOperationException();
		}

		@Override
		public List<NodeAddress> findContactPoints() {
			throw new UnsupportedOperationException();
		}

	}

}
