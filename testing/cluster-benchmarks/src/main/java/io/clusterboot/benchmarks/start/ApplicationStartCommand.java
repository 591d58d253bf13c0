package io.clusterboot.benchmarks.start;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

import io.clusterboot.benchmarks.local.BenchmarkCommand;
import io.clusterboot.benchmarks.local.FreePorts;
import io.clusterboot.benchmarks.statistics.MedianRange;
import io.clusterboot.benchmarks.statistics.PairedRatio;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.util.ListStatistics;
import org.springframework.util.FileSystemUtils;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/**
 * Measures the costs that the starter adds to the start of a web application. Prints one
 * line of JSON for each start, and for each measure the difference to the plain
 * application in the same round, what a secret adds, and the ratio to a baseline.
 */
@Command(name = "application-start",
		description = "Measures the costs that the starter adds to the start of a web application.",
		mixinStandardHelpOptions = true)
public final class ApplicationStartCommand extends BenchmarkCommand {

	@Option(names = "--rounds", defaultValue = "5",
			description = "The number of starts of each variant. Defaults to ${DEFAULT-VALUE}.")
	private int rounds;

	@Option(names = "--settle", defaultValue = "3",
			description = "The seconds between the start and the measurement of the heap. Defaults to ${DEFAULT-VALUE}.")
	private int settle;

	@Option(names = "--layout", defaultValue = "jar",
			description = "The layout of the application: ${COMPLETION-CANDIDATES}. Defaults to ${DEFAULT-VALUE}.")
	private Layout layout = Layout.jar;

	@Option(names = "--jars",
			description = "The folder of application-start-*.jar. Defaults to the output of the build.")
	private @Nullable Path jars;

	@Option(names = "--baseline",
			description = "The folder of application-start-starter.jar of another build to compare with.")
	private @Nullable Path baseline;

	@Option(names = "--variants", split = ",",
			description = "The variants to start, of ${COMPLETION-CANDIDATES}. Defaults to all that have a jar.")
	private List<Variant> variants = List.of();

	@Option(names = "--java-option", description = "An option for the JVM of the applications. Can be repeated.")
	private List<String> javaOptions = List.of();

	ApplicationStartCommand() {
	}

	@Override
	public Integer call() throws Exception {
		if (this.baseline != null && this.rounds < PairedRatio.MIN_ROUNDS) {
			throw new ParameterException(commandLine(),
					"--baseline needs at least " + PairedRatio.MIN_ROUNDS + " rounds, but --rounds is " + this.rounds);
		}
		Jars packed = Jars.packed((this.jars != null) ? this.jars : Jars.nextToThisJar(), this.baseline);
		if (!packed.variants().containsAll(this.variants)) {
			throw new ParameterException(commandLine(), "The variants of a baseline need --baseline");
		}
		if (this.layout == Layout.jar) {
			measure(packed);
			return 0;
		}
		Path directory = Files.createTempDirectory("application-start");
		try {
			measure(packed.extract(directory));
		}
		finally {
			FileSystemUtils.deleteRecursively(directory);
		}
		return 0;
	}

	private void measure(Jars jars) throws IOException, InterruptedException {
		int seedPort = FreePorts.one();
		try (StartedApplication seed = StartedApplication.start(this.javaOptions, jars.of(Variant.seed),
				List.of("--server.port=0", "--clusterboot.port=" + seedPort))) {
			seed.memoryUsage();
			List<Variant> order = new ArrayList<>(jars.variants());
			order.removeIf((variant) -> !this.variants.isEmpty() && !this.variants.contains(variant));
			for (Variant variant : order) {
				// The first starts read the jars from disk and are not counted.
				start(jars, variant, seedPort, 0);
			}
			Map<Variant, List<ApplicationStart>> starts = new EnumMap<>(Variant.class);
			for (int round = 0; round < this.rounds; round++) {
				for (Variant variant : order) {
					ApplicationStart start = start(jars, variant, seedPort, this.settle);
					starts.computeIfAbsent(variant, (key) -> new ArrayList<>()).add(start);
					printJson(start);
				}
				// No variant always follows the same other one.
				Collections.reverse(order);
			}
			summarize(starts);
		}
	}

	private ApplicationStart start(Jars jars, Variant variant, int seedPort, int settle)
			throws IOException, InterruptedException {
		try (StartedApplication application = StartedApplication.start(this.javaOptions, jars.of(variant),
				variant.arguments(seedPort))) {
			Thread.sleep(Duration.ofSeconds(settle).toMillis());
			return ApplicationStart.of(variant, application.start(), application.memoryUsage());
		}
	}

	private void summarize(Map<Variant, List<ApplicationStart>> starts) {
		ApplicationStart.MEASURES.forEach((name, measure) -> {
			Map<Variant, List<Long>> values = new EnumMap<>(Variant.class);
			starts
				.forEach((variant, rounds) -> values.put(variant, rounds.stream().map(measure::applyAsLong).toList()));
			values.keySet().forEach((variant) -> printJson(summary(name, variant, values)));
		});
	}

	private Map<String, Object> summary(String name, Variant variant, Map<Variant, List<Long>> values) {
		List<Long> own = Objects.requireNonNull(values.get(variant));
		Map<String, Object> line = new LinkedHashMap<>();
		line.put("measure", name);
		line.put("layout", this.layout);
		line.put("variant", variant);
		line.put("total", MedianRange.of(own));
		List<Long> plain = values.get(Variant.plain);
		if (variant != Variant.plain && plain != null) {
			line.put("added", MedianRange.of(differences(plain, own)));
		}
		variant.withoutSecret()
			.map(values::get)
			.filter((other) -> other.size() >= PairedRatio.MIN_ROUNDS)
			.ifPresent((other) -> line.put("addedBySecret", Mean.of(differences(other, own))));
		variant.baseline().map(values::get).ifPresent((other) -> line.put("toBaseline", PairedRatio.of(own, other)));
		if (plain != null) {
			variant.baseline()
				.map(values::get)
				.ifPresent((other) -> line.put("addedToBaseline", ratioOfAdded(plain, own, other)));
		}
		return line;
	}

	/** Divides the sums, as the difference in a single round may be 0 or less. */
	static double ratioOfAdded(List<Long> plain, List<Long> own, List<Long> baseline) {
		double added = differences(plain, own).stream().mapToLong(Long::longValue).sum();
		double addedByBaseline = differences(plain, baseline).stream().mapToLong(Long::longValue).sum();
		return Math.round(1000 * added / addedByBaseline) / 1000.0;
	}

	private static List<Long> differences(List<Long> plain, List<Long> others) {
		return IntStream.range(0, plain.size()).mapToObj((round) -> others.get(round) - plain.get(round)).toList();
	}

	/**
	 * The mean of the rounds.
	 *
	 * @param low the lower limit of the 95 % confidence interval
	 * @param mean the arithmetic mean
	 * @param high the upper limit of the 95 % confidence interval
	 */
	record Mean(long low, long mean, long high) {

		static Mean of(List<Long> values) {
			ListStatistics statistics = new ListStatistics(values.stream().mapToLong(Long::longValue).toArray());
			double[] interval = statistics.getConfidenceIntervalAt(0.95);
			return new Mean(Math.round(interval[0]), Math.round(statistics.getMean()), Math.round(interval[1]));
		}

	}

	/** The layouts of the application. */
	enum Layout {

		/** The packed jar. */
		jar,

		/** The extracted jar. */
		extracted

	}

}
