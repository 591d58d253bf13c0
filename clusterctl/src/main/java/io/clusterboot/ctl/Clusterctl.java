package io.clusterboot.ctl;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.clusterboot.internal.logging.Printable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The commands of {@code clusterctl}. */
@Command(name = "clusterctl", description = "Shows and changes a cluster.",
		footer = { "", "Environment variables such as CLUSTERCTL_NODE replace connection options.",
				"Exit codes: 0 success, 1 rejected or not as expected, 2 usage, 3 no answer." })
public final class Clusterctl {

	private static final long POLL_INTERVAL_MS = 500;

	@Mixin
	private final ConnectionOptions connection = new ConnectionOptions();

	@Option(names = "--json", scope = ScopeType.INHERIT, description = "Prints JSON.")
	private boolean json;

	@Option(names = { "-h", "--help" }, usageHelp = true, scope = ScopeType.INHERIT, description = "Shows this help.")
	boolean help;

	private final PrintWriter out;

	private final PrintWriter err;

	private Clusterctl(PrintWriter out, PrintWriter err) {
		this.out = out;
		this.err = err;
	}

	public static void main(String[] args) {
		System.exit(run(new PrintWriter(System.out, true, StandardCharsets.UTF_8),
				new PrintWriter(System.err, true, StandardCharsets.UTF_8), args));
	}

	static int run(PrintWriter out, PrintWriter err, String... args) {
		return new CommandLine(new Clusterctl(out, err)).setOut(out)
			.setErr(err)
			.registerConverter(Duration.class, Clusterctl::duration)
			.registerConverter(Address.class, Address::new)
			.setParameterExceptionHandler((failure, arguments) -> explainUsage(failure, err))
			.setExecutionExceptionHandler((failure, command, arguments) -> {
				if (!(failure instanceof CommandException expected)) {
					throw failure;
				}
				write(err, expected.lines);
				return expected.exitCode;
			})
			.execute(args);
	}

	/** Does what picocli does, but escapes the arguments that the message repeats. */
	private static int explainUsage(ParameterException failure, PrintWriter err) {
		write(err, List.of(String.valueOf(failure.getMessage())));
		if (!UnmatchedArgumentException.printSuggestions(failure, err)) {
			failure.getCommandLine().usage(err);
		}
		return CommandException.USAGE;
	}

	private static Duration duration(String text) {
		if (!text.matches("\\d{1,5}[smhd]")) {
			throw new TypeConversionException("'" + text + "' is not a time such as 60s, 5m, 2h or 7d");
		}
		return Duration.parse((text.endsWith("d") ? "P" : "PT") + text);
	}

	@Command(description = "Shows the cluster as each of the nodes sees it, and what needs attention.")
	int status() {
		List<JsonObject> clusters = new ArrayList<>();
		List<String> problems = new ArrayList<>();
		for (Node node : this.connection.nodes()) {
			try {
				clusters.add(node.call("", null));
			}
			catch (CommandException ex) {
				problems.add(String.valueOf(ex.getMessage()));
			}
		}
		if (clusters.isEmpty()) {
			throw new CommandException(CommandException.NO_ANSWER, problems);
		}
		List<JsonObject> rows = clusters.stream().map(Report::summary).toList();
		problems.addAll(Report.problems(clusters));
		JsonObject status = new JsonObject();
		status.add("nodes", array(rows));
		status.add("problems", array(problems.stream().map(JsonPrimitive::new).toList()));
		print(status, paragraphs(
				Report.table(rows, "address", "status", "name", "clusterId", "leader", "members", "up", "agreed"),
				problems));
		return problems.isEmpty() ? 0 : CommandException.FAILED;
	}

	@Command(description = "Lists the members.")
	void members() {
		List<JsonObject> members = Report.list(read(""), "members");
		print(array(members), Report.table(members, "address", "status", "reachable", "roles", "appVersion"));
	}

	@Command(description = "Lists the singletons and their owners.")
	void singletons() {
		JsonObject cluster = read("");
		if (!(cluster.get("singletons") instanceof JsonArray)) {
			throw new CommandException(CommandException.FAILED, "No leader knows the owners at the moment");
		}
		List<JsonObject> singletons = Report.list(cluster, "singletons");
		print(array(singletons), Report.table(singletons, "name", "owner", "since", "token"));
	}

	@Command(description = "Explains why a node is or is not a member.")
	int why(@Parameters(paramLabel = "ADDRESS") Address address) {
		JsonObject explanation = read(address.text + "/why");
		print(explanation,
				paragraphs(List.of(Report.text(explanation, "answer")), lines(Report.list(explanation, "history"))));
		return explanation.get("member").getAsBoolean() ? 0 : CommandException.FAILED;
	}

	@Command(description = "Lists the last decisions and changes with their reasons.")
	void history(
			@Option(names = "--since", paramLabel = "TIME",
					description = "Only the last 30m or 2h, for example.") @Nullable Duration since,
			@Option(names = "--type", paramLabel = "TYPE", split = ",",
					description = "Only entries of these types, such as downed,removed.") @Nullable List<String> types) {
		Instant from = (since != null) ? Instant.now().minus(since) : Instant.MIN;
		List<JsonObject> entries = entries().stream()
			.filter((entry) -> Instant.parse(Report.text(entry, "time")).isAfter(from))
			.filter((entry) -> types == null || types.contains(Report.text(entry, "type")))
			.toList();
		print(array(entries), entries.isEmpty() ? List.of("No entries") : lines(entries));
	}

	@Command(description = "Prints the last ten entries of the history, and then each new one.")
	void tail() throws InterruptedException {
		List<JsonObject> entries = entries();
		Set<JsonObject> known = new HashSet<>(entries.subList(0, Math.max(0, entries.size() - 10)));
		boolean answered = true;
		// another node returns its own version of the entries that were printed already
		Instant from = Instant.MIN;
		while (!this.out.checkError()) {
			for (JsonObject entry : entries) {
				Instant time = Instant.parse(Report.text(entry, "time"));
				if (!known.contains(entry) && time.isAfter(from)) {
					print(entry, List.of(Report.line(entry)));
					from = time.minusSeconds(10);
				}
			}
			known = new HashSet<>(entries);
			Thread.sleep(2 * POLL_INTERVAL_MS);
			try {
				entries = entries();
				answered = true;
			}
			catch (CommandException ex) {
				if (answered) {
					write(this.err, List.of(ex.getMessage() + ". Retrying"));
				}
				answered = false;
			}
		}
	}

	@Command(description = "Takes a member out of service, and waits until it has finished its work and left.")
	void drain(@Parameters(paramLabel = "ADDRESS") Address address, @Option(names = "--timeout", paramLabel = "TIME",
			defaultValue = "5m", description = "Default: 5m") Duration timeout) throws InterruptedException {
		send("drain", address);
		await(timeout, (cluster) -> {
			List<JsonObject> members = Report.list(cluster, "members");
			boolean knows = !members.isEmpty() || address.matches(cluster.getAsJsonObject("self"));
			return (knows && members.stream().noneMatch(address::matches)) ? null
					: address.text + " has not left yet. It continues to drain";
		});
		JsonObject explanation = read(address.text + "/why");
		if (!hasLeft(Report.list(explanation, "history"))) {
			throw new CommandException(CommandException.FAILED,
					"The node did not leave, so its work may still run. " + Report.text(explanation, "answer"));
		}
		printResult(address.text + " is no longer a member");
	}

	/**
	 * Whether a node has started to leave since it last joined, which it does after its
	 * work.
	 */
	private static boolean hasLeft(List<JsonObject> history) {
		List<EntryType> types = history.stream().map(EntryType::of).toList();
		return types.lastIndexOf(EntryType.LEAVING) > types.lastIndexOf(EntryType.JOINED);
	}

	@Command(description = "Makes a member leave at once.")
	void leave(@Parameters(paramLabel = "ADDRESS") Address address) {
		send("leave", address);
		printResult(address.text + " is leaving");
	}

	@Command(description = "Removes a member.")
	void down(@Parameters(paramLabel = "ADDRESS") Address address) {
		send("down", address);
		printResult(address.text + " is DOWN");
	}

	@Command(name = "wait", description = "Waits until enough members are UP and reachable, agree and have a leader.")
	void waitFor(
			@Option(names = "--members", paramLabel = "COUNT", defaultValue = "1",
					description = "The minimum number. Default: 1") int members,
			@Option(names = "--timeout", paramLabel = "TIME", defaultValue = "60s",
					description = "Default: 60s") Duration timeout)
			throws InterruptedException {
		await(timeout, (cluster) -> {
			if (Report.up(cluster) < members) {
				return Report.up(cluster) + " of " + members + " members are UP";
			}
			if (Report.text(cluster, "leader").equals("-")) {
				return "there is no leader";
			}
			return cluster.get("agreed").getAsBoolean() ? null : Report.text(cluster, "blockedBy");
		});
		printResult("The cluster is ready");
	}

	/**
	 * Polls the cluster until a function finds no obstacle. The node may start in the
	 * meantime.
	 */
	private void await(Duration timeout, Function<JsonObject, @Nullable String> obstacles) throws InterruptedException {
		long deadline = System.nanoTime() + timeout.toNanos();
		while (true) {
			CommandException failure;
			try {
				String obstacle = obstacles.apply(read(""));
				if (obstacle == null) {
					return;
				}
				failure = new CommandException(CommandException.FAILED, "Timed out: " + obstacle);
			}
			catch (CommandException ex) {
				failure = ex;
			}
			if (failure.exitCode == CommandException.USAGE || System.nanoTime() - deadline >= 0) {
				throw failure;
			}
			Thread.sleep(POLL_INTERVAL_MS);
		}
	}

	private List<JsonObject> entries() {
		return Report.list(read("history"), "entries");
	}

	/** Returns the answer of the first node that has one. */
	private JsonObject read(String path) {
		List<String> failures = new ArrayList<>();
		for (Node node : this.connection.nodes()) {
			try {
				return node.call(path, null);
			}
			catch (CommandException ex) {
				failures.add(String.valueOf(ex.getMessage()));
			}
		}
		throw new CommandException(CommandException.NO_ANSWER, failures);
	}

	/**
	 * Uses only the first node, because a command without an answer may have taken
	 * effect.
	 */
	private void send(String operation, Address address) {
		JsonObject command = new JsonObject();
		command.addProperty("operation", operation);
		this.connection.nodes().get(0).call(address.text, command);
	}

	private static List<String> lines(List<JsonObject> entries) {
		return entries.stream().map(Report::line).toList();
	}

	private static List<String> paragraphs(List<String> first, List<String> second) {
		List<String> lines = new ArrayList<>(first);
		if (!second.isEmpty()) {
			lines.add("");
			lines.addAll(second);
		}
		return lines;
	}

	private static JsonArray array(List<? extends JsonElement> elements) {
		JsonArray array = new JsonArray();
		elements.forEach(array::add);
		return array;
	}

	private void printResult(String message) {
		JsonObject result = new JsonObject();
		result.addProperty("message", message);
		print(result, List.of(message));
	}

	private void print(JsonElement json, List<String> lines) {
		write(this.out, this.json ? List.of(json.toString()) : lines);
	}

	/**
	 * All output passes here, so that no text of a user forges a line or a terminal
	 * sequence. The escapes are also valid in JSON.
	 */
	private static void write(PrintWriter writer, List<String> lines) {
		lines.forEach((line) -> writer.println(Printable.of(line)));
	}

	/** The cluster address of a node. */
	record Address(String text) {

		Address {
			if (!text.matches("[^/ ]+:\\d{1,5}")) {
				throw new TypeConversionException("'" + text + "' is not host:port");
			}
		}

		boolean matches(JsonObject node) {
			return Report.text(node, "address").equalsIgnoreCase(this.text);
		}

	}

}
