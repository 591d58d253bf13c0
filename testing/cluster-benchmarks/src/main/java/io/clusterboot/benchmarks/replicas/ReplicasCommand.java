package io.clusterboot.benchmarks.replicas;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.clusterboot.benchmarks.local.Baseline;
import io.clusterboot.benchmarks.local.BenchmarkCommand;
import io.clusterboot.benchmarks.statistics.PairedRatio;
import org.jspecify.annotations.Nullable;
import org.springframework.util.FileSystemUtils;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Compares systems that all stay up and take short turns in random order, because the
 * speed of a machine changes within seconds.
 */
@Command(name = "replicas", mixinStandardHelpOptions = true, showDefaultValues = true,
		description = "Measures replicas of a Spring Boot application, next to other systems and another build.")
public final class ReplicasCommand extends BenchmarkCommand {

	@Option(names = "--measure", split = ",", description = "The measures.")
	private Set<Measure> measures = EnumSet.allOf(Measure.class);

	@Option(names = "--system", split = ",",
			description = "The systems: ${COMPLETION-CANDIDATES}. By default, all that are available.")
	private @Nullable Set<Contender> systems;

	@Option(names = "--baseline", description = "A built checkout of another commit.")
	private @Nullable Path baseline;

	@Option(names = "--warmup-rounds", description = "The number of earlier rounds that do not count.")
	private int warmupRounds = 60;

	@Option(names = "--rounds", description = "The number of rounds that count.")
	private int rounds = 30;

	@Option(names = "--millis", description = "The duration of a turn.")
	private int millis = 200;

	@Option(names = "--bare", description = "Leaves out the secret and all observations, which Hazelcast lacks.")
	private boolean bare;

	@Option(names = "--java-option", description = "An option for each JVM, in which {name} becomes its name.")
	private List<String> javaOptions = new ArrayList<>();

	private final Map<Contender, Deployment> deployments = new TreeMap<>();

	ReplicasCommand() {
	}

	/**
	 * Returns one table of raw results in Markdown.
	 * @param lines the raw results
	 * @param part the name of a peer, or {@code cpu} for the processor times
	 * @return the table
	 */
	public static String table(List<JsonNode> lines, String part) {
		List<Line> turns = lines.stream().map((line) -> JsonMapper.shared().treeToValue(line, Line.class)).toList();
		Results results = new Results();
		turns.forEach((turn) -> results.add(turn.measure(), turn.system(), turn.figure(), turn.cpuNanos()));
		List<Contender> systems = turns.stream().map(Line::system).distinct().sorted().toList();
		StringWriter table = new StringWriter();
		if (part.equals("cpu")) {
			results.printCpu(systems, new PrintWriter(table));
		}
		else {
			results.printPeer(systems, Contender.valueOf(part), new PrintWriter(table));
		}
		return table.toString().replace(System.lineSeparator(), "\n");
	}

	@Override
	public Integer call() throws IOException {
		require(this.rounds >= PairedRatio.MIN_ROUNDS, "--rounds must be at least " + PairedRatio.MIN_ROUNDS);
		require(this.warmupRounds >= 0, "--warmup-rounds must not be negative");
		require(this.millis > 0, "--millis must be positive");
		require(this.systems == null || this.systems.contains(Contender.baseline) == (this.baseline != null),
				"--baseline and the system baseline need each other");
		List<Contender> chosen = EnumSet.allOf(Contender.class).stream().filter(this::isChosen).toList();
		require(!chosen.isEmpty(), "None of the systems takes one of the measures");
		PrintWriter out = commandLine().getOut();
		Path directory = Files.createTempDirectory("replicas");
		try {
			for (Contender system : chosen) {
				Deployment deployment = new Deployment(system, this.bare);
				this.deployments.put(system, deployment);
				deployment.start(classPath(system, directory), this.javaOptions, directory);
			}
			takeTurns(out).print(chosen, out);
			out.flush();
			return 0;
		}
		finally {
			this.deployments.values().forEach(Deployment::close);
			FileSystemUtils.deleteRecursively(directory);
		}
	}

	private boolean isChosen(Contender system) {
		return (this.systems == null || this.systems.contains(system))
				&& (system != Contender.baseline || this.baseline != null)
				&& this.measures.stream().anyMatch(system::takes);
	}

	private String classPath(Contender system, Path directory) throws IOException {
		String own = System.getProperty("java.class.path");
		if (system != Contender.baseline || this.baseline == null) {
			return own;
		}
		require(Files.isRegularFile(Path.of(own)), "--baseline needs a start with java -jar");
		return Baseline.link(Path.of(own), this.baseline, directory).toString();
	}

	private Results takeTurns(PrintWriter out) throws IOException {
		Results results = new Results();
		for (int round = -this.warmupRounds; round < this.rounds; round++) {
			for (Measure measure : shuffled(this.measures)) {
				Turn turn = new Turn(measure, round, Duration.ofMillis(this.millis));
				Map<Contender, String> figures = new TreeMap<>();
				for (Map.Entry<Contender, Deployment> next : shuffled(this.deployments.entrySet())) {
					if (next.getKey().takes(measure)) {
						long cpuBefore = next.getValue().cpuNanos();
						Figure figure = next.getValue().take(turn);
						if (turn.counts()) {
							long cpuNanos = next.getValue().cpuNanos() - cpuBefore;
							results.add(measure, next.getKey(), figure, cpuNanos);
							record(new Line(round, measure, next.getKey(), figure, cpuNanos));
						}
						figures.put(next.getKey(), measure.format(figure.value()));
					}
				}
				if (!turn.heats()) {
					out.println("round " + round + ", " + measure + ": " + figures);
					out.flush();
				}
			}
		}
		return results;
	}

	private static <T> List<T> shuffled(Collection<T> elements) {
		List<T> list = new ArrayList<>(elements);
		Collections.shuffle(list);
		return list;
	}

	/** A turn that counts, as a line of the raw results. */
	record Line(int round, Measure measure, Contender system, Figure figure, long cpuNanos) {

	}

}
