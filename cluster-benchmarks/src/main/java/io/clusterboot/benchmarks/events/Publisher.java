package io.clusterboot.benchmarks.events;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

import org.HdrHistogram.Histogram;

/**
 * Takes the measures of all systems, with one thread.
 */
final class Publisher {

	private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

	private static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);

	private static final long POLL_NANOS = TimeUnit.MICROSECONDS.toNanos(500);

	private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

	/** The messages between two looks at the clock and at the window. */
	static final int BURST_MESSAGES = 100;

	private final EventClient client;

	private final Scoreboard scoreboard;

	private final Duration lossTimeout;

	private long next;

	/**
	 * Creates a publisher.
	 * @param client the client
	 * @param scoreboard the reports of the subscribers
	 * @param lossTimeout the time after which an awaited message counts as lost
	 */
	Publisher(EventClient client, Scoreboard scoreboard, Duration lossTimeout) {
		this.client = client;
		this.scoreboard = scoreboard;
		this.lossTimeout = lossTimeout;
	}

	/** Publishes single messages until one reaches all subscribers. */
	void awaitSubscribers() throws TimeoutException {
		long start = System.nanoTime();
		do {
			if (System.nanoTime() - start > START_TIMEOUT.toNanos()) {
				throw new TimeoutException("No message reached all subscribers in " + START_TIMEOUT.toSeconds() + " s");
			}
			this.next = Messages.nextSeries(this.next);
			publish(false);
		}
		while (!awaitProgress(this.next, PROBE_INTERVAL));
	}

	Round measure(Load load) {
		long faults = this.scoreboard.faults();
		OptionalLong perSecond = measureRate(load);
		Histogram micros = new Histogram(3);
		if (perSecond.isEmpty() || !measureTimes(load, micros) || this.scoreboard.faults() != faults) {
			return Round.INVALID;
		}
		return new Round(true, perSecond.getAsLong(), micros.getValueAtPercentile(50), micros.getValueAtPercentile(99));
	}

	/** Returns the rate up to the arrival of the last message, if that arrives. */
	private OptionalLong measureRate(Load load) {
		long first = Messages.nextSeries(this.next);
		this.next = first;
		long limit = first + load.window();
		long start = System.nanoTime();
		do {
			if (this.next + BURST_MESSAGES > limit) {
				if (!awaitProgress(this.next + BURST_MESSAGES - load.window(), this.lossTimeout)) {
					return OptionalLong.empty();
				}
				limit = this.scoreboard.progress() + load.window();
			}
			publishBurst();
		}
		while (System.nanoTime() - start < TimeUnit.MILLISECONDS.toNanos(load.millis()));
		if (!awaitProgress(this.next, this.lossTimeout)) {
			return OptionalLong.empty();
		}
		return OptionalLong.of((this.next - first) * SECOND_NANOS / (System.nanoTime() - start));
	}

	private void publishBurst() {
		for (int i = 0; i < BURST_MESSAGES; i++) {
			publish(false);
		}
	}

	/** Records the times to the last listener, and returns whether the last arrived. */
	private boolean measureTimes(Load load, Histogram micros) {
		this.next = Messages.nextSeries(this.next);
		long[] sentMicros = new long[load.timedMessages()];
		long start = System.nanoTime();
		for (int i = 0; i < sentMicros.length; i++) {
			sleepUntil(start + i * SECOND_NANOS / load.fixedRate());
			sentMicros[i] = Scoreboard.nowMicros();
			publish(true);
			this.client.flush();
		}
		if (!awaitProgress(this.next, this.lossTimeout)) {
			return false;
		}
		for (int i = 0; i < sentMicros.length; i++) {
			// a lost message has the arrival of an earlier round
			micros.recordValue(Math.max(0, this.scoreboard.lastArrivalMicros(i) - sentMicros[i]));
		}
		return true;
	}

	private void publish(boolean timed) {
		this.client.publish(Messages.create(this.next++, timed));
	}

	private static void sleepUntil(long nanos) {
		for (long left = nanos - System.nanoTime(); left > 0; left = nanos - System.nanoTime()) {
			LockSupport.parkNanos(left);
		}
	}

	private boolean awaitProgress(long sequence, Duration timeout) {
		if (this.scoreboard.progress() < sequence) {
			this.client.flush();
		}
		long start = System.nanoTime();
		while (this.scoreboard.progress() < sequence) {
			if (System.nanoTime() - start > timeout.toNanos()) {
				return false;
			}
			LockSupport.parkNanos(POLL_NANOS);
		}
		return true;
	}

}
