package io.clusterboot.internal.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import io.clusterboot.ClusterEvent;
import io.clusterboot.LeaderChangedEvent;
import io.clusterboot.MemberRemovedEvent;
import io.clusterboot.MembershipEndedEvent;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests that listeners and the stages of commands may block. */
class BlockedListenerTests {

	private static final NodeAddress OTHER = new NodeAddress("other", 1);

	private final CompletableFuture<Void> open = new CompletableFuture<>();

	private final CompletableFuture<Void> entered = new CompletableFuture<>();

	private final List<ClusterEvent> observed = new CopyOnWriteArrayList<>();

	private final List<ClusterEvent> heard = new CopyOnWriteArrayList<>();

	private final ClusterRuntime node = new ClusterRuntime(
			Patience.settings().address(new NodeAddress("127.0.0.1", 0)).build(), new FakeTransport(), null, null,
			FakeEngine.factory(new LinkedBlockingQueue<>(), (engine, input) -> {
				if (input instanceof Input.Start) {
					engine.show(3);
				}
				else if (input instanceof Input.DownMember down) {
					engine.show(2);
					engine.output(new Output.Done(down.command(), null));
				}
				else if (input instanceof Input.Leave) {
					engine.terminate(Output.Cause.LEFT);
				}
			}), NOPLogger.NOP_LOGGER);

	@AfterEach
	void close() {
		this.open.complete(null);
		this.node.close();
	}

	@Test
	void featuresAndCommandsPassABlockedListenerWhichMissesNothing() {
		this.node.observe(this.observed::add);
		this.node.subscribe(this.heard::add);
		joinWithBlockedListener();
		assertThat(this.node.down(OTHER)).succeedsWithin(Patience.LIMIT);
		assertThat(this.node.leave()).succeedsWithin(Patience.LIMIT);
		assertThat(this.heard).hasSize(1);
		assertThat(this.observed).filteredOn(MemberRemovedEvent.class::isInstance)
			.map((event) -> ((MemberRemovedEvent) event).ownMembershipEnded())
			.containsExactly(false, true, true);
		close();
		assertThat(this.heard).isEqualTo(this.observed);
	}

	@Test
	void featuresHaveSeenTheWholeChangeBeforeItsFirstEventIsHeard() {
		CompletableFuture<Boolean> sawLeader = new CompletableFuture<>();
		this.node.subscribe(
				(event) -> sawLeader.complete(this.observed.stream().anyMatch(LeaderChangedEvent.class::isInstance)));
		this.node.observe(this.observed::add);
		this.node.join();
		assertThat(sawLeader).succeedsWithin(Patience.LIMIT).isEqualTo(true);
	}

	@Test
	void aListenerWaitsForCommandsAndClosesTheNode() {
		this.node.subscribe((event) -> {
			if (this.entered.complete(null)) {
				this.node.down(OTHER).join();
				this.node.leave().join();
				this.node.close();
				this.open.complete(null);
			}
		});
		this.node.join();
		assertThat(this.open).succeedsWithin(Patience.LIMIT);
	}

	@Test
	void aCommandCompletesAfterItsEventsUnlessTheListenersLag() {
		long start = System.nanoTime();
		joinWithBlockedListener();
		assertThat(this.node.down(OTHER)).succeedsWithin(Patience.LIMIT);
		assertThat(Duration.ofNanos(System.nanoTime() - start).toMillis()).isGreaterThanOrEqualTo(500);
	}

	@Test
	void blockedStagesDelayNeitherOtherCommandsNorListeners() {
		CompletableFuture<Void> ended = new CompletableFuture<>();
		this.node.subscribe((event) -> {
			if (event instanceof MembershipEndedEvent) {
				ended.complete(null);
			}
		});
		// no command completes before it has its stage
		this.node.observe((event) -> this.open.join());
		this.node.join();
		CompletableFuture<Void> second = new CompletableFuture<>();
		CompletableFuture<Void> blocked = this.node.down(OTHER).thenRun(CompletableFuture.allOf(ended, second)::join);
		Future<?> unused = this.node.down(OTHER).thenRun(() -> second.complete(this.node.leave().join()));
		this.open.complete(null);
		assertThat(blocked).succeedsWithin(Patience.LIMIT);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aBurstOfCommandsCompletesInOrder() {
		this.node.join();
		List<CompletableFuture<Boolean>> inOrder = new ArrayList<>();
		CompletableFuture<Void> last = this.node.down(OTHER);
		for (int i = 0; i < 2000; i++) {
			CompletableFuture<Void> previous = last;
			last = this.node.down(OTHER);
			inOrder.add(last.thenApply((done) -> previous.isDone()));
		}
		assertThat(inOrder).allMatch(CompletableFuture::join);
	}

	@Test
	@Tag("slow")
	void aNodeStopsWithoutAStuckListener() {
		joinWithBlockedListener();
		this.node.close();
		assertThat(this.node.services().notices().count("membership.listener-abandoned")).isOne();
	}

	@Test
	@Tag("slow")
	void aNodeThatHasLeftGivesItsListenersTheShutdownTimeout() {
		this.node.subscribe(this.heard::add);
		joinWithBlockedListener();
		this.node.leave().join();
		Future<?> unused = this.open.completeOnTimeout(null, 2500, TimeUnit.MILLISECONDS);
		this.node.close();
		assertThat(this.heard).hasAtLeastOneElementOfType(MembershipEndedEvent.class);
	}

	private void joinWithBlockedListener() {
		this.node.subscribe((event) -> {
			this.entered.complete(null);
			this.open.join();
		});
		this.node.join();
		assertThat(this.entered).succeedsWithin(Patience.LIMIT);
	}

}
