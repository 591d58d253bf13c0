package io.clusterboot.benchmarks.report;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.clusterboot.benchmarks.discovery.DiscoveryCommand;
import io.clusterboot.benchmarks.fleet.FleetCommand;
import io.clusterboot.benchmarks.local.Run;
import io.clusterboot.benchmarks.membership.MembershipCommand;
import io.clusterboot.benchmarks.replicas.ReplicasCommand;
import io.clusterboot.benchmarks.workers.WorkersCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Rewrites each part of a page between {@code <!-- results: file part -->} and
 * {@code <!-- end of results -->} from that file in the folder {@code results}. The part
 * {@code run} describes the run. The command that wrote the file knows the other parts.
 */
@Command(name = "report", mixinStandardHelpOptions = true, showDefaultValues = true,
		description = "Writes the tables and the chart of the manual from the raw results.")
public final class ReportCommand implements Callable<Integer> {

	private static final Pattern SECTION = Pattern
		.compile("(<!-- results: (\\S+) (\\S+) -->).*?(<!-- end of results -->)", Pattern.DOTALL);

	@Option(names = "--directory", description = "The folder of the pages.")
	private Path directory = Path.of("docs", "measurements");

	ReportCommand() {
	}

	@Override
	public Integer call() throws IOException {
		for (Map.Entry<Path, String> file : generate(this.directory).entrySet()) {
			Files.writeString(file.getKey(), file.getValue());
		}
		return 0;
	}

	/** Returns what each page and chart should contain. */
	static Map<Path, String> generate(Path directory) throws IOException {
		Map<Path, String> files = new TreeMap<>();
		try (DirectoryStream<Path> pages = Files.newDirectoryStream(directory, "*.md")) {
			for (Path page : pages) {
				StringBuilder text = new StringBuilder();
				Matcher section = SECTION.matcher(Files.readString(page));
				while (section.find()) {
					String part = part(directory, Objects.requireNonNull(section.group(2)),
							Objects.requireNonNull(section.group(3)), files);
					section.appendReplacement(text, "$1\n\n" + Matcher.quoteReplacement(part.strip()) + "\n\n$4");
				}
				files.put(page, section.appendTail(text).toString());
			}
		}
		return files;
	}

	private static String part(Path directory, String file, String part, Map<Path, String> files) throws IOException {
		JsonMapper json = JsonMapper.shared();
		List<JsonNode> lines = Files.readAllLines(directory.resolve("results").resolve(file))
			.stream()
			.map(json::readTree)
			.toList();
		List<Run> runs = lines.stream()
			.filter((line) -> line.has("machine"))
			.map((line) -> json.treeToValue(line, Run.class))
			.toList();
		List<JsonNode> results = lines.stream().filter((line) -> !line.has("machine")).toList();
		if (runs.isEmpty()) {
			throw new IOException(file + " does not describe its run. Write it with --results");
		}
		if (part.equals("run")) {
			return runs.stream()
				.collect(Collectors.groupingBy(Run::machine, LinkedHashMap::new, Collectors.toList()))
				.values()
				.stream()
				.map((ofOneMachine) -> describe(ofOneMachine, file))
				.collect(Collectors.joining("\n\n"));
		}
		String command = runs.get(0).command().split(" ", 2)[0];
		if (command.equals("membership") && part.equals("chart")) {
			String chart = file.replace(".jsonl", ".svg");
			files.put(directory.resolve(chart), MembershipCommand.chart(results));
			return "![Bars that compare the medians in the tables below](" + chart + ")";
		}
		if (command.equals("membership") && part.equals("tables")) {
			return MembershipCommand.tables(results);
		}
		if (command.equals("discovery")) {
			return DiscoveryCommand.table(results, part);
		}
		if (command.equals("fleet")) {
			return FleetCommand.table(lines, part);
		}
		if (command.equals("replicas")) {
			return ReplicasCommand.table(results, part);
		}
		if (command.equals("workers")) {
			return WorkersCommand.table(results, part);
		}
		throw new IOException("The results of " + command + " in " + file + " have no part " + part);
	}

	private static String describe(List<Run> runs, String file) {
		String commands = runs.stream()
			.map((run) -> "`" + run.command() + "`")
			.distinct()
			.collect(Collectors.joining(", "));
		String loads = runs.stream()
			.map(Run::load)
			.filter(Objects::nonNull)
			.map(String::valueOf)
			.collect(Collectors.joining(", "));
		return "The [raw results](results/" + file + ") are from " + commands + ", on " + runs.get(0).machine()
				+ (loads.isEmpty() ? "." : ". The load average at the first result of a run was " + loads + ".");
	}

}
