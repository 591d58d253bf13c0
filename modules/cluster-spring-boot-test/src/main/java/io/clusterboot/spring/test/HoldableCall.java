package io.clusterboot.spring.test;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import io.clusterboot.internal.logging.Loggers;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Deadline;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC call that holds back its messages in both directions while the two members are
 * separated, as TCP does during a network failure.
 *
 * @param <Q> the type of the requests
 * @param <A> the type of the answers
 */
final class HoldableCall<Q, A> extends SimpleForwardingClientCall<Q, A> {

	/** Runs one task at a time, at once if possible. */
	private final Executor executor;

	private final @Nullable Deadline deadline;

	private final BooleanSupplier separated;

	private final Consumer<HoldableCall<?, ?>> atEnd;

	private final Queue<Runnable> held = new ArrayDeque<>();

	private @Nullable Listener<A> listener;

	private volatile boolean started;

	private boolean abandoned;

	/**
	 * Creates a call.
	 * @param call the call over the network
	 * @param options the options of the call
	 * @param separated whether the members are separated at this moment
	 * @param atEnd is called when the call has ended
	 */
	HoldableCall(ClientCall<Q, A> call, CallOptions options, BooleanSupplier separated,
			Consumer<HoldableCall<?, ?>> atEnd) {
		super(call);
		Executor executor = options.getExecutor();
		this.executor = (executor != null) ? executor
				: new SynchronizationContext((thread, failure) -> cancel("failed", failure));
		this.deadline = options.getDeadline();
		this.separated = separated;
		this.atEnd = atEnd;
	}

	/** Does what was held back, if the members are no longer separated. */
	void release() {
		this.executor.execute(this::runHeld);
	}

	private void runHeld() {
		while (!this.held.isEmpty() && !this.separated.getAsBoolean()) {
			this.held.remove().run();
		}
	}

	private void runOrHold(Runnable action) {
		this.executor.execute(() -> {
			if (!this.abandoned) {
				this.held.add(action);
				runHeld();
			}
		});
	}

	@Override
	public void start(Listener<A> listener, Metadata headers) {
		this.listener = listener;
		if (this.deadline != null) {
			// gRPC observes the deadline only after the start
			CompletableFuture.delayedExecutor(this.deadline.timeRemaining(TimeUnit.MILLISECONDS), TimeUnit.MILLISECONDS)
				.execute(this::onDeadline);
		}
		runOrHold(() -> {
			this.started = true;
			delegate().start(new HoldableListener(listener), headers);
		});
	}

	@Override
	public void request(int count) {
		if (this.started) {
			delegate().request(count);
		}
		else {
			runOrHold(() -> delegate().request(count));
		}
	}

	@Override
	public void sendMessage(Q message) {
		runOrHold(() -> delegate().sendMessage(message));
	}

	@Override
	public void halfClose() {
		runOrHold(() -> delegate().halfClose());
	}

	@Override
	public boolean isReady() {
		return this.started && delegate().isReady();
	}

	@Override
	public void cancel(@Nullable String message, @Nullable Throwable cause) {
		this.executor.execute(() -> abandon(Status.CANCELLED.withDescription(message).withCause(cause)));
	}

	private void onDeadline() {
		try {
			this.executor.execute(this::abandonUnstarted);
		}
		catch (RejectedExecutionException ex) {
			Loggers.NETWORK.debug("The deadline of a call has passed after all members have stopped", ex);
		}
	}

	private void abandonUnstarted() {
		if (!this.started) {
			abandon(Status.DEADLINE_EXCEEDED.withDescription("The members are separated"));
		}
	}

	/** Drops what was held back. Without a start, the network does not report the end. */
	private void abandon(Status status) {
		if (!this.abandoned) {
			this.abandoned = true;
			this.held.clear();
			delegate().cancel(status.getDescription(), status.getCause());
			if (!this.started && this.listener != null) {
				end(this.listener, status, new Metadata());
			}
		}
	}

	private void end(Listener<A> listener, Status status, Metadata trailers) {
		this.atEnd.accept(this);
		listener.onClose(status, trailers);
	}

	/** Passes on what arrives. */
	private final class HoldableListener extends SimpleForwardingClientCallListener<A> {

		private HoldableListener(Listener<A> listener) {
			super(listener);
		}

		@Override
		public void onHeaders(Metadata headers) {
			runOrHold(() -> delegate().onHeaders(headers));
		}

		@Override
		public void onMessage(A message) {
			runOrHold(() -> delegate().onMessage(message));
		}

		@Override
		public void onClose(Status status, Metadata trailers) {
			HoldableCall.this.executor.execute(() -> {
				boolean endedHere = HoldableCall.this.abandoned || status.getCode() == Status.Code.DEADLINE_EXCEEDED;
				if (endedHere) {
					end(delegate(), status, trailers);
				}
				else {
					runOrHold(() -> end(delegate(), status, trailers));
				}
			});
		}

	}

}
