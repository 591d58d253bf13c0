package io.clusterboot.testsupport;

import java.util.concurrent.CompletableFuture;

import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.Timer;

import static org.assertj.core.api.Assertions.assertThat;

/** Holds up the timer thread of a node, so that a test can add a callback in time. */
public final class HeldTimer implements AutoCloseable {

	private final CompletableFuture<Void> gate = new CompletableFuture<>();

	private final CompletableFuture<Void> callbackGate = new CompletableFuture<>();

	private final Timer timer;

	private final boolean owned;

	public HeldTimer(NodeServices node) {
		this(node.newTimer(), true);
	}

	/** Holds up a timer that has a thread of its own, and leaves it open. */
	public HeldTimer(Timer timer) {
		this(timer, false);
	}

	private HeldTimer(Timer timer, boolean owned) {
		this.timer = timer;
		this.owned = owned;
		this.timer.execute(this.gate::join);
	}

	/**
	 * Lets the timers run, and checks that they do while a callback of a future blocks.
	 */
	public void assertNotDelayedByCallbackOf(CompletableFuture<?> future) {
		CompletableFuture<String> thread = new CompletableFuture<>();
		assertThat(future).isNotDone();
		CompletableFuture<?> unused = future.whenComplete((value, failure) -> {
			thread.complete(Thread.currentThread().getName());
			this.callbackGate.join();
		});
		this.gate.complete(null);
		assertThat(thread).succeedsWithin(Patience.LIMIT).isNotIn("cluster-timer", "cluster-topics");
		assertThat(CompletableFuture.supplyAsync(() -> "in time", this.timer)).succeedsWithin(Patience.LIMIT);
	}

	@Override
	public void close() {
		this.gate.complete(null);
		this.callbackGate.complete(null);
		if (this.owned) {
			this.timer.close();
		}
	}

}
