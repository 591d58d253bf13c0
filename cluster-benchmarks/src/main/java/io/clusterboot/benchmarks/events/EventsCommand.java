package io.clusterboot.benchmarks.events;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import io.clusterboot.benchmarks.local.BenchmarkCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/**
 * Measures messages from one publisher to four subscriber processes. All systems stay up
 * and take turns, because the speed of a machine changes within seconds. Prints lines of
 * JSON: each round, the medians of each system, and the ratios.
 */
@Command(name = "events", mixinStandardHelpOptions = true,
		description = { "Measures messages from one publisher to four subscriber processes.",
				"Starts redis-server and nats-server from the PATH. Exits with 1 if a round is invalid." })
public final class EventsCommand extends BenchmarkCommand {

	private static final int MAX_SECONDS = 100;

	private static final int MAX_FIXED_RATE = 100_000;

	@Option(names = "--system", split = ",", description = "The systems: ${COMPLETION-CANDIDATES}. Defaults to all.")
	private Set<EventSystem> systems = EnumSet.allOf(EventSystem.class);

	@Option(names = "--rounds", defaultValue = "7", description = "The number of rounds. Defaults to ${DEFAULT-VALUE}.")
	private int rounds;

	@Option(names = "--warmup-rounds", defaultValue = "30",
			description = "The number of earlier rounds that do not count. Defaults to ${DEFAULT-VALUE}.")
	private int warmupRounds;

	@Option(names = "--seconds", defaultValue = "2",
			description = "The duration of each of the two measures in a round. Defaults to ${DEFAULT-VALUE}.")
	private int seconds;

	@Option(names = "--fixed-rate", defaultValue = "1000",
			description = "The messages per second while times are measured. Defaults to ${DEFAULT-VALUE}.")
	private int fixedRate;

	@Option(names = "--window", defaultValue = "30000",
			description = "By how many messages the publisher may lead the slowest subscriber. Defaults to ${DEFAULT-VALUE}.")
	private int window;

	@Option(names = "--java-option", description = "An option for the JVMs of publishers and subscribers, in which "
			+ Deployment.NAME_PLACEHOLDER + " stands for the name of the process. Can be repeated.")
	private List<String> javaOptions = List.of();

	EventsCommand() {
	}

	@Override
	public Integer call() throws IOException, InterruptedException {
		requireRange("--rounds", this.rounds, 1, Integer.MAX_VALUE);
		requireRange("--warmup-rounds", this.warmupRounds, 0, Integer.MAX_VALUE);
		requireRange("--seconds", this.seconds, 1, MAX_SECONDS);
		requireRange("--fixed-rate", this.fixedRate, 1, MAX_FIXED_RATE);
		requireRange("--window", this.window, Publisher.BURST_MESSAGES, Integer.MAX_VALUE);
		List<ServerProgram> servers = this.systems.stream().map(EventSystem::server).flatMap(Optional::stream).toList();
		for (ServerProgram server : servers) {
			if (server.find().isEmpty()) {
				commandLine().getErr().println(server.howToInstall());
				return ExitCode.USAGE;
			}
			printJson(Map.of("server", server.version()));
		}
		Map<EventSystem, List<Round>> results = measure();
		printSummaries(results);
		return results.values().stream().flatMap(List::stream).allMatch(Round::valid) ? ExitCode.OK : ExitCode.SOFTWARE;
	}

	private void requireRange(String option, int value, int min, int max) {
		if (value < min || value > max) {
			throw new ParameterException(commandLine(),
					option + " must be " + ((value < min) ? "at least " + min : "at most " + max));
		}
	}

	private Map<EventSystem, List<Round>> measure() throws IOException, InterruptedException {
		Load load = new Load(this.seconds * 1000L, this.window, this.fixedRate);
		List<Deployment> deployments = new ArrayList<>();
		try {
			for (EventSystem system : this.systems) {
				Deployment deployment = new Deployment(system, this.javaOptions);
				deployments.add(deployment);
				deployment.start(load.forWarmup().timedMessages());
			}
			return takeTurns(new ArrayList<>(deployments), load);
		}
		finally {
			deployments.forEach(Deployment::close);
		}
	}

	private Map<EventSystem, List<Round>> takeTurns(List<Deployment> order, Load load) throws IOException {
		Map<EventSystem, List<Round>> results = new EnumMap<>(EventSystem.class);
		for (int round = -this.warmupRounds; round < this.rounds; round++) {
			for (Deployment deployment : order) {
				Round figures = deployment.measure((round < 0) ? load.forWarmup() : load);
				printJson(new RoundLine(deployment.system(), round < 0, figures));
				if (round >= 0) {
					results.computeIfAbsent(deployment.system(), (system) -> new ArrayList<>()).add(figures);
				}
			}
			// no system always follows the same other one
			Collections.shuffle(order);
		}
		return results;
	}

	private void printSummaries(Map<EventSystem, List<Round>> results) {
		Map<EventSystem, Summary> summaries = new EnumMap<>(EventSystem.class);
		results
			.forEach((system, all) -> Summary.of(system, all).ifPresent((summary) -> summaries.put(system, summary)));
		summaries.values().forEach(this::printJson);
		Summary own = summaries.remove(EventSystem.clusterboot);
		if (own != null) {
			summaries.values().forEach((other) -> own.against(other).forEach(this::printJson));
		}
	}

	/** The line of the output for one round. */
	record RoundLine(EventSystem system, boolean warmup, Round round) {
	}

}
