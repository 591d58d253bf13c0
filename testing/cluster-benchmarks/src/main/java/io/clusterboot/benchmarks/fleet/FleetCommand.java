package io.clusterboot.benchmarks.fleet;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

import io.clusterboot.benchmarks.local.Baseline;
import io.clusterboot.benchmarks.local.BenchmarkCommand;
import io.clusterboot.benchmarks.local.Build;
import io.clusterboot.benchmarks.local.ReportingProcess;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.FileSystemUtils;

/**
 * Puts replicas of this build into a situation, and then those of another build.
 */
@Command(name = "fleet", mixinStandardHelpOptions = true, showDefaultValues = true,
		description = "Measures replicas with PostgreSQL that are many, idle or short of processor time. Needs root.")
public final class FleetCommand extends BenchmarkCommand {

	private static final String THIS_BUILD = "this build";

	@Parameters(description = "The situation: ${COMPLETION-CANDIDATES}.")
	private Situation situation = Situation.idle;

	@Option(names = "--replicas", description = "How many replicas start at once in crowd (12), or run in scale (50).")
	private @Nullable Integer replicas;

	@Option(names = "--threads", description = "The computing threads of each replica in overload.")
	private int threads = 40;

	@Option(names = "--seconds", description = "How long the overload lasts, and how long idle replicas are measured.")
	private int seconds = 60;

	@Option(names = "--timeout", description = "The seconds after which a wait for the replicas fails.")
	private int timeout = 120;

	@Option(names = "--baseline", description = "A built checkout of another commit.")
	private @Nullable Path baseline;

	@Option(names = "--java-option", description = "An option for each JVM, such as a property of the cluster.")
	private List<String> javaOptions = new ArrayList<>();

	@Option(names = "--application", description = "The jar of the application.")
	private Path application = Build.fleetApplication();

	@Option(names = "--logs", description = "The folder for the logs, the journal and the failed requests.")
	private Path logs = Path.of("target", "fleet");

	FleetCommand() {
	}

	/**
	 * Returns one table of raw results in Markdown.
	 * @param lines the raw results, in which each run begins with its command
	 * @param situation the name of a situation
	 * @return the table, with a column for each command and build
	 */
	public static String table(List<JsonNode> lines, String situation) {
		Set<String> columns = new LinkedHashSet<>();
		Map<String, Map<String, String>> rows = new LinkedHashMap<>();
		String command = "";
		for (JsonNode line : lines) {
			if (line.has("command")) {
				command = "`" + line.get("command").asString().replace(" --append", "") + "`";
				continue;
			}
			Figure figure = JsonMapper.shared().treeToValue(line, Figure.class);
			if (figure.situation().name().equals(situation) && !figure.name().startsWith(Situations.THREAD)) {
				String column = figure.build().equals(THIS_BUILD) ? command : command + ", " + figure.build();
				columns.add(column);
				rows.computeIfAbsent(figure.name(), (name) -> new LinkedHashMap<>())
					.merge(column, figure.value().stripTrailingZeros().toPlainString(), (a, b) -> a + ", " + b);
			}
		}
		StringBuilder text = new StringBuilder("| | " + String.join(" | ", columns) + " |\n");
		text.append("|---").append("|---:".repeat(columns.size())).append("|\n");
		rows.forEach((name,
				cells) -> text.append(columns.stream()
					.map((column) -> cells.getOrDefault(column, ""))
					.collect(Collectors.joining(" | ", "| " + name + " | ", " |\n"))));
		return text.toString();
	}

	@Override
	public Integer call() throws IOException, InterruptedException {
		require(this.replicas == null || (this.replicas >= 4 && this.replicas <= Machines.MAX_MACHINES - 2),
				"--replicas must be between 4 and " + (Machines.MAX_MACHINES - 2));
		require(this.threads > 0 && this.seconds > 1 && this.timeout > 0,
				"--threads and --timeout must be positive, and --seconds at least 2");
		require(Files.isReadable(this.application), this.application
				+ " is missing. Build it with mvn package -DskipTests -pl testing/cluster-benchmarks -am");
		if (!Machines.isIsolated()) {
			return Machines.isolate(commandLine().getParseResult().originalArgs());
		}
		Machines machines = new Machines();
		Path links = Files.createTempDirectory("fleet-baseline");
		try {
			Path other = (this.baseline != null) ? Baseline.link(this.application, this.baseline, links) : null;
			boolean completed = run(machines, THIS_BUILD, this.application);
			if (other != null) {
				run(machines, "baseline", other);
			}
			return completed ? 0 : 1;
		}
		finally {
			FileSystemUtils.deleteRecursively(links);
		}
	}

	/** Returns whether the situation came to its end. */
	private boolean run(Machines machines, String build, Path jar) throws IOException, InterruptedException {
		List<String> command = new ArrayList<>(List.of(ReportingProcess.JAVA, "-Xmx160m", "-XX:+UseSerialGC"));
		if (this.situation == Situation.idle || this.situation == Situation.scale) {
			// The second compiler works for many minutes, which would hide the idle cost.
			command.add("-XX:TieredStopAtLevel=1");
		}
		command.addAll(this.javaOptions);
		command.addAll(List.of("-jar", jar.toString()));
		Path directory = this.logs.resolve(this.situation + "-" + build.replace(' ', '-')).toAbsolutePath();
		try (Fleet fleet = new Fleet(machines, command, directory, Duration.ofSeconds(this.timeout))) {
			Situations situations = new Situations(fleet, this.seconds, (name, value) -> print(build, name, value));
			switch (this.situation) {
				case idle -> situations.idle();
				case overload -> situations.overload(this.threads);
				case crowd -> situations.crowd((this.replicas != null) ? this.replicas : 12);
				case scale -> situations.scale((this.replicas != null) ? this.replicas : 50);
			}
			return true;
		}
		catch (TimeoutException ex) {
			print(build, "given up. " + ex.getMessage(), 1);
			return false;
		}
	}

	private void print(String build, String name, Number value) {
		printJson(new Figure(this.situation, build, name,
				BigDecimal.valueOf(value.doubleValue()).setScale(1, RoundingMode.HALF_UP)));
	}

	enum Situation {

		idle, overload, crowd, scale

	}

	record Figure(Situation situation, String build, String name, BigDecimal value) {

	}

}
