package io.clusterboot.internal.entities;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;

import io.clusterboot.internal.entities.protocol.Mailboxes;
import io.clusterboot.internal.entities.protocol.Reply;
import io.clusterboot.internal.entities.protocol.Turn;
import io.clusterboot.internal.feature.Alarm;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.messaging.AfterFrame;
import io.clusterboot.internal.messaging.BoundedExecutor;
import io.clusterboot.internal.messaging.Detour;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * Guards the {@link Mailboxes} of a host with one lock, and runs their turns outside it.
 * A thread runs many turns in a row. As each may block, another thread is always about to
 * start while turns wait, except while a large result is being sent: further threads
 * would only fill the heap with results. The thread that sends it starts the next one.
 */
final class EntityWorkers {

	/** The pause after a step that has failed. */
	static final long RETRY_MS = 25;

	/** How long a discarded instance with timers may wait for its successor. */
	private static final long WAKE_UP_MS = 60_000;

	final Mailboxes mailboxes;

	final Timer timer;

	/**
	 * Takes actions under the lock, and runs them in order when the thread has left it.
	 */
	final Executor later = this::defer;

	/** Runs the callbacks of the application. */
	final Executor callbacks;

	/** The types by their names. */
	private final Function<String, EntityType> types;

	private final Lock lock = new ReentrantLock();

	final Detour detour;

	private final Executor executor;

	final TurnRunner runner;

	private final Alarm alarm;

	/** Is notified under the lock when a turn has begun. */
	private final Runnable onTurn;

	private List<Runnable> deferred = new ArrayList<>();

	/** Set under the lock, and cleared also by the thread that fails to start one. */
	private volatile boolean starting;

	EntityWorkers(Mailboxes mailboxes, Timer timer, Executor executor, TurnRunner runner,
			Function<String, EntityType> types, Runnable onTurn) {
		this.types = types;
		this.callbacks = BoundedExecutor.forCallbacks(executor);
		this.onTurn = onTurn;
		this.mailboxes = mailboxes;
		this.timer = timer;
		this.executor = executor;
		this.runner = runner;
		this.detour = new Detour(this.lock, timer);
		this.alarm = new Alarm(timer, this::tick);
	}

	private void tick() {
		try {
			run(this.mailboxes::tick);
		}
		catch (RuntimeException | Error ex) {
			onInternalFailure(ex);
			this.alarm.setFor(Timer.now() + RETRY_MS);
		}
	}

	/** Passes an input to the state machines. */
	void run(LongConsumer input) {
		call((now) -> {
			input.accept(now);
			return true;
		});
	}

	/** Passes an input of an event loop, which must not wait for the lock. */
	void offer(LongConsumer input) {
		if (this.detour.tryLock()) {
			callAndUnlock((now) -> {
				input.accept(now);
				return true;
			});
			return;
		}
		this.detour.add(() -> {
			try {
				run(input);
			}
			catch (RuntimeException | Error ex) {
				onInternalFailure(ex);
			}
		});
	}

	/** Passes an input to the state machines, and returns their answer. */
	<T extends @Nullable Object> T call(LongFunction<T> input) {
		this.lock.lock();
		return callAndUnlock(input);
	}

	private <T extends @Nullable Object> T callAndUnlock(LongFunction<T> input) {
		T result;
		boolean start;
		long dueAt;
		List<Runnable> afterwards = List.of();
		try {
			long now = Timer.now();
			result = input.apply(now);
			start = !this.starting && this.runner.isSendingNothingLarge() && this.mailboxes.hasNext(now);
			if (start) {
				this.starting = true;
			}
			dueAt = this.mailboxes.dueAt();
			if (!this.deferred.isEmpty()) {
				afterwards = this.deferred;
				this.deferred = new ArrayList<>();
			}
		}
		finally {
			this.lock.unlock();
		}
		this.alarm.setFor(dueAt);
		if (start) {
			AfterFrame.run(this::startThread);
		}
		for (Runnable action : afterwards) {
			try {
				action.run();
			}
			catch (RuntimeException | Error ex) {
				// the other actions, and a turn that the input has started, must still
				// run
				onInternalFailure(ex);
			}
		}
		return result;
	}

	/** Reads the state machines, and neither starts a turn nor runs what is deferred. */
	<T> T read(Supplier<T> query) {
		this.lock.lock();
		try {
			return query.get();
		}
		finally {
			this.lock.unlock();
		}
	}

	void onInternalFailure(Throwable failure) {
		this.runner.notices.log(Level.ERROR, "entities.task-failed", "", "A task of the entities failed: "
				+ Printable.clause(failure)
				+ ". Restart the application if this repeats, and report a bug unless the cause is an OutOfMemoryError",
				failure);
	}

	private void defer(Runnable action) {
		this.deferred.add(action);
	}

	private void startThread() {
		try {
			this.executor.execute(this::work);
		}
		catch (RejectedExecutionException | OutOfMemoryError ex) {
			this.starting = false;
			this.alarm.setFor(Timer.now() + RETRY_MS);
			this.runner.notices.log(this.timer.isClosed() ? Level.DEBUG : Level.WARN, "entities.no-thread",
					describeNoThread(ex));
		}
	}

	static String describeNoThread(Throwable failure) {
		return "No thread is available for entities: " + Printable.clause(failure)
				+ ". Calls wait, and can time out. Raise the limit of threads or memory of this process, "
				+ "or lower clusterboot.entities.concurrency";
	}

	private void work() {
		Runnable interrupt = Thread.currentThread()::interrupt;
		Turn next = call((now) -> {
			this.starting = false;
			return next(interrupt, now);
		});
		while (next != null) {
			Turn turn = next;
			TurnRunner.Outcome outcome = this.runner.run(turn);
			next = call((now) -> {
				((EntityInstance) turn.instance()).thread = null;
				if (outcome instanceof TurnRunner.Pending pending) {
					await(turn, pending);
				}
				else {
					onEnded(turn, ((TurnRunner.Ended) outcome).failure(), now);
				}
				// an interrupt was meant for that turn, and no further one can follow
				Thread.interrupted();
				return next(interrupt, now);
			});
		}
	}

	/** The activation sets the timers again, and no further call may come to cause it. */
	private void onEnded(Turn turn, @Nullable Reply failure, long now) {
		this.mailboxes.onEnded(turn, failure, now);
		if (failure != null && turn.kind() == Turn.Kind.CALL && !turn.isAborted()
				&& turn.call() instanceof ReceivedCall call && turn.instance() instanceof EntityInstance instance
				&& instance.hasTimerWithin(Long.MAX_VALUE)) {
			int timers = instance.cancelTimers();
			Consumer<Reply> onReply = (reply) -> run((later) -> {
				if (!(turn.mailbox().hostedType().instanceOf(instance.id()) instanceof EntityInstance successor
						&& successor.hasTimerWithin(Long.MAX_VALUE))) {
					instance.onDropped(timers);
				}
			});
			this.mailboxes.onCall(turn.mailbox().hostedType(), instance.id(), call.toWakeUp(now + WAKE_UP_MS, onReply),
					now);
		}
	}

	private @Nullable Turn next(Runnable interrupt, long now) {
		Turn turn = this.mailboxes.next(now, this::newInstance);
		if (turn != null) {
			((EntityInstance) turn.instance()).thread = Thread.currentThread();
			turn.interruptWith(interrupt);
			this.onTurn.run();
		}
		return turn;
	}

	private Object newInstance(Turn activation) {
		return new EntityInstance(this, this.types.apply(activation.mailbox().type()), activation.mailbox(),
				activation.token());
	}

	@SuppressWarnings("FutureReturnValueIgnored") // the end of a turn never fails
	private void await(Turn turn, TurnRunner.Pending pending) {
		turn.interruptWith(() -> defer(() -> this.executor.execute(pending.cancel())));
		this.mailboxes.onPending(turn);
		defer(() -> pending.end().thenAccept((ended) -> run((now) -> onEnded(turn, ended.failure(), now))));
	}

}
