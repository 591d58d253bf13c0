package io.clusterboot.benchmarks.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

import io.clusterboot.benchmarks.local.BenchmarkCommand;
import io.clusterboot.benchmarks.membership.Measure;
import io.clusterboot.benchmarks.membership.MeasureOptions;
import io.clusterboot.benchmarks.membership.MeasuredSystem;
import io.clusterboot.benchmarks.membership.Profile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Measures several systems in alternation, prints a comparison and writes it to the
 * documentation.
 */
@Command(name = "compare", description = "Measures several systems in alternation and compares them.",
		mixinStandardHelpOptions = true)
public final class CompareCommand extends BenchmarkCommand {

	private static final String CHARTS = "charts";

	private final Function<CompareCommand, Runner> runners;

	@Option(names = "--systems", split = ",", defaultValue = "clusterboot,pekko,scalecube,jgroups,hazelcast",
			description = "The systems in the order of their runs. Defaults to ${DEFAULT-VALUE}.")
	private List<MeasuredSystem> systems = List.of();

	@Option(names = "--nodes", split = ",", defaultValue = "10,25",
			description = "The numbers of nodes. Defaults to ${DEFAULT-VALUE}.")
	private List<Integer> nodes = List.of();

	@Option(names = "--profiles", split = ",", defaultValue = "default,tuned",
			description = "The profiles. Defaults to ${DEFAULT-VALUE}.")
	private List<Profile> profiles = List.of();

	@Mixin
	private final MeasureOptions options = new MeasureOptions();

	@Option(names = "--rounds", defaultValue = "5", description = "The number of rounds. Defaults to ${DEFAULT-VALUE}.")
	private int rounds;

	@Option(names = "--results", defaultValue = "target/results.jsonl",
			description = "The file to which results are appended immediately. Defaults to ${DEFAULT-VALUE}.")
	private Path results = Path.of("");

	@Option(names = "--docs", defaultValue = "docs/measurements",
			description = "The folder of comparison.md and the charts. Defaults to ${DEFAULT-VALUE}.")
	private Path docs = Path.of("");

	@Option(names = "--resume",
			description = "Continues an interrupted comparison. Existing results are not measured again.")
	private boolean resume;

	@Option(names = "--report-only", description = "Writes the report from existing results without measuring.")
	private boolean reportOnly;

	CompareCommand() {
		this(CompareCommand::processRunner);
	}

	/** Creates a command with another runner, for tests. */
	CompareCommand(Function<CompareCommand, Runner> runners) {
		this.runners = runners;
	}

	@Override
	public Integer call() throws Exception {
		ResultsFile file = new ResultsFile(this.results);
		check(file);
		if (!this.reportOnly) {
			measure(file);
		}
		report(file.read());
		return 0;
	}

	private void check(ResultsFile file) {
		require(this.nodes.stream().allMatch((size) -> size >= 2), "--nodes must be at least 2, but is " + this.nodes);
		require(this.rounds >= 1, "--rounds must be at least 1, but is " + this.rounds);
		require(file.exists() || !this.reportOnly, "There are no results in " + file.path());
		require(!file.exists() || this.resume || this.reportOnly, "There are already results in " + file.path()
				+ ". Use --resume to continue, or --results for another file");
	}

	private void measure(ResultsFile file) throws IOException, InterruptedException {
		Plan plan = new Plan(this.systems, this.nodes, this.profiles, this.options.measures(), this.rounds,
				this.options.isBusy());
		Map<Run, Set<Measure>> runs = plan.remaining(file.read().lines());
		if (runs.isEmpty()) {
			return;
		}
		file.append(Session.begin(this.systems, durations(), arguments()));
		new ComparisonRunner(this.runners.apply(this), file, commandLine().getErr()).measure(runs);
	}

	private void report(ResultsFile.Content content) throws IOException {
		Results all = new Results(content.lines());
		commandLine().getOut().print(new Tables(all).all());
		commandLine().getOut().flush();
		Charts charts = new Charts(all);
		charts.write(this.docs.resolve(CHARTS));
		Path document = Files.createDirectories(this.docs).resolve("comparison.md");
		String before = Files.exists(document) ? Files.readString(document) : "# Comparison with other systems\n";
		Files.writeString(document,
				MarkedSection.replace(before, new MarkdownReport(content.sessions(), all, charts, CHARTS).write()));
	}

	private static Runner processRunner(CompareCommand command) {
		return new ProcessRunner(command.durations(), Path.of(command.results + ".log"));
	}

	private Session.Durations durations() {
		return new Session.Durations(this.options.idleSeconds(), this.options.steadyMinutes(),
				this.options.limitSeconds());
	}

	/** Returns the command line after the name of this command. */
	private List<String> arguments() {
		List<String> all = commandLine().getParseResult().originalArgs();
		int name = all.indexOf(commandLine().getCommandName());
		return List.copyOf(all.subList(name + 1, all.size()));
	}

}
