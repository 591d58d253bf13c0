package io.clusterboot.internal.transport.grpc;

import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

import io.netty.channel.EventLoop;
import org.jspecify.annotations.Nullable;

/**
 * The timer of a conversation, which ticks while it has work and otherwise rests. Ticks
 * fall on multiples of their interval, so that the timers of all conversations wake an
 * event loop together. Only {@link #wake} may be called outside that loop.
 */
final class RestingTimer {

	/** The loops of Netty 4.1 have no clock of their own. */
	private static final boolean HAS_TICKER = Stream.of(EventLoop.class.getMethods())
		.anyMatch((method) -> method.getName().equals("ticker"));

	private final EventLoop loop;

	private final long tickMs;

	private final BooleanSupplier hasWork;

	private final Runnable onTick;

	private final LongSupplier restMs;

	private final Runnable afterRest;

	private final AtomicBoolean resting = new AtomicBoolean();

	private @Nullable Future<?> next;

	private boolean stopped;

	/**
	 * Creates a timer.
	 * @param hasWork whether it must tick. Call {@link #wake} after that has become true
	 * @param restMs returns the length of a rest that begins now
	 * @param afterRest runs if a rest has lasted that long
	 */
	RestingTimer(EventLoop loop, long tickMs, BooleanSupplier hasWork, Runnable onTick, LongSupplier restMs,
			Runnable afterRest) {
		this.loop = loop;
		this.tickMs = tickMs;
		this.hasWork = hasWork;
		this.onTick = onTick;
		this.restMs = restMs;
		this.afterRest = afterRest;
	}

	/** Returns the time until the clock of a loop reaches a multiple of an interval. */
	static long untilMultiple(EventLoop loop, long intervalMs) {
		long nanos = HAS_TICKER ? loop.ticker().nanoTime() : System.nanoTime();
		return intervalMs - Math.floorMod(TimeUnit.NANOSECONDS.toMillis(nanos), intervalMs);
	}

	/** Starts to tick or to rest. */
	void start() {
		// before the question, so that work which comes after it ends the rest
		this.resting.set(true);
		if (this.hasWork.getAsBoolean()) {
			this.resting.set(false);
			schedule(this.onTick, untilMultiple(this.loop, this.tickMs));
		}
		else {
			schedule(this.afterRest, this.restMs.getAsLong());
		}
	}

	/** Ends a rest if there is work, and otherwise begins it anew. */
	void wake() {
		if (this.resting.get() && this.resting.compareAndSet(true, false)) {
			this.loop.execute(this::start);
		}
	}

	void stop() {
		this.stopped = true;
		cancel();
	}

	private void schedule(Runnable task, long delayMs) {
		cancel();
		if (!this.stopped) {
			this.next = this.loop.schedule(() -> {
				this.next = null;
				task.run();
				start();
			}, delayMs, TimeUnit.MILLISECONDS);
		}
	}

	private void cancel() {
		if (this.next != null) {
			this.next.cancel(false);
		}
	}

}
