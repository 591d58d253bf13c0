package io.clusterboot.internal.runtime;

import java.util.ArrayList;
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
 * The commands of the application that the node has not completed yet. A result passes
 * the event thread, so that the features have seen the change, and then
 * {@link CommandResults} completes the future.
 */
final class PendingCommands {

	private final Consumer<Input> node;

	private final Executor eventThread;

	private final CommandResults results;

	private final Map<Long, Pending> pending = new HashMap<>();

	/** Each caller has its own future, so that its stages delay no other caller. */
	private final List<CompletableFuture<Void>> leaving = new ArrayList<>();

	private boolean left;

	private long lastNumber;

	private boolean stopped;

	PendingCommands(Consumer<Input> node, Executor eventThread, CommandResults results) {
		this.results = results;
		this.node = node;
		this.eventThread = eventThread;
	}

	/**
	 * Passes a command to the node.
	 * @param command creates the input from the id of the command
	 * @return a future that completes when the node has completed the command
	 */
	CompletableFuture<Void> submit(LongFunction<? extends Input> command) {
		return submit(command, () -> {
		});
	}

	/** Passes a command, with an action for its success that runs on the event thread. */
	synchronized CompletableFuture<Void> submit(LongFunction<? extends Input> command, Runnable onSuccess) {
		if (this.stopped) {
			return CompletableFuture.failedFuture(stopped());
		}
		CompletableFuture<Void> future = this.results.newFuture();
		this.lastNumber++;
		this.pending.put(this.lastNumber, new Pending(future, onSuccess));
		this.node.accept(command.apply(this.lastNumber));
		return future;
	}

	/**
	 * Passes a command whose result is of no interest, and so wakes no further thread.
	 */
	synchronized void send(LongFunction<? extends Input> command) {
		if (!this.stopped) {
			this.node.accept(command.apply(++this.lastNumber));
		}
	}

	/** Leaves the cluster. The future completes when the membership has ended. */
	synchronized CompletableFuture<Void> leave() {
		if (this.stopped || this.left) {
			return CompletableFuture.completedFuture(null);
		}
		this.lastNumber++;
		this.node.accept(new Input.Leave(this.lastNumber));
		CompletableFuture<Void> future = this.results.newFuture();
		this.leaving.add(future);
		return future;
	}

	synchronized void onDone(long command, @Nullable RuntimeException failure) {
		Pending done = this.pending.remove(command);
		if (done != null) {
			if (failure == null) {
				this.eventThread.execute(done.onSuccess());
			}
			this.eventThread.execute(() -> this.results.complete(done.future(), failure));
		}
	}

	/** The membership has ended, and the node does not rejoin. */
	void onLeft() {
		this.eventThread.execute(() -> endLeaving().forEach((future) -> this.results.complete(future, null)));
	}

	private synchronized List<CompletableFuture<Void>> endLeaving() {
		this.left = true;
		List<CompletableFuture<Void>> futures = List.copyOf(this.leaving);
		this.leaving.clear();
		return futures;
	}

	synchronized boolean hasLeft() {
		return this.left;
	}

	/** The node has stopped: pending commands fail. */
	synchronized void onStopped() {
		this.stopped = true;
		onLeft();
		List.copyOf(this.pending.keySet()).forEach((command) -> onDone(command, stopped()));
	}

	private static NotMemberException stopped() {
		return new NotMemberException("This member has stopped");
	}

	private record Pending(CompletableFuture<Void> future, Runnable onSuccess) {
	}

}
