package io.clusterboot.benchmarks.messaging;

import java.time.Duration;
import java.util.List;
import java.util.function.ToLongBiFunction;

import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * Two nodes of one build, which return the rate of a measure. {@link BuildClassLoader}
 * loads this class, so it is used through interfaces of the JDK.
 */
public final class BuildRates implements ToLongBiFunction<String, Duration>, AutoCloseable {

	static final List<String> MEASURES = List.of("tell_one_way", "ask_1", "ask_64");

	private static final int PAYLOAD_BYTES = 100;

	private final ClusterBootMessaging messaging = new ClusterBootMessaging(false);

	private final MessagingMeasures measures = new MessagingMeasures(this.messaging, PAYLOAD_BYTES);

	@Override
	public long applyAsLong(String measure, Duration duration) {
		try {
			return Math.round(switch (measure) {
				case "tell_one_way" -> this.measures.tell(duration);
				case "ask_1" -> this.measures.askOne(duration, new Histogram(3));
				case "ask_64" -> this.measures.askMany(duration, new ConcurrentHistogram(3));
				default -> throw new IllegalArgumentException("There is no measure " + measure);
			});
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("Interrupted while measuring " + measure, ex);
		}
	}

	@Override
	public void close() {
		this.messaging.close();
	}

}
