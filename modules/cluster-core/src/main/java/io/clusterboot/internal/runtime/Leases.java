package io.clusterboot.internal.runtime;

import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

import io.clusterboot.DeputyLeaseStore;
import io.clusterboot.LeaseStore;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.protocol.LeaseResult;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.splits.VoteWithheldException;
import org.jspecify.annotations.Nullable;

/**
 * Sends the requests of a node to the {@link LeaseStore} of the application. Each request
 * has exactly one answer within its timeout. It uses the thread of the last one, because
 * a busy process takes long to start a thread. Only a blocked request causes a further
 * one.
 */
final class Leases {

	/** Longer than the pause between two renewals. */
	private static final long IDLE_SECONDS = 5;

	private final ExecutorService threads = new ThreadPoolExecutor(0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS,
			new SynchronousQueue<>(), (task) -> thread(task, "cluster-lease"));

	private final @Nullable LeaseStore store;

	private final Consumer<Input> answers;

	/** The highest token that {@link LeaseStore#acquire} has returned; 0 for none. */
	private final AtomicLong token = new AtomicLong();

	/**
	 * The token of a released lease until there is a newer one; 0 for none. It is
	 * released again before each request, because its release may be lost or late. A late
	 * release then finds a newer token, and does nothing.
	 */
	private final AtomicLong releasedToken = new AtomicLong();

	private volatile BooleanSupplier keysFree = () -> false;

	private volatile ObjLongConsumer<DeputyLeaseStore.Reading> readings = (reading, took) -> {
	};

	/** Completes with the answer to the last request that takes the lease. */
	private CompletableFuture<?> taking = CompletableFuture.completedFuture(null);

	private volatile @Nullable Thread releasing;

	Leases(@Nullable LeaseStore store, Consumer<Input> answers) {
		this.store = store;
		this.answers = answers;
	}

	void setKeysFree(BooleanSupplier keysFree) {
		this.keysFree = keysFree;
	}

	void onRead(ObjLongConsumer<DeputyLeaseStore.Reading> readings) {
		this.readings = readings;
	}

	void ask(Output.LeaseRequest request) {
		CompletableFuture<LeaseResult> answer = new CompletableFuture<>();
		FutureTask<Boolean> task = new FutureTask<>(() -> ask(request, answer), true);
		long sentAt = System.nanoTime();
		long timeout = request.timeout().toMillis();
		CompletableFuture<?> answered = answer
			.completeOnTimeout(new LeaseResult.Failed("no answer within " + timeout + " ms"), timeout,
					TimeUnit.MILLISECONDS)
			.thenAccept((result) -> {
				task.cancel(result instanceof LeaseResult.Failed);
				this.answers.accept(new Input.LeaseAnswered(request, result));
				if (result instanceof LeaseResult.Read read && read.reading() != null) {
					this.readings.accept(read.reading(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sentAt));
				}
			});
		this.taking = (request instanceof Output.TakeLease) ? answered : this.taking;
		try {
			this.threads.execute(task);
		}
		catch (OutOfMemoryError | RejectedExecutionException ex) {
			// The process cannot create a thread at the moment, and the node will repeat
			// the request. Or the node has stopped.
			answer.complete(new LeaseResult.Failed(ex.toString()));
		}
	}

	private static Thread thread(Runnable task, String name) {
		Thread thread = new Thread(task, name);
		thread.setDaemon(true);
		return thread;
	}

	private void ask(Output.LeaseRequest request, CompletableFuture<LeaseResult> answer) {
		try {
			answer.complete(perform(request));
		}
		catch (Throwable ex) {
			// Includes errors of the application. The node reports the message.
			if (answer.complete(new LeaseResult.Failed(describe(ex), ex instanceof VoteWithheldException))) {
				Loggers.MEMBERSHIP.debug("A request for the lease {} has failed", request.name(), ex);
			}
		}
	}

	/** Returns the message of a failure as a part of a sentence. */
	private static String describe(Throwable failure) {
		String message = failure.getMessage();
		return Printable.clause((message == null || failure instanceof Error) ? failure : message);
	}

	private LeaseResult perform(Output.LeaseRequest request) {
		if (this.store == null) {
			return new LeaseResult.Failed("there is no lease store");
		}
		if (request instanceof Output.AcquireLease acquire) {
			return result(acquire(this.store, acquire));
		}
		if (!(this.store instanceof DeputyLeaseStore store)) {
			return new LeaseResult.Unsupported();
		}
		if (request instanceof Output.TakeLease take) {
			return result(store.take(take.name(), take.revision(), take.entry()));
		}
		if (request instanceof Output.RenewLease renew) {
			return store.renew(renew.name(), renew.token(), renew.entry()) ? new LeaseResult.Held(renew.token())
					: new LeaseResult.Refused();
		}
		return store.supportsDeputies() ? new LeaseResult.Read(store.read(request.name()).orElse(null))
				: new LeaseResult.Unsupported();
	}

	private static LeaseResult result(OptionalLong token) {
		return token.isPresent() ? new LeaseResult.Held(token.getAsLong()) : new LeaseResult.Refused();
	}

	private OptionalLong acquire(LeaseStore store, Output.AcquireLease request) {
		long released = this.releasedToken.get();
		if (released != 0) {
			store.release(request.name(), released);
		}
		OptionalLong acquired = store.acquire(request.name(), request.owner(), request.validity());
		acquired.ifPresent((newest) -> this.token.accumulateAndGet(newest, Math::max));
		if (acquired.orElse(0) > released) {
			this.releasedToken.compareAndSet(released, 0);
		}
		return acquired;
	}

	/** Passes the statement of an operator on to the store, and does not wait for it. */
	void takeOver(String name) {
		LeaseStore store = this.store;
		if (store == null) {
			return;
		}
		thread(() -> {
			try {
				store.takeOver(name);
			}
			catch (RuntimeException ex) {
				Loggers.MEMBERSHIP.warn(
						"The take-over has not reached the witness: {}. "
								+ "If the witness withholds its vote when it is back, repeat the command",
						describe(ex));
			}
		}, "cluster-lease").start();
	}

	void release(Output.ReleaseLease release) {
		LeaseStore store = this.store;
		long released = this.token.get();
		if (store != null && released != 0) {
			this.releasedToken.set(released);
			release(release.name(), () -> store.release(release.name(), released));
		}
	}

	void release(Output.ReturnLease release) {
		if (this.store instanceof DeputyLeaseStore store) {
			CompletableFuture<?> taking = this.taking;
			release(release.name(), () -> {
				taking.join();
				boolean free = switch (release.keys()) {
					case FREE -> true;
					case UNKNOWN -> false;
					case USED -> this.keysFree.getAsBoolean();
				};
				if (free || release.guard() == null) {
					store.release(release.name(), release.owner(), release.token(), free);
				}
				else {
					store.renew(release.name(), release.token(), release.guard());
				}
			});
		}
	}

	private void release(String name, Runnable request) {
		try {
			Thread thread = thread(() -> {
				try {
					request.run();
				}
				catch (Throwable ex) {
					// Includes errors of the application. The lease will expire.
					Loggers.MEMBERSHIP.debug("The lease {} could not be released", name, ex);
				}
			}, "cluster-lease-release");
			thread.start();
			this.releasing = thread;
		}
		catch (OutOfMemoryError ex) {
			Loggers.MEMBERSHIP.debug("The lease {} expires, as there is no thread to release it", name, ex);
		}
	}

	/**
	 * Accepts no further request. Waits for the last release, so that the next leader
	 * need not wait for the expiry.
	 */
	void awaitRelease(long timeoutMs) {
		this.threads.shutdown();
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

}
