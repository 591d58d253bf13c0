package io.clusterboot.benchmarks.cache;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.clusterboot.benchmarks.local.BenchmarkCommand;
import io.clusterboot.benchmarks.statistics.MedianRange;
import io.clusterboot.benchmarks.statistics.PairedRatio;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/**
 * Runs {@link CacheHitBenchmark} with and without the property in turns, each time in a
 * new JVM. Prints one line of JSON for each JVM, and one with the ratio.
 */
@Command(name = "cache-hit", mixinStandardHelpOptions = true,
		description = "Compares a hit through @Cacheable with and without clusterboot.cache.names.")
public final class CacheHitCommand extends BenchmarkCommand {

	private static final double AIM = 1.2;

	@Option(names = "--rounds", defaultValue = "8",
			description = "The number of JVMs for each variant. Defaults to ${DEFAULT-VALUE}.")
	private int rounds;

	@Option(names = "--warmup", defaultValue = "8",
			description = "The warm-up of each JVM in seconds. Defaults to ${DEFAULT-VALUE}.")
	private int warmup;

	@Option(names = "--seconds", defaultValue = "3",
			description = "The duration of the measure in each JVM. Defaults to ${DEFAULT-VALUE}.")
	private int seconds;

	@Option(names = "--java-option", description = "An option for the JVM of the applications. Can be repeated.")
	private List<String> javaOptions = List.of();

	CacheHitCommand() {
	}

	@Override
	public Integer call() throws RunnerException {
		if (this.rounds < PairedRatio.MIN_ROUNDS || this.seconds < 1 || this.warmup < 0) {
			throw new ParameterException(commandLine(), "--rounds must be at least " + PairedRatio.MIN_ROUNDS
					+ ", --seconds at least 1, and --warmup at least 0");
		}
		List<Long> listed = new ArrayList<>();
		List<Long> unlisted = new ArrayList<>();
		for (int round = 0; round < this.rounds; round++) {
			// neither variant is always the first
			for (boolean variant : List.of(round % 2 != 0, round % 2 == 0)) {
				(variant ? listed : unlisted).add(measureNanos(variant));
			}
		}
		PairedRatio ratio = PairedRatio.of(listed, unlisted);
		printJson(new Comparison(MedianRange.of(unlisted), MedianRange.of(listed), ratio, "at most " + AIM,
				ratio.mean() <= AIM));
		return 0;
	}

	private long measureNanos(boolean listed) throws RunnerException {
		Options options = new OptionsBuilder().include(CacheHitBenchmark.class.getName())
			.param("listed", Boolean.toString(listed))
			.forks(1)
			.jvmArgsAppend(this.javaOptions.toArray(String[]::new))
			.warmupIterations(this.warmup)
			.warmupTime(TimeValue.seconds(1))
			.measurementIterations(this.seconds)
			.measurementTime(TimeValue.seconds(1))
			.addProfiler(GCProfiler.class)
			.verbosity(VerboseMode.SILENT)
			.shouldFailOnError(true)
			.build();
		RunResult result = new Runner(options).runSingle();
		long nanos = Math.round(result.getPrimaryResult().getScore());
		double bytes = Objects.requireNonNull(result.getSecondaryResults().get("gc.alloc.rate.norm")).getScore();
		printJson(new Hit(listed, nanos, Math.round(bytes)));
		return nanos;
	}

	/** The line of the output for one JVM. */
	record Hit(boolean listed, long nanos, long allocatedBytes) {
	}

	/** The last line of the output. */
	record Comparison(MedianRange unlistedNanos, MedianRange listedNanos, PairedRatio ratio, String aim, boolean met) {
	}

}
