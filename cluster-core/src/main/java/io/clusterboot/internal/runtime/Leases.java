package io.clusterboot.internal.runtime;

import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import io.clusterboot.LeaseStore;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.node.Input;
import io.clusterboot.internal.node.Output;
import org.jspecify.annotations.Nullable;

/**
 * Requests the lease of a node from the {@link LeaseStore} of the application. Each
 * request has its own thread, so that a blocked request does not delay the next one, and
 * exactly one answer within its timeout. A store that fails, blocks or is missing counts
 * as rejected.
 */
final class Leases {

	private final @Nullable LeaseStore store;

	private final Consumer<Input> answers;

	/** The highest token that this node has received; 0 for none. */
	private final AtomicLong token = new AtomicLong();

	/**
	 * The token of a released lease until there is a newer one; 0 for none. It is
	 * released again before each request, because its release may be lost or late. A late
	 * release then finds a newer token, and does nothing.
	 */
	private final AtomicLong releasedToken = new AtomicLong();

	private volatile @Nullable Thread releasing;

	Leases(@Nullable LeaseStore store, Consumer<Input> answers) {
		this.store = store;
		this.answers = answers;
	}

	void acquire(Output.AcquireLease question) {
		LeaseStore store = this.store;
		if (store == null) {
			this.answers.accept(new Input.LeaseAnswered(question, false, "there is no lease store"));
			return;
		}
		CompletableFuture<Boolean> answer = new CompletableFuture<>();
		Thread thread = thread(() -> ask(store, question, answer), "cluster-lease-" + question.number());
		answer.orTimeout(question.timeout().toMillis(), TimeUnit.MILLISECONDS).whenComplete((acquired, failure) -> {
			thread.interrupt();
			this.answers.accept(answered(question, acquired, failure));
		});
		try {
			thread.start();
		}
		catch (OutOfMemoryError ex) {
			// The process cannot create a thread at the moment. The node will repeat the
			// request.
			answer.completeExceptionally(ex);
		}
	}

	private static Thread thread(Runnable task, String name) {
		Thread thread = new Thread(task, name);
		thread.setDaemon(true);
		return thread;
	}

	private void ask(LeaseStore store, Output.AcquireLease question, CompletableFuture<Boolean> answer) {
		try {
			long released = this.releasedToken.get();
			if (released != 0) {
				store.release(question.name(), released);
			}
			OptionalLong acquired = store.acquire(question.name(), question.owner(), question.validity());
			acquired.ifPresent((newest) -> this.token.accumulateAndGet(newest, Math::max));
			if (acquired.orElse(0) > released) {
				this.releasedToken.compareAndSet(released, 0);
			}
			answer.complete(acquired.isPresent());
		}
		catch (Throwable ex) {
			// Includes errors of the application. The node reports the message.
			if (answer.completeExceptionally(ex)) {
				Loggers.MEMBERSHIP.debug("The lease {} could not be acquired", question.name(), ex);
			}
		}
	}

	void release(Output.ReleaseLease release) {
		LeaseStore store = this.store;
		long released = this.token.get();
		if (store == null || released == 0) {
			return;
		}
		this.releasedToken.set(released);
		try {
			Thread thread = thread(() -> release(store, release.name(), released), "cluster-lease-release");
			thread.start();
			this.releasing = thread;
		}
		catch (OutOfMemoryError ex) {
			// The process cannot create a thread at the moment. The lease will expire.
		}
	}

	/**
	 * Waits for the last release, so that the next leader need not wait for the expiry.
	 */
	void awaitRelease(long timeoutMs) {
		Thread thread = this.releasing;
		try {
			if (thread != null) {
				thread.join(timeoutMs);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private static void release(LeaseStore store, String name, long token) {
		try {
			store.release(name, token);
		}
		catch (Throwable ex) {
			// Includes errors of the application. The lease will expire.
			Loggers.MEMBERSHIP.debug("The lease {} could not be released", name, ex);
		}
	}

	private static Input.LeaseAnswered answered(Output.AcquireLease question, @Nullable Boolean acquired,
			@Nullable Throwable failure) {
		if (failure instanceof TimeoutException) {
			return new Input.LeaseAnswered(question, false,
					"no answer within " + question.timeout().toMillis() + " ms");
		}
		if (failure != null) {
			return new Input.LeaseAnswered(question, false, String.valueOf(failure));
		}
		return new Input.LeaseAnswered(question, Boolean.TRUE.equals(acquired), "");
	}

}
