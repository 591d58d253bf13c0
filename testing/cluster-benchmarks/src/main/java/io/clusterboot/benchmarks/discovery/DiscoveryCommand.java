package io.clusterboot.benchmarks.discovery;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.clusterboot.benchmarks.discovery.Trial.Plan;
import io.clusterboot.benchmarks.local.BenchmarkCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Compares the discovery of Cluster Boot with Eureka. The contenders take turns.
 */
@Command(name = "discovery", mixinStandardHelpOptions = true, showDefaultValues = true,
		description = "Counts the requests that fail while services behind a gateway restart, freeze or are killed.")
public final class DiscoveryCommand extends BenchmarkCommand {

	/** Each route needs requests during the warm-up. */
	private static final int MIN_RATE = 10;

	@Option(names = "--system", split = ",", description = "The contenders: ${COMPLETION-CANDIDATES}.")
	private List<Contender> systems = List.of(Contender.clusterboot, Contender.tuned);

	@Option(names = "--event", split = ",", description = "The events: ${COMPLETION-CANDIDATES}.")
	private List<Event> events = List.of(Event.values());

	@Option(names = "--repetitions", description = "The trials of each contender.")
	private int repetitions = 3;

	@Option(names = "--rate", description = "The requests a second.")
	private int rate = 50;

	@Option(names = "--limit", description = "The seconds after an event at which its observation is given up.")
	private int limit = 100;

	@Option(names = "--java-option", description = "An option for each JVM, such as a property of a contender.")
	private List<String> javaOptions = new ArrayList<>();

	@Option(names = "--logs", description = "The folder for the logs and the failed requests.")
	private Path logs = Path.of("target", "discovery");

	DiscoveryCommand() {
	}

	/**
	 * Returns one table of raw results in Markdown.
	 * @param results the raw results
	 * @param part {@code failed}, {@code times} or {@code totals}
	 * @return the table
	 */
	public static String table(List<JsonNode> results, String part) {
		Results tables = new Results(
				results.stream().map((line) -> JsonMapper.shared().treeToValue(line, Outcome.class)).toList());
		return switch (part) {
			case "failed" -> tables.failed();
			case "times" -> tables.times();
			case "totals" -> tables.totals();
			default -> throw new IllegalArgumentException("The results of discovery have no part " + part);
		};
	}

	@Override
	public Integer call() throws IOException, InterruptedException {
		require(this.repetitions > 0 && this.limit > 0, "--repetitions and --limit must be positive");
		require(this.rate >= MIN_RATE, "--rate must be at least " + MIN_RATE);
		List<Event> inOrder = this.events.stream().distinct().sorted().toList();
		for (int repetition = 1; repetition <= this.repetitions; repetition++) {
			for (Contender system : this.systems) {
				Trial.run(new Plan(system, inOrder, this.rate, Duration.ofSeconds(this.limit), this.javaOptions,
						this.logs.resolve(system + "-" + repetition)), this::printJson);
			}
		}
		return 0;
	}

}
