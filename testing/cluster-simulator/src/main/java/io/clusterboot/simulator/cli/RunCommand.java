package io.clusterboot.simulator.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;

import io.clusterboot.simulator.run.Result;
import io.clusterboot.simulator.run.Simulation;
import io.clusterboot.simulator.scenario.Scenario;
import io.clusterboot.simulator.scenario.Scenarios;
import io.clusterboot.simulator.schedule.InvalidScheduleException;
import io.clusterboot.simulator.schedule.Schedule;
import io.clusterboot.simulator.schedule.ScheduleReader;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Runs a scenario, or a schedule from a file, with one or more seeds.
 */
@Command(name = "run", description = "Runs a scenario or a schedule from a file.", mixinStandardHelpOptions = true)
final class RunCommand implements Callable<Integer> {

	private static final double MINUTE = 60_000;

	@Spec
	private CommandSpec spec = CommandSpec.create();

	@ArgGroup(multiplicity = "1")
	private Target target = new Target();

	@Option(names = "--nodes", paramLabel = "N", description = "The number of nodes. Defaults to that of the scenario.")
	private int nodes;

	@Option(names = "--seed", paramLabel = "S", description = "The seed of all random choices. Defaults to 1.")
	private @Nullable Long seed;

	@Option(names = "--seeds", paramLabel = "FROM-TO", converter = SeedRange.Converter.class,
			description = "Runs once for each of these seeds.")
	private @Nullable SeedRange seeds;

	@Option(names = "--minutes", paramLabel = "M",
			description = "The length of the run in virtual minutes. Defaults to that of the scenario.")
	private double minutes;

	@Option(names = "--set", paramLabel = "PROPERTY=VALUE",
			description = "A setting of all nodes, such as clusterboot.quorum.mode=none. Can be repeated.")
	private Map<String, String> settings = new LinkedHashMap<>();

	@Option(names = "--json", description = "Prints one line of JSON for each run.")
	private boolean json;

	@Option(names = "--trace", paramLabel = "FILE",
			description = "Writes a trace of all messages, changes and events, starting with the first fault.")
	private @Nullable Path trace;

	@Option(names = "--threads", paramLabel = "T",
			description = "The number of parallel runs. Defaults to the number of processors.")
	private int threads = Runtime.getRuntime().availableProcessors();

	@Option(names = "--no-shrink", description = "Does not search for a smaller schedule if a random schedule fails.")
	private boolean noShrink;

	/** The scenario or the file to run. */
	static final class Target {

		@Parameters(index = "0", paramLabel = "SCENARIO",
				description = "The name of a scenario. The 'list' command shows all names.")
		private @Nullable String scenario;

		@Option(names = "--file", paramLabel = "FILE", description = "A schedule in YAML.")
		private @Nullable Path file;

	}

	@Override
	public Integer call() {
		check();
		Scenario scenario = scenario();
		RunRequest request = new RunRequest(scenario, this.target.file, this.nodes, Math.round(this.minutes * MINUTE),
				this.settings);
		SeedRange range = (this.seeds != null) ? this.seeds : SeedRange.only((this.seed != null) ? this.seed : 1);
		// reject an invalid schedule before the run
		request.schedule(range.from());
		ResultPrinter printer = new ResultPrinter(out(), err(), request, this.json, range.isOne(), !this.noShrink);
		if (this.trace != null) {
			printer.accept(trace(request, range.from(), this.trace));
		}
		else {
			new SeedRunner(request::schedule, this.threads).run(range, printer);
		}
		return printer.end();
	}

	private void check() {
		if (this.seed != null && this.seeds != null) {
			throw usageError("Use either --seed or --seeds");
		}
		if (this.trace != null && this.seeds != null && !this.seeds.isOne()) {
			throw usageError("--trace supports only a single run: use --seed instead of --seeds");
		}
		if (this.nodes < 0 || this.minutes < 0 || this.threads < 1) {
			throw usageError("--nodes, --minutes and --threads must be greater than 0");
		}
	}

	private Scenario scenario() {
		Path file = this.target.file;
		if (file != null) {
			return Scenario.fixed(read(file));
		}
		String name = String.valueOf(this.target.scenario);
		return Scenarios.find(name)
			.orElseThrow(() -> usageError("There is no scenario '" + name + "'. Available scenarios: "
					+ Scenarios.all().stream().map(Scenario::name).toList()));
	}

	private Schedule read(Path file) {
		try {
			return ScheduleReader.read(Files.readString(file));
		}
		catch (InvalidScheduleException ex) {
			throw usageError(file + ": " + ex.getMessage());
		}
		catch (NoSuchFileException ex) {
			throw usageError("There is no file " + file);
		}
		catch (IOException ex) {
			throw usageError("The file " + file + " cannot be read: " + ex.getMessage());
		}
	}

	private static Result trace(RunRequest request, long ofSeed, Path file) {
		StringBuilder lines = new StringBuilder();
		Result result = Simulation.runWithTrace(request.schedule(ofSeed), ofSeed,
				(line) -> lines.append(line).append('\n'));
		write(file, lines.toString());
		return result;
	}

	private static void write(Path file, String text) {
		try {
			Files.writeString(file, text);
		}
		catch (IOException ex) {
			throw new UncheckedIOException("The file " + file + " cannot be written", ex);
		}
	}

	private ParameterException usageError(String message) {
		return new ParameterException(this.spec.commandLine(), message);
	}

	private PrintWriter out() {
		return this.spec.commandLine().getOut();
	}

	private PrintWriter err() {
		return this.spec.commandLine().getErr();
	}

}
