package io.clusterboot.internal.jobs;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.jobs.v1.JobUpdates;
import io.clusterboot.internal.time.Timings;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.standalone.ClusterNode;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests that the board leaves the timer of its node free for other features. */
class SharedJobBoardTests {

	private final CompletableFuture<Void> blocked = new CompletableFuture<>();

	private final CompletableFuture<Void> end = new CompletableFuture<>();

	private final ClusterNode node = start(List.of());

	private final SharedJobBoard board = new SharedJobBoard(this.node.cluster(), Timings.usual(),
			this.node.messenger());

	@AfterEach
	void stop() {
		this.end.complete(null);
		this.board.close();
		this.node.close();
	}

	@Test
	void aListenerMayBlock() {
		this.board.onChange(this::block);
		this.board.change((board) -> board.own("mail", 1));
		assertThatTheTimerRunsWhileBlocked();
	}

	@Test
	void whatFollowsAFlushMayBlock() {
		try (ClusterNode other = start(List.of(this.node.cluster().self().address()))) {
			CompletableFuture<String> answer = new CompletableFuture<>();
			other.messenger().handle(HandlerRegistration.of("clusterboot.jobs", (message) -> answer, JobUpdates.class));
			CompletableFuture<Void> joined = new CompletableFuture<>();
			this.node.cluster().subscribe((event) -> {
				if (event.state().members().size() == 2) {
					joined.complete(null);
				}
			});
			assertThat(joined).succeedsWithin(Patience.LIMIT);
			this.board.change((board) -> board.own("mail", 1));
			CompletableFuture<Void> flushed = this.board.flush();
			Thread test = Thread.currentThread();
			CompletableFuture<Void> next = flushed.thenRun(() -> {
				// on a busy machine, the flush may have timed out already
				if (Thread.currentThread().equals(test)) {
					this.blocked.complete(null);
				}
				else {
					block();
				}
			});
			answer.complete("");
			assertThatTheTimerRunsWhileBlocked();
			assertThat(next).succeedsWithin(Patience.LIMIT);
		}
	}

	private void block() {
		this.blocked.complete(null);
		this.end.join();
	}

	private void assertThatTheTimerRunsWhileBlocked() {
		try (Timer timer = NodeServices.of(this.node.cluster()).newTimer()) {
			assertThat(this.blocked).succeedsWithin(Patience.LIMIT);
			assertThat(CompletableFuture.supplyAsync(() -> true, timer)).succeedsWithin(Patience.LIMIT);
		}
		finally {
			this.end.complete(null);
		}
	}

	private static ClusterNode start(List<NodeAddress> seedNodes) {
		return ClusterNode.start(
				Patience.settings().name("jobs").address(new NodeAddress("127.0.0.1", 0)).seedNodes(seedNodes).build());
	}

}
