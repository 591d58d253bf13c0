package io.clusterboot.internal.transport.grpc;

import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

import io.clusterboot.internal.logging.Lateness;
import io.clusterboot.internal.transport.NodeMonitor;

/**
 * Detects that the event loops are overloaded. Twice a second, it schedules a task on one
 * of them and measures its delay. A node that receives late must not consider others
 * silent.
 */
final class EventLoopLagMonitor {

	private static final long INTERVAL_MS = 500;

	/** A shorter delay is usual on a busy machine. */
	private static final long TOLERANCE_MS = 200;

	private final ScheduledExecutorService loops;

	private final LongConsumer onLag;

	private final NodeMonitor monitor;

	private volatile boolean stopped;

	/**
	 * Creates a monitor.
	 * @param loops the event loops
	 * @param onLag called on such a loop with its delay in ms
	 * @param monitor receives each measurement
	 */
	EventLoopLagMonitor(ScheduledExecutorService loops, LongConsumer onLag, NodeMonitor monitor) {
		this.monitor = monitor;
		this.loops = loops;
		this.onLag = onLag;
	}

	void start() {
		long due = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(INTERVAL_MS);
		Future<?> unused = this.loops.schedule(() -> measure(due), INTERVAL_MS, TimeUnit.MILLISECONDS);
	}

	void stop() {
		this.stopped = true;
	}

	private void measure(long due) {
		if (this.stopped) {
			return;
		}
		long nanos = System.nanoTime() - due;
		this.monitor.onEventLoopLag(nanos);
		long millis = TimeUnit.NANOSECONDS.toMillis(nanos);
		Lateness.PROCESS.record(millis);
		if (millis > TOLERANCE_MS) {
			this.onLag.accept(millis);
		}
		start();
	}

}
