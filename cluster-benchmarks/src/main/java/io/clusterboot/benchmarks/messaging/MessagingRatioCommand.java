package io.clusterboot.benchmarks.messaging;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongBiFunction;

import io.clusterboot.benchmarks.local.BenchmarkCommand;
import io.clusterboot.benchmarks.statistics.PairedRatio;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/**
 * Measures this build and another one in one JVM, in short turns, because the speed of a
 * machine changes within seconds. Prints one line of JSON for each measure, with the
 * ratio of the rates.
 */
@Command(name = "messaging-ratio", description = "Compares the rates of messages with those of another build.",
		mixinStandardHelpOptions = true)
public final class MessagingRatioCommand extends BenchmarkCommand {

	@Option(names = "--baseline", required = true,
			description = "The benchmarks.jar or the class path of the other build.")
	private String baseline = "";

	@Option(names = "--rounds", defaultValue = "100",
			description = "The number of turns of each build in each measure. Defaults to ${DEFAULT-VALUE}.")
	private int rounds;

	@Option(names = "--millis", defaultValue = "200",
			description = "The duration of a turn. Defaults to ${DEFAULT-VALUE}.")
	private int millis;

	@Option(names = "--warmup", defaultValue = "6",
			description = "The warm-up of each build in seconds before each measure. Defaults to ${DEFAULT-VALUE}.")
	private int warmup;

	MessagingRatioCommand() {
	}

	@Override
	public Integer call() throws Exception {
		require(this.rounds >= PairedRatio.MIN_ROUNDS, "--rounds must be at least " + PairedRatio.MIN_ROUNDS);
		if (!Files.exists(Path.of(this.baseline.split(File.pathSeparator, -1)[0]))) {
			throw new ParameterException(commandLine(), "--baseline is no file: " + this.baseline);
		}
		try (Build present = Build.start(System.getProperty("java.class.path"));
				Build other = Build.start(this.baseline)) {
			for (String measure : BuildRates.MEASURES) {
				present.rate(measure, Duration.ofSeconds(this.warmup));
				other.rate(measure, Duration.ofSeconds(this.warmup));
				printJson(compare(measure, present, other));
			}
		}
		return 0;
	}

	private Result compare(String measure, Build present, Build other) {
		Duration turn = Duration.ofMillis(this.millis);
		List<Long> rates = new ArrayList<>();
		List<Long> others = new ArrayList<>();
		for (int round = 0; round < this.rounds; round++) {
			// neither build is always the first
			if (round % 2 == 0) {
				rates.add(present.rate(measure, turn));
			}
			others.add(other.rate(measure, turn));
			if (round % 2 != 0) {
				rates.add(present.rate(measure, turn));
			}
		}
		return new Result(measure, PairedRatio.of(rates, others), mean(rates), mean(others));
	}

	private static long mean(List<Long> rates) {
		return rates.stream().mapToLong(Long::longValue).sum() / rates.size();
	}

	/** The {@link BuildRates} of a build. Its class loader outlives their threads. */
	private record Build(Object rates) implements AutoCloseable {

		static Build start(String classPath) throws IOException, ReflectiveOperationException {
			ClassLoader loader = new BuildClassLoader(classPath);
			Thread thread = Thread.currentThread();
			ClassLoader before = thread.getContextClassLoader();
			// libraries find their providers with it
			thread.setContextClassLoader(loader);
			try {
				return new Build(loader.loadClass(BuildRates.class.getName()).getConstructor().newInstance());
			}
			finally {
				thread.setContextClassLoader(before);
			}
		}

		@SuppressWarnings("unchecked")
		long rate(String measure, Duration duration) {
			return ((ToLongBiFunction<String, Duration>) this.rates).applyAsLong(measure, duration);
		}

		@Override
		public void close() throws Exception {
			((AutoCloseable) this.rates).close();
		}

	}

	/** One line of the output. */
	record Result(String measure, PairedRatio ratio, long perSecond, long baselinePerSecond) {
	}

}
