package io.clusterboot.internal.runtime;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongFunction;

import io.clusterboot.NotMemberException;
import io.clusterboot.internal.protocol.Input;
import org.jspecify.annotations.Nullable;

/**
 * The commands of the application that the node has not completed yet. Their futures
 * complete on the event thread, as application code may depend on them.
 */
final class PendingCommands {

	private final Consumer<Input> node;

	private final Executor eventThread;

	private final Map<Long, CompletableFuture<Void>> pending = new HashMap<>();

	private final CompletableFuture<Void> left = new CompletableFuture<>();

	private long lastNumber;

	private boolean stopped;

	PendingCommands(Consumer<Input> node, Executor eventThread) {
		this.node = node;
		this.eventThread = eventThread;
	}

	/**
	 * Passes a command to the node.
	 * @param command creates the input from the id of the command
	 * @return a future that completes when the node has completed the command
	 */
	synchronized CompletableFuture<Void> submit(LongFunction<? extends Input> command) {
		if (this.stopped) {
			return CompletableFuture.failedFuture(stopped());
		}
		CompletableFuture<Void> future = new CompletableFuture<>();
		this.lastNumber++;
		this.pending.put(this.lastNumber, future);
		this.node.accept(command.apply(this.lastNumber));
		return future;
	}

	/** Leaves the cluster. The future completes when the membership has ended. */
	synchronized CompletableFuture<Void> leave() {
		if (this.stopped) {
			return CompletableFuture.completedFuture(null);
		}
		this.lastNumber++;
		this.node.accept(new Input.Leave(this.lastNumber));
		return this.left.copy();
	}

	synchronized void onDone(long command, @Nullable RuntimeException failure) {
		CompletableFuture<Void> future = this.pending.remove(command);
		if (future != null) {
			this.eventThread.execute(() -> complete(future, failure));
		}
	}

	/** The membership has ended, and the node does not rejoin. */
	void onLeft() {
		this.eventThread.execute(() -> this.left.complete(null));
	}

	/** The node has stopped: pending commands fail. */
	synchronized void onStopped() {
		this.stopped = true;
		onLeft();
		List.copyOf(this.pending.keySet()).forEach((command) -> onDone(command, stopped()));
	}

	private static void complete(CompletableFuture<Void> future, @Nullable RuntimeException failure) {
		if (failure != null) {
			future.completeExceptionally(failure);
		}
		else {
			future.complete(null);
		}
	}

	private static NotMemberException stopped() {
		return new NotMemberException("This node has stopped");
	}

}
