package io.clusterboot.internal.runtime;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;

import ch.qos.logback.classic.spi.ILoggingEvent;
import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterId;
import io.clusterboot.DowningDecidedEvent;
import io.clusterboot.DowningDecision;
import io.clusterboot.ForeignClusterDetectedEvent;
import io.clusterboot.InvalidSettingException;
import io.clusterboot.LeaderChangedEvent;
import io.clusterboot.LeaseStore;
import io.clusterboot.LoggedLines;
import io.clusterboot.MemberRemovedEvent;
import io.clusterboot.MemberUpEvent;
import io.clusterboot.MembershipEndedEvent;
import io.clusterboot.NoSuchMemberException;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.QuorumMode;
import io.clusterboot.internal.health.Problem;
import io.clusterboot.internal.health.WatchdogSettings;
import io.clusterboot.internal.protocol.Disconnect;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.protocol.LeaseResult;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.settings.OnRemoved;
import io.clusterboot.settings.QuorumSettings;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ClusterRuntime} with an engine that is scripted by each test.
 */
class ClusterRuntimeTests {

	private static final Duration TIMEOUT = Patience.LIMIT;

	@RegisterExtension
	final LoggedLines lines = new LoggedLines(ClusterRuntimeTests.class);

	private final FakeTransport transport = new FakeTransport();

	private final BlockingQueue<FakeEngine> engines = new LinkedBlockingQueue<>();

	private final BlockingQueue<ClusterEvent> events = new LinkedBlockingQueue<>();

	private final BlockingQueue<Output.Terminated> ends = new LinkedBlockingQueue<>();

	private BiConsumer<FakeEngine, Input> behaviour = (engine, input) -> {
		if (input instanceof Input.Start) {
			engine.show(1);
		}
	};

	private OnRemoved onRemoved = OnRemoved.REJOIN;

	private List<NodeAddress> seeds = List.of(new NodeAddress("seed", 7946));

	private final LeaseStore leases = new InMemoryLeaseStore();

	private ClusterRuntime runtime = create();

	@AfterEach
	void close() {
		this.runtime.close();
	}

	@Test
	void theStateIsEmptyBeforeTheNodeIsBound() {
		assertThat(this.runtime.state().members()).isEmpty();
		assertThat(this.runtime.state().view()).isZero();
		assertThat(this.runtime.leave()).isCompleted();
		assertThat(this.runtime.down(new NodeAddress("x", 1))).isCompletedExceptionally();
	}

	@Test
	void bindReturnsThePortAndDoesNotJoinACluster() throws Exception {
		assertThat(this.runtime.bind()).isEqualTo(new NodeAddress("127.0.0.1", FakeTransport.PORT));
		FakeEngine engine = nextEngine();
		assertThat(engine.settings.address().port()).isEqualTo(FakeTransport.PORT);
		assertThat(engine.previous.contacts()).isEmpty();
		assertThat(this.runtime.state().self()).isEqualTo(engine.self());
		assertThat(engine.handled).isEmpty();
	}

	@Test
	void bindLogsTheClusterTheAddressAndTheSeedNodes() {
		this.runtime.bind();
		assertThat(this.lines.list).extracting(ILoggingEvent::getFormattedMessage)
			.containsExactly("Cluster 'cluster': this node is 127.0.0.1:" + FakeTransport.PORT
					+ ", the seed nodes are [seed:7946]");
	}

	@Test
	void joiningTwiceStartsTheNodeOnce() throws Exception {
		this.runtime.join();
		this.runtime.join();
		FakeEngine engine = nextEngine();
		engine.next(Input.Start.class);
		awaitMembers(1);
		assertThat(engine.handled).noneMatch((input) -> input instanceof Input.Start);
	}

	@Test
	void framesAreHandledInOrderAndConfirmedToTheTransport() throws Exception {
		this.runtime.bind();
		FakeEngine engine = nextEngine();
		for (int i = 1; i <= 200; i++) {
			this.transport.receive(new Input.FrameReceived(-i, new Frame.GossipAck(i)));
		}
		for (int i = 1; i <= 200; i++) {
			assertThat(engine.next(Input.FrameReceived.class).link()).isEqualTo(-i);
		}
		this.runtime.close();
		assertThat(this.transport.handled).hasSize(200).startsWith(-1L, -2L).endsWith(-200L);
	}

	@Test
	void outputsOfTheEngineArePerformedByTheTransport() throws Exception {
		this.behaviour = (engine, input) -> {
			if (input instanceof Input.Start) {
				engine.output(new Output.Dial(1, new NodeAddress("other", 1)));
			}
		};
		this.runtime.join();
		nextEngine().next(Input.Start.class);
		this.runtime.close();
		assertThat(this.transport.performed).containsExactly(new Output.Dial(1, new NodeAddress("other", 1)));
		assertThat(this.transport.closed).isTrue();
	}

	@Test
	void aStateIsVisibleBeforeItsEvents() throws Exception {
		AtomicReference<Boolean> visible = new AtomicReference<>(true);
		this.runtime
			.subscribe((event) -> visible.compareAndSet(true, this.runtime.state().view() >= event.state().view()));
		this.runtime.subscribe(this.events::add);
		this.runtime.join();
		event(MemberUpEvent.class);
		assertThat(visible.get()).isTrue();
	}

	@Test
	void aLateSubscriberReceivesTheCurrentStateAndThenEachChangeOnce() throws Exception {
		this.behaviour = (engine, input) -> {
			if (input instanceof Input.Start) {
				engine.show(2);
			}
			if (input instanceof Input.CallReceived) {
				engine.show(3);
			}
		};
		this.runtime.join();
		awaitMembers(2);
		this.runtime.subscribe(this.events::add);
		event(MemberUpEvent.class);
		event(MemberUpEvent.class);
		event(LeaderChangedEvent.class);
		this.transport.receive(new Input.CallReceived(1, FakeEngine.QUERY, null));
		assertThat(event(MemberUpEvent.class).member().address().port()).isEqualTo(7002);
		this.runtime.close();
		event(MembershipEndedEvent.class);
		assertThat(this.events).as("three removals, no primary group, no leader").hasSize(5);
	}

	@Test
	void aListenerThatLeavesItsThreadInterruptedDoesNotEndIt() throws Exception {
		this.runtime.subscribe((event) -> Thread.currentThread().interrupt());
		this.runtime.subscribe(this.events::add);
		this.runtime.join();
		event(LeaderChangedEvent.class);
		this.runtime.close();
		event(MembershipEndedEvent.class);
	}

	@Test
	void aFailingListenerDoesNotAffectOthers() throws Exception {
		this.runtime.subscribe((event) -> {
			throw new IllegalStateException("expected in this test");
		});
		this.runtime.subscribe(this.events::add);
		this.runtime.join();
		event(MemberUpEvent.class);
		event(LeaderChangedEvent.class);
	}

	@Test
	void aSlowListenerDelaysNeitherTheNodeNorItsState() throws Exception {
		CountDownLatch release = new CountDownLatch(1);
		this.runtime.subscribe((event) -> awaitQuietly(release));
		this.runtime.join();
		FakeEngine engine = nextEngine();
		awaitMembers(1);
		for (int i = 1; i <= 1000; i++) {
			this.transport.receive(new Input.FrameReceived(-i, new Frame.GossipAck(i)));
		}
		for (int i = 1; i <= 1000; i++) {
			engine.next(Input.FrameReceived.class);
		}
		release.countDown();
	}

	@Test
	void aCommandCompletesAfterItsStateIsVisible() throws Exception {
		this.behaviour = (engine, input) -> {
			if (input instanceof Input.DownMember down) {
				engine.show(5);
				engine.output(new Output.Done(down.command(), null));
			}
		};
		this.runtime.join();
		CompletableFuture<Integer> seen = this.runtime.down(new NodeAddress("other", 1))
			.thenApply((done) -> this.runtime.state().members().size());
		assertThat(seen.get(Patience.SECONDS, TimeUnit.SECONDS)).isEqualTo(5);
	}

	@Test
	void aFailedCommandCarriesTheCause() {
		NodeAddress unknown = new NodeAddress("unknown", 1);
		this.behaviour = (engine, input) -> {
			if (input instanceof Input.LeaveMember leave) {
				engine.output(new Output.Done(leave.command(), new NoSuchMemberException(unknown)));
			}
		};
		this.runtime.join();
		assertThat(this.runtime.leave(unknown)).failsWithin(TIMEOUT)
			.withThrowableThat()
			.withCauseInstanceOf(NoSuchMemberException.class);
	}

	@Test
	void callbacksNeverRunOnTheThreadOfTheEngine() throws Exception {
		this.behaviour = (engine, input) -> {
			if (input instanceof Input.PutMetadata put) {
				engine.output(new Output.Done(put.command(), null));
			}
		};
		this.runtime.join();
		CountDownLatch registered = new CountDownLatch(1);
		this.runtime.subscribe((event) -> awaitQuietly(registered));
		CompletableFuture<String> thread = this.runtime.putMetadata(Map.of("a", "b"))
			.thenApply((done) -> Thread.currentThread().getName());
		registered.countDown();
		// the caller's thread, if the command had completed before thenApply was called
		assertThat(thread.get(Patience.SECONDS, TimeUnit.SECONDS)).isIn("cluster-command",
				Thread.currentThread().getName());
	}

	@Test
	void leavingEndsTheIncarnationAndStartsNoOther() throws Exception {
		this.behaviour = (engine, input) -> {
			if (input instanceof Input.Start) {
				engine.show(2);
			}
			if (input instanceof Input.Leave) {
				engine.terminate(Output.Cause.REMOVED);
			}
		};
		this.runtime.onTerminated(this.ends::add);
		this.runtime.subscribe(this.events::add);
		this.runtime.join();
		nextEngine();
		awaitMembers(2);
		this.runtime.leave().get(Patience.SECONDS, TimeUnit.SECONDS);
		assertThat(this.runtime.state().clusterId()).isNull();
		assertThat(end().cause()).isEqualTo(Output.Cause.REMOVED);
		event(MembershipEndedEvent.class);
		event(MemberRemovedEvent.class);
		assertThat(this.engines).isEmpty();
		this.runtime.leave().get(Patience.SECONDS, TimeUnit.SECONDS);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aRemovedNodeRejoinsWithANewIncarnation() throws Exception {
		this.behaviour = (engine, input) -> {
			if (input instanceof Input.Start && engine.previous.contacts().isEmpty()) {
				engine.show(3);
			}
			if (input instanceof Input.CallReceived) {
				engine.terminate(Output.Cause.REMOVED);
			}
		};
		this.runtime.onTerminated(this.ends::add);
		this.runtime.join();
		FakeEngine first = nextEngine();
		awaitMembers(3);
		long start = System.nanoTime();
		this.transport.receive(new Input.CallReceived(1, FakeEngine.QUERY, null));
		FakeEngine second = nextEngine();
		assertThat(second.previous).isEqualTo(FakeEngine.PREVIOUS);
		assertThat(second.self().incarnation()).isGreaterThan(first.self().incarnation());
		assertThat(second.firstNumber).isGreaterThan(first.firstNumber + 1_000_000_000);
		second.next(Input.Start.class);
		assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(500));
		assertThat(this.runtime.state().self()).isEqualTo(second.self());
		assertThat(this.ends).isEmpty();
	}

	@Test
	void aNodeOfADissolvedClusterJoinsTheOtherOne() throws Exception {
		this.behaviour = (engine, input) -> {
			if (input instanceof Input.Start && engine.previous.contacts().isEmpty()) {
				engine.terminate(Output.Cause.DISSOLVED);
			}
		};
		this.runtime.join();
		nextEngine();
		assertThat(nextEngine().previous).isEqualTo(FakeEngine.PREVIOUS);
	}

	@Test
	void aRemovedNodeDoesNotRejoinIfConfiguredToShutDown() throws Exception {
		this.onRemoved = OnRemoved.SHUTDOWN_APPLICATION;
		this.runtime = create();
		this.behaviour = (engine, input) -> {
			if (input instanceof Input.Start) {
				engine.terminate(Output.Cause.REMOVED);
			}
		};
		this.runtime.onTerminated(this.ends::add);
		this.runtime.join();
		assertThat(end().cause()).isEqualTo(Output.Cause.REMOVED);
		assertThat(this.runtime.state().blockedBy()).containsExactly("because of REMOVED");
		nextEngine();
		assertThat(this.engines).isEmpty();
	}

	@Test
	void aRemovedNodeThatDoesNotRejoinReportsTheCauseUntilItIsClosed() throws Exception {
		this.onRemoved = OnRemoved.STOP_CLUSTER;
		this.runtime = create();
		this.behaviour = (engine, input) -> {
			if (input instanceof Input.Start) {
				engine.terminate(Output.Cause.REMOVED);
			}
		};
		this.runtime.onTerminated(this.ends::add);
		this.runtime.join();
		end();
		// other nodes may still send messages to it
		this.transport.receive(new Input.NetworkDelayed(1));
		nextEngine().next(Input.NetworkDelayed.class);
		this.runtime.close();
		assertThat(this.runtime.state().clusterId()).isNull();
		assertThat(this.runtime.state().blockedBy()).containsExactly("because of REMOVED");
	}

	@Test
	void aJoinTimeoutIsReported() throws Exception {
		this.behaviour = (engine, input) -> {
			if (input instanceof Input.Start) {
				engine.terminate(Output.Cause.JOIN_TIMEOUT);
			}
		};
		this.runtime.onTerminated(this.ends::add);
		this.runtime.join();
		assertThat(end().cause()).isEqualTo(Output.Cause.JOIN_TIMEOUT);
	}

	@Test
	void aForeignClusterIsPublishedAsAnEvent() throws Exception {
		ClusterId foreign = new ClusterId(5, 6);
		NodeAddress contact = new NodeAddress("far", 1);
		this.behaviour = (engine, input) -> engine.output(new Output.ForeignCluster(contact, foreign));
		this.runtime.subscribe(this.events::add);
		this.runtime.join();
		ForeignClusterDetectedEvent event = event(ForeignClusterDetectedEvent.class);
		assertThat(event.contact()).isEqualTo(contact);
		assertThat(event.foreignId()).isEqualTo(foreign);
	}

	@Test
	void anInternalErrorTerminatesTheNodeAndFailsItsCommands() throws Exception {
		this.behaviour = (engine, input) -> {
			if (input instanceof Input.Start) {
				engine.show(1);
			}
			if (input instanceof Input.LeaveMember) {
				throw new IllegalStateException("expected in this test");
			}
		};
		this.runtime.onTerminated(this.ends::add);
		this.runtime.subscribe(this.events::add);
		this.runtime.join();
		awaitMembers(1);
		CompletableFuture<Void> lost = this.runtime.leave(new NodeAddress("other", 1));
		assertThat(lost).failsWithin(TIMEOUT);
		Output.Terminated end = end();
		assertThat(end.cause()).isEqualTo(Output.Cause.FAILED);
		assertThat(end.message()).contains("internal error");
		BlockingQueue<Problem> problems = new LinkedBlockingQueue<>();
		this.runtime.services().watchdog().configure(WatchdogSettings.DEFAULT, problems::addAll);
		assertThat(problems.take().type()).isEqualTo(Problem.Type.DEAD_THREAD);
		event(MembershipEndedEvent.class);
		assertThat(this.transport.closed).isTrue();
		assertThat(this.runtime.state().blockedBy()).hasSize(1);
		assertThat(this.runtime.leave()).succeedsWithin(TIMEOUT);
		assertThat(this.runtime.down(new NodeAddress("other", 1))).failsWithin(TIMEOUT);
	}

	@Test
	void closingPublishesTheEndOfTheMembershipAndStopsTheThreads() throws Exception {
		this.runtime.join();
		awaitMembers(1);
		this.runtime.subscribe(this.events::add);
		event(LeaderChangedEvent.class);
		this.runtime.close();
		event(MembershipEndedEvent.class);
		event(MemberRemovedEvent.class);
		assertThat(event(LeaderChangedEvent.class).leader()).isNull();
		assertThat(Thread.getAllStackTraces().keySet()).extracting(Thread::getName)
			.doesNotContain("cluster-" + FakeTransport.PORT, "cluster-events-" + FakeTransport.PORT,
					"cluster-listeners-" + FakeTransport.PORT);
		this.runtime.close();
		assertThatExceptionOfType(IllegalStateException.class).isThrownBy(() -> this.runtime.join());
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aDowningDecisionIsPublishedAfterItsStateAndKeptForTheNextIncarnation() throws Exception {
		NodeId gone = new NodeId(new NodeAddress("other", 7001), 1);
		this.behaviour = (engine, input) -> {
			if (input instanceof Input.Start) {
				engine.show(2);
			}
			if (input instanceof Input.CallReceived) {
				engine.show(1);
				engine.output(new Output.MembersDowned("because", List.of(gone), 1));
			}
			if (input instanceof Input.CallFailed) {
				engine.terminate(Output.Cause.REMOVED);
			}
		};
		this.runtime.subscribe(this.events::add);
		this.runtime.join();
		awaitMembers(2);
		assertThat(this.runtime.state().lastDecision()).isNull();
		Instant before = Instant.now();
		this.transport.receive(new Input.CallReceived(1, FakeEngine.QUERY, null));
		event(MemberRemovedEvent.class);
		DowningDecidedEvent decided = event(DowningDecidedEvent.class);
		DowningDecision decision = decided.decision();
		assertThat(decision.at()).isBetween(before, Instant.now());
		assertThat(decision).isEqualTo(new DowningDecision(decision.at(), "because", List.of(gone), 1));
		assertThat(decided.state().lastDecision()).isEqualTo(decision);
		assertThat(decided.state().members()).hasSize(1);
		nextEngine();
		this.transport.receive(new Input.CallFailed(1, Disconnect.UNREACHABLE, ""));
		nextEngine().next(Input.Start.class);
		awaitMembers(2);
		assertThat(this.runtime.state().lastDecision()).isEqualTo(decision);
	}

	@Test
	void answersOfTheLeaseStoreArePassedToTheEngine() throws Exception {
		Output.AcquireLease free = leaseRequest(1, "free");
		Output.AcquireLease taken = leaseRequest(2, "taken");
		this.leases.acquire("taken", new NodeId(new NodeAddress("other", 1), 1), Duration.ofMinutes(2));
		this.behaviour = (engine, input) -> {
			if (input instanceof Input.Start) {
				engine.output(free);
				engine.output(taken);
			}
		};
		this.runtime.join();
		FakeEngine engine = nextEngine();
		List<Input.LeaseAnswered> answers = List.of(engine.next(Input.LeaseAnswered.class),
				engine.next(Input.LeaseAnswered.class));
		assertThat(answers).containsExactlyInAnyOrder(new Input.LeaseAnswered(free, new LeaseResult.Held(1)),
				new Input.LeaseAnswered(taken, new LeaseResult.Refused()));
	}

	@Test
	void witnessModeWithoutALeaseStoreIsRejectedWithItsProperty() {
		ClusterSettings settings = ClusterSettings.builder()
			.quorum(QuorumSettings.builder().mode(QuorumMode.WITNESS).build())
			.build();
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> new ClusterRuntime(settings, this.transport))
			.satisfies((failure) -> assertThat(failure.property()).isEqualTo("clusterboot.quorum.mode"));
	}

	private static Output.AcquireLease leaseRequest(long number, String name) {
		return new Output.AcquireLease(number, name, new NodeId(new NodeAddress("node", 1), 1), Duration.ofMinutes(2),
				Patience.LIMIT);
	}

	private ClusterRuntime create() {
		ClusterSettings settings = ClusterSettings.builder()
			.address(new NodeAddress("127.0.0.1", 0))
			.seedNodes(this.seeds)
			.onRemoved(this.onRemoved)
			.build();
		return new ClusterRuntime(settings, this.transport, this.leases, null,
				FakeEngine.factory(this.engines, (engine, input) -> this.behaviour.accept(engine, input)),
				this.lines.logger());
	}

	private FakeEngine nextEngine() throws InterruptedException {
		FakeEngine engine = this.engines.poll(Patience.SECONDS, TimeUnit.SECONDS);
		assertThat(engine).isNotNull();
		return engine;
	}

	private Output.Terminated end() throws InterruptedException {
		Output.Terminated end = this.ends.poll(Patience.SECONDS, TimeUnit.SECONDS);
		assertThat(end).isNotNull();
		return end;
	}

	private <T extends ClusterEvent> T event(Class<T> type) throws InterruptedException {
		ClusterEvent event = this.events.poll(Patience.SECONDS, TimeUnit.SECONDS);
		while (!type.isInstance(event)) {
			assertThat(event).as("no %s in time", type.getSimpleName()).isNotNull();
			event = this.events.poll(Patience.SECONDS, TimeUnit.SECONDS);
		}
		return type.cast(event);
	}

	private void awaitMembers(int count) throws InterruptedException {
		long deadline = System.nanoTime() + TIMEOUT.toNanos();
		while (this.runtime.state().members().size() != count) {
			assertThat(System.nanoTime()).as("no %s members in time", count).isLessThan(deadline);
			Thread.sleep(1);
		}
	}

	private static void awaitQuietly(CountDownLatch latch) {
		try {
			latch.await(Patience.SECONDS, TimeUnit.SECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
