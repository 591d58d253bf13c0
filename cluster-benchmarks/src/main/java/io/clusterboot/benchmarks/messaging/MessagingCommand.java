package io.clusterboot.benchmarks.messaging;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

import io.clusterboot.benchmarks.local.BenchmarkCommand;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures the rate and the latency of messages between two nodes. Prints one line of
 * JSON for each measure.
 */
@Command(name = "messaging", description = "Measures the rate and the latency of messages between two nodes.",
		mixinStandardHelpOptions = true)
public final class MessagingCommand extends BenchmarkCommand {

	@Option(names = "--system", required = true, description = "The system: ${COMPLETION-CANDIDATES}.")
	private System system = System.clusterboot;

	@Option(names = "--payload", defaultValue = "100",
			description = "The size of a payload in bytes. Defaults to ${DEFAULT-VALUE}.")
	private int payload;

	@Option(names = "--seconds", defaultValue = "5",
			description = "The duration of each measure. Defaults to ${DEFAULT-VALUE}.")
	private int seconds;

	@Option(names = "--warmup", defaultValue = "5",
			description = "The warm-up in seconds before each measure. Defaults to ${DEFAULT-VALUE}.")
	private int warmup;

	@Option(names = "--direct", description = "Runs the handlers of clusterboot on the event-loop threads.")
	private boolean direct;

	MessagingCommand() {
	}

	@Override
	public Integer call() throws Exception {
		try (MessagingSystem messaging = start()) {
			MessagingMeasures measures = new MessagingMeasures(messaging, this.payload);
			Duration warmup = Duration.ofSeconds(this.warmup);
			Duration duration = Duration.ofSeconds(this.seconds);
			measures.tell(warmup);
			print("tell_one_way", measures.tell(duration), null);
			measures.askOne(warmup, new Histogram(3));
			Histogram one = new Histogram(3);
			print("ask_1", measures.askOne(duration, one), one);
			measures.askMany(warmup, new ConcurrentHistogram(3));
			Histogram many = new ConcurrentHistogram(3);
			print("ask_" + MessagingMeasures.MAX_OUTSTANDING, measures.askMany(duration, many), many);
		}
		return 0;
	}

	private MessagingSystem start() throws IOException {
		return switch (this.system) {
			case clusterboot -> new ClusterBootMessaging(this.direct);
			case pekko -> new PekkoMessaging();
			case grpc -> new GrpcMessaging();
		};
	}

	private void print(String measure, double rate, @Nullable Histogram latencies) {
		Map<String, Object> line = new LinkedHashMap<>();
		line.put("system", this.system.name());
		line.put("direct", this.direct);
		line.put("measure", measure);
		line.put("payloadBytes", this.payload);
		line.put("perSecond", Math.round(rate));
		if (latencies != null) {
			line.put("p50Micros", latencies.getValueAtPercentile(50) / 1000.0);
			line.put("p99Micros", latencies.getValueAtPercentile(99) / 1000.0);
		}
		printJson(line);
	}

	/** The measured systems. */
	enum System {

		clusterboot, pekko, grpc

	}

}
