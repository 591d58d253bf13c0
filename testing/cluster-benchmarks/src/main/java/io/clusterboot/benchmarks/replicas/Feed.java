package io.clusterboot.benchmarks.replicas;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;

import io.clusterboot.benchmarks.statistics.MedianRange;

/**
 * Sends numbered items one way, and measures their arrival at listeners.
 */
final class Feed {

	/** The most items on their way, because each system limits its buffers. */
	private static final int WINDOW = 10_000;

	private static final int BATCH = 1000;

	private final Scoreboard scoreboard;

	private final List<Integer> rows;

	private long sent;

	Feed(Scoreboard scoreboard, List<Integer> rows) {
		this.scoreboard = scoreboard;
		this.rows = rows;
	}

	/**
	 * Measures the median time from the start of a burst until all listeners have its
	 * last item. The sender sleeps after each burst, so that it does not disturb the
	 * listeners, and the next burst finds the system idle.
	 */
	Figure time(Turn turn, int size, int heatingSize, int pauseMillis, Consumer<Item> sender)
			throws InterruptedException {
		List<Long> times = new ArrayList<>();
		long end = System.nanoTime() + turn.duration().toNanos();
		do {
			List<Item> burst = next(turn.heats() ? heatingSize : size);
			long start = System.nanoTime();
			burst.forEach(sender);
			Thread.sleep(turn.heats() ? 0 : pauseMillis);
			times.add(this.scoreboard.await(this.rows, this.sent) - start);
		}
		while (System.nanoTime() - end < 0);
		return new Figure(MedianRange.of(times).median(), times.size());
	}

	/** Measures the peak rate, up to the arrival of the last item. */
	Figure rate(Duration duration, Consumer<List<Item>> sender) {
		long before = this.sent;
		long start = System.nanoTime();
		do {
			sender.accept(next(BATCH));
			this.scoreboard.await(this.rows, this.sent + BATCH - WINDOW);
		}
		while (System.nanoTime() - start < duration.toNanos());
		return Figure.rate(this.sent - before, this.scoreboard.await(this.rows, this.sent) - start);
	}

	private List<Item> next(int size) {
		return LongStream.range(0, size).mapToObj((i) -> new Item(0, ++this.sent, Replica.CALLER)).toList();
	}

}
