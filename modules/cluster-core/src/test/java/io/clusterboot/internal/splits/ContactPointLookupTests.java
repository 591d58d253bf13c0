package io.clusterboot.internal.splits;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

import io.clusterboot.ClusterId;
import io.clusterboot.ClusterState;
import io.clusterboot.ContactPointProvider;
import io.clusterboot.Group;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.PrimaryGainedEvent;
import io.clusterboot.internal.joining.SignsOfLife;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.runtime.FakeTransport;
import io.clusterboot.settings.ClusterSettings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ContactPointLookup} with a {@link ContactPointRegistry}.
 */
class ContactPointLookupTests {

	private static final NodeId SELF = new NodeId(new NodeAddress("self", 1), 1);

	private static final ClusterState STARTING = ClusterState.outside("shop", SELF, 0, List.of());

	private final BlockingQueue<Input> inputs = new LinkedBlockingQueue<>();

	private final Registry registry = new Registry();

	private ContactPointLookup lookup;

	private LongSupplier clock = () -> 30_000L * this.registry.calls.size();

	@AfterEach
	void stop() {
		this.lookup.stop();
		this.lookup.awaitDeregistration();
	}

	@Test
	void aStartingNodeRegistersBeforeItLooksUp() throws InterruptedException {
		start(STARTING, this.registry);
		assertThat(nextInput())
			.isEqualTo(new Input.ContactPointsFound(List.of(SELF.address()), List.of(), SignsOfLife.NONE));
		assertThat(this.registry.calls).startsWith("register shop self:1", "find");
	}

	@Test
	void aFollowerLooksUpButQueriesOnlyNodesOutsideItsGroup() throws InterruptedException {
		start(STARTING.toBuilder()
			.clusterId(new ClusterId(1, 1))
			.group(new Group(true, List.of(), null, Map.of()))
			.leader(new NodeId(new NodeAddress("leader", 1), 1))
			.build(), this.registry, () -> List.of(new NodeAddress("other", 1)));
		assertThat(nextInput())
			.isEqualTo(new Input.ContactPointsFound(List.of(new NodeAddress("other", 1)), List.of(), SignsOfLife.NONE));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aFollowerAsksTheOtherSourcesAgainOnlyWhenTheMembersChange() throws InterruptedException {
		ClusterState follower = STARTING.toBuilder()
			.clusterId(new ClusterId(1, 1))
			.group(new Group(true, List.of(), null, Map.of()))
			.leader(new NodeId(new NodeAddress("leader", 1), 1))
			.build();
		this.clock = () -> 2500L * this.registry.calls.size();
		AtomicInteger asked = new AtomicInteger();
		start(follower, this.registry, () -> List.of(new NodeAddress("other", asked.incrementAndGet())));
		assertThat(nextInput()).asString().contains("other:1");
		assertThat(nextInput()).isEqualTo(new Input.ContactPointsFound(List.of(), List.of(), SignsOfLife.NONE));
		this.lookup.onEvent(new PrimaryGainedEvent(follower));
		assertThat(List.of(nextInput(), nextInput())).asString().contains("other:2");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aLeaderAsksTheOtherSourcesAfterEachAttemptThatTakesLong() throws InterruptedException {
		this.registry.away = true;
		ClusterState leader = STARTING.toBuilder().clusterId(new ClusterId(1, 1)).leader(SELF).build();
		ContactPointProvider attempts = () -> List.of(new NodeAddress("attempt", this.registry.calls.size()));
		start(leader, this.registry, attempts);
		assertThat(nextInput()).isEqualTo(new Input.ContactPointsFound(List.of(new NodeAddress("attempt", 1)),
				List.of("registry: away"), SignsOfLife.NONE));
		assertThat(nextInput()).isEqualTo(new Input.ContactPointsFound(List.of(new NodeAddress("attempt", 2)),
				List.of("registry: away"), SignsOfLife.NONE));
	}

	@Test
	void aNodeThatCannotRegisterFindsNothingAndStatesWhy() throws InterruptedException {
		this.registry.away = true;
		start(STARTING, this.registry);
		assertThat(nextInput())
			.isEqualTo(new Input.ContactPointsFound(List.of(), List.of("registry: away"), SignsOfLife.NONE));
	}

	@Test
	void aStartingNodeDoesNotTrustARegistryThatHasJustReturned() throws InterruptedException {
		this.registry.recovering = true;
		start(STARTING, this.registry);
		assertThat(nextInput()).isEqualTo(new Input.ContactPointsFound(List.of(),
				List.of("registry: available again, waiting for running members to register"), SignsOfLife.NONE));
	}

	@Test
	void deregistersOnceAlthoughAnotherSourceBlocks() throws InterruptedException {
		CountDownLatch blocked = new CountDownLatch(1);
		start(STARTING, this.registry, () -> {
			blocked.countDown();
			new CountDownLatch(1).await();
			return List.of();
		});
		assertThat(blocked.await(1, TimeUnit.MINUTES)).isTrue();
		stop();
		stop();
		assertThat(this.registry.calls).containsExactly("register shop self:1", "find", "deregister");
	}

	private void start(ClusterState state, ContactPointProvider... providers) {
		ClusterSettings settings = ClusterSettings.builder()
			.address(SELF.address())
			.seedNodes(List.of(SELF.address()))
			.contactPoints(List.of(providers))
			.build();
		LongSupplier clock = this.clock;
		SplitWatch split = new SplitWatch(List.of(), () -> state, clock);
		DatabaseGate gate = new DatabaseGate(settings, this.registry, () -> state, clock, new FakeTransport()::perform,
				this.inputs::add, split);
		this.lookup = new ContactPointLookup(settings, this.registry, null, () -> state,
				new HashMap<String, String>()::putAll, this.inputs::add, gate, split, clock);
		this.lookup.start("shop", SELF.address());
	}

	private Input nextInput() throws InterruptedException {
		return this.inputs.poll(1, TimeUnit.MINUTES);
	}

	private static final class Registry implements ContactPointRegistry {

		private final List<String> calls = new CopyOnWriteArrayList<>();

		private boolean away;

		private boolean recovering;

		@Override
		public void register(String cluster, NodeAddress self) {
			this.calls.add("register " + cluster + " " + self);
			if (this.away) {
				throw new IllegalStateException("away");
			}
		}

		@Override
		public List<NodeAddress> findContactPoints() {
			this.calls.add("find");
			return List.of(SELF.address());
		}

		@Override
		public boolean isRecovering() {
			return this.recovering;
		}

		@Override
		public void deregister() {
			this.calls.add("deregister");
		}

		@Override
		public String id() {
			return "own";
		}

		@Override
		public List<Entry> entries() {
			return List.of();
		}

		@Override
		public boolean contains(String cluster, String id) {
			return false;
		}

		@Override
		public String toString() {
			return "registry";
		}

	}

}
