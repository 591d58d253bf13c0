package io.clusterboot.ctl;

import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;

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
			.registerConverter(Name.class, Name::new)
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

	@Command(description = "Shows the cluster as each of the members sees it, and what needs attention.")
	int status() {
		List<JsonObject> clusters = new ArrayList<>();
		List<String> problems = new ArrayList<>();
		List<Node> answering = new ArrayList<>();
		for (Node node : this.connection.nodes()) {
			try {
				clusters.add(node.call("", null));
				answering.add(node);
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
		List<String> jobProblems = jobProblems(answering.get(0));
		status.add("jobProblems", array(jobProblems.stream().map(JsonPrimitive::new).toList()));
		Set<String> voterProblems = Report.voterProblems(clusters);
		status.add("voterProblems", array(voterProblems.stream().map(JsonPrimitive::new).toList()));
		List<String> nameConflicts = Report.nameConflicts(clusters);
		status.add("nameConflicts", array(nameConflicts.stream().map(JsonPrimitive::new).toList()));
		List<String> delays = clusters.stream()
			.map((cluster) -> Report.text(cluster, "keysDelay"))
			.filter((delay) -> !delay.equals("-"))
			.limit(1)
			.map("Jobs, locks and entities wait: "::concat)
			.toList();
		print(status,
				paragraphs(
						Report.table(rows, "address", "status", "name", "clusterId", "leader", "members", "up",
								"agreed", "standby"),
						Stream.of(problems, delays, voterProblems, jobProblems, nameConflicts)
							.flatMap(Collection::stream)
							.toList()));
		return problems.isEmpty() ? 0 : CommandException.FAILED;
	}

	/** Does not affect the exit code, by which scripts judge the members. */
	private static List<String> jobProblems(Node node) {
		try {
			long count = jobsOf(node).stream().filter(JobReport::hasProblem).count();
			return (count == 0) ? List.of() : List
				.of(((count == 1) ? "A job needs" : count + " jobs need") + " attention: clusterctl jobs --problems");
		}
		catch (CommandException ex) {
			return List.of("The state of the jobs is unknown: " + ex.getMessage());
		}
	}

	@Command(description = "Lists the members.")
	void members() {
		List<JsonObject> members = Report.list(read(""), "members");
		members.forEach((member) -> member.addProperty("standby", Report.isStandby(member)));
		print(array(members),
				Report.table(members, "address", "status", "reachable", "roles", "appVersion", "standby"));
	}

	@Command(description = "Lists the members and versions of each application, and the members of each handler.")
	void services() {
		JsonObject answer = read("services");
		print(answer, paragraphs(ServiceReport.applications(answer), ServiceReport.handlers(answer)));
	}

	@Command(description = "Lists the singletons and their owners.")
	void singletons() {
		printOwners("singletons");
	}

	@Command(description = "Lists the locks and their holders, those that are held longest first.")
	void locks() {
		if (printOwners("locks") >= Report.MAX_LOCKS) {
			write(this.err, List.of("The member lists only the " + Report.MAX_LOCKS + " locks that are held longest"));
		}
	}

	/** Returns the number of rows. */
	private int printOwners(String field) {
		JsonObject cluster = read("");
		if (!Report.knowsOwners(cluster, field)) {
			throw new CommandException(CommandException.FAILED, "No leader knows the owners at the moment");
		}
		List<JsonObject> owners = Report.list(cluster, field);
		print(array(owners), Report.table(owners, "name", "owner", "since", "token"));
		return owners.size();
	}

	@Command(
			description = "Lists the shards, entities and failing ids of each type and member. Exits with 1 if a member does not answer.")
	int entities() {
		List<JsonObject> hosts = askAny(Clusterctl::hostsOf);
		List<String> unanswered = hosts.stream()
			.filter((host) -> host.has("noAnswer"))
			.map((host) -> Report.text(host, "member") + " does not answer: " + Report.text(host, "noAnswer"))
			.distinct()
			.toList();
		print(array(hosts), hosts.isEmpty() ? List.of("The addressed member knows of no member that hosts entities")
				: paragraphs(entityTables(hosts), unanswered));
		return unanswered.isEmpty() ? 0 : CommandException.FAILED;
	}

	/** Adds the tables of the types that are always on, if there are any. */
	private static List<String> entityTables(List<JsonObject> hosts) {
		List<JsonObject> listing = hosts.stream()
			.filter((host) -> host.get("failingIds") instanceof JsonArray)
			.toList();
		List<JsonObject> failing = new ArrayList<>();
		for (JsonObject host : listing) {
			for (JsonObject id : Report.list(host.deepCopy(), "failingIds")) {
				List.of("type", "member").forEach((field) -> id.add(field, host.get(field)));
				failing.add(id);
			}
		}
		List<String> lines = Report.table(hosts, "type", "member", "shards", "instances", "queued", "rejections",
				"activations", "discards", "shardsLost");
		lines = listing.isEmpty() ? lines
				: paragraphs(lines, Report.table(listing, "type", "member", "listed", "failing"));
		return failing.isEmpty() ? lines
				: paragraphs(lines, Report.table(failing, "type", "member", "id", "failures", "cause"));
	}

	@Command(name = "replica-report",
			description = "Lists what is local to each member. Exits with 1 if an item is not accepted.")
	int replicaReport() {
		JsonObject report = askAny(Clusterctl::replicaReportOf);
		List<JsonObject> open = Report.list(report, "open");
		List<String> lines = new ArrayList<>();
		open.forEach((group) -> describe(group, "", lines));
		Report.list(report, "hints").forEach((group) -> describe(group, " (hint)", lines));
		lines.add(open.isEmpty() ? "No item is open"
				: "If an item is intended, add its id to clusterboot.replica-report.accepted");
		lines.add("Accepted: " + Report.text(report, "accepted"));
		lines.add("Accepted, but not found: " + Report.text(report, "unmatched"));
		lines.add(Report.text(report, "unseen"));
		print(report, lines);
		return open.isEmpty() ? 0 : CommandException.FAILED;
	}

	private static void describe(JsonObject group, String suffix, List<String> lines) {
		group.getAsJsonArray("ids").forEach((id) -> lines.add(id.getAsString() + suffix));
		lines.addAll(List.of("  " + Report.text(group, "consequence"), "  " + Report.text(group, "remedy"), ""));
	}

	@Command(description = "Shows whether a cache is coherent on each member. Exits with 1 if it is not.")
	int cache(@Parameters(paramLabel = "NAME") Name name) {
		return lookUp("caches/" + name.segment());
	}

	@Command(description = "Shows which member holds a lock, and which ones wait for it.")
	int lock(@Parameters(paramLabel = "NAME") Name name) {
		JsonObject cluster = read("");
		List<JsonObject> held = Report.knowsOwners(cluster, "locks") ? Report.list(cluster, "locks") : List.of();
		return lookUp("locks/" + new Name(name.among(held)).segment());
	}

	@Command(description = "Shows where an entity is and what it does, without activating it.")
	int entity(@Parameters(paramLabel = "TYPE") Name type, @Parameters(paramLabel = "ID") Name id) {
		return lookUp("entities/" + type.segment() + "/" + id.segment());
	}

	private int lookUp(String path) {
		JsonObject found = read(path);
		List<JsonObject> rows = Report.list(found, "members");
		print(found, paragraphs(List.of(Report.text(found, "answer")),
				rows.isEmpty() ? List.of() : Report.table(rows, "member", "state", "detail")));
		return found.get("ok").getAsBoolean() ? 0 : CommandException.FAILED;
	}

	@Command(description = "Moves a singleton to another member, after its running work has ended.")
	void move(@Parameters(paramLabel = "SINGLETON") Name singleton, @Option(names = "--to", paramLabel = "ADDRESS",
			description = "The next owner. Default: any other member") @Nullable Address to) {
		JsonObject cluster = firstNode().call("", null);
		JsonObject command = command("move");
		command.addProperty("singleton", singleton
			.among(Report.knowsOwners(cluster, "singletons") ? Report.list(cluster, "singletons") : List.of()));
		if (to != null) {
			command.addProperty("to", to.text);
		}
		JsonObject answer = firstNode().call("", command);
		printResult(answer.has("message") ? answer.get("message").getAsString()
				: "'" + singleton.text() + "' moves to " + ((to != null) ? to.text : "another member"));
	}

	@Command(description = "Lists the jobs with their last and next run, or the last runs of one job.")
	int jobs(
			@Parameters(paramLabel = "JOB", arity = "0..1",
					description = "A job, or a singleton for all its jobs.") @Nullable Name name,
			@Option(names = "--problems",
					description = "Only jobs that need attention. Exits with 1 if there is one.") boolean problems) {
		List<JsonObject> all = askAny(Clusterctl::jobsOf);
		List<JsonObject> jobs = (name != null) ? JobReport.named(all, name) : all;
		if (name != null && jobs.isEmpty()) {
			throw new CommandException(CommandException.FAILED, "No job has the name '" + name.text() + "'");
		}
		if (problems) {
			List<JsonObject> troubled = jobs.stream().filter(JobReport::hasProblem).toList();
			print(array(troubled),
					troubled.isEmpty() ? List.of("No job needs attention") : JobReport.overview(troubled));
			return troubled.isEmpty() ? 0 : CommandException.FAILED;
		}
		List<JsonObject> exact = jobs.stream().filter((job) -> name != null && name.matches(job, "name")).toList();
		if (exact.size() == 1) {
			JsonObject job = read("jobs/" + exact.get(0).get("id").getAsString());
			print(job, JobReport.details(job));
		}
		else {
			print(array(jobs), jobs.isEmpty() ? List.of("No jobs") : JobReport.overview(jobs));
		}
		return 0;
	}

	@Command(name = "run", description = "Starts a job now. Does not wait for its end.")
	void runJob(@Parameters(paramLabel = "JOB") Name job) {
		send("run", job);
		printResult("'" + job.text() + "' has started");
	}

	@Command(description = "Skips the scheduled runs of a job until it is resumed, and says how long the pause lasts.")
	void pause(@Parameters(paramLabel = "JOB") Name job) {
		List<String> duration = JobReport.named(jobsOf(firstNode()), job)
			.stream()
			.findFirst()
			.flatMap((first) -> firstNode().find("jobs/" + Report.text(first, "id")))
			.map((details) -> List.of(Report.text(details, "pauseDuration")))
			.orElse(List.of());
		send("pause", job);
		printResult("'" + job.text() + "' is paused");
		write(this.err, duration);
	}

	@Command(description = "Ends the pause of a job.")
	void resume(@Parameters(paramLabel = "JOB") Name job) {
		send("resume", job);
		printResult("'" + job.text() + "' is resumed");
	}

	private static List<JsonObject> jobsOf(Node node) {
		return Report.list(node.call("jobs", null), "jobs");
	}

	private static List<JsonObject> hostsOf(Node node) {
		return Report.list(node.call("entities", null), "hosts");
	}

	/** An application can exclude the auto-configuration of the report. */
	private static JsonObject replicaReportOf(Node node) {
		return node.find("replica-report").orElseThrow(() -> {
			// fails with its own reason if the endpoint is missing altogether
			node.call("", null);
			return new CommandException(CommandException.NO_ANSWER,
					node.name() + " has no replica report. Ask another member");
		});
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
					write(this.err, List.of(Printable.clause(ex.getMessage()) + ". Retrying"));
				}
				answered = false;
			}
		}
	}

	@Command(description = "Lets a member finish its work and leave, and waits until it has left.")
	void drain(@Parameters(paramLabel = "ADDRESS") Address address, @Option(names = "--timeout", paramLabel = "TIME",
			defaultValue = "5m", description = "Default: 5m") Duration timeout) throws InterruptedException {
		send("drain", address);
		AtomicReference<String> shown = new AtomicReference<>("");
		await(timeout, (cluster) -> {
			List<JsonObject> members = Report.list(cluster, "members");
			boolean knows = !members.isEmpty() || address.matches(cluster.getAsJsonObject("self"));
			if (knows && members.stream().noneMatch(address::matches)) {
				return null;
			}
			String work = RemainingWork.describe(address, cluster, () -> askAny(Clusterctl::jobsOf),
					() -> askAny(Clusterctl::hostsOf));
			if (!work.equals(shown.getAndSet(work))) {
				write(this.err, List.of(address.text + " waits for " + work));
			}
			return address.text + " has not left yet. It continues to drain, and waits for " + work;
		});
		JsonObject explanation = read(address.text + "/why");
		if (!hasLeft(Report.list(explanation, "history"))) {
			throw new CommandException(CommandException.FAILED,
					"The member did not leave, so its work may still run. " + Report.text(explanation, "answer"));
		}
		printResult(address.text + " is no longer a member");
	}

	/**
	 * Whether a node has started to leave since it last joined, which it does after its
	 * work.
	 */
	private static boolean hasLeft(List<JsonObject> history) {
		List<String> types = history.stream().map((entry) -> Report.text(entry, "type")).toList();
		return types.lastIndexOf("leaving") > types.lastIndexOf("joined");
	}

	@Command(description = "Lets a member on standby take jobs, entities and routed messages.")
	void activate(@Parameters(paramLabel = "ADDRESS") Address address) {
		send("activate", address);
		printResult(address.text + " is active. After a restart, clusterboot.standby decides again");
	}

	@Command(description = "Lets a member hand over its jobs, entities and routed messages. It stays ready.")
	void standby(@Parameters(paramLabel = "ADDRESS") Address address) {
		send("standby", address);
		printResult(address.text + " is on standby. Its work moves when its runs and calls have ended");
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

	@Command(name = "take-over",
			description = "Lets the group of the addressed member act without the missing members. Use it only if they have "
					+ "certainly ended: if they still run, jobs and locks have two owners.")
	void takeOver() {
		firstNode().call("", command("take-over"));
		printResult("The group of " + firstNode().name() + " was asked to take over. 'status' shows the result");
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
			if (!cluster.get("agreed").getAsBoolean()) {
				return Report.text(cluster, "blockedBy");
			}
			// not an obstacle, as the application may have no jobs and no locks
			Report.keysWaitReason(cluster).ifPresent((reason) -> write(this.err, List.of(reason)));
			return null;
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

	private JsonObject read(String path) {
		return askAny((node) -> node.call(path, null));
	}

	/** Returns the answer of the first node that has one. */
	private <T> T askAny(Function<Node, T> question) {
		List<String> failures = new ArrayList<>();
		for (Node node : this.connection.nodes()) {
			try {
				return question.apply(node);
			}
			catch (CommandException ex) {
				failures.add(String.valueOf(ex.getMessage()));
			}
		}
		throw new CommandException(CommandException.NO_ANSWER, failures);
	}

	/**
	 * Commands go only to this node, because one without an answer may have taken effect.
	 */
	private Node firstNode() {
		return this.connection.nodes().get(0);
	}

	private void send(String operation, Address address) {
		firstNode().call(address.text, command(operation));
	}

	private void send(String operation, Name job) {
		JsonObject command = command(operation);
		command.addProperty("singleton", job.among(jobsOf(firstNode())));
		firstNode().call("", command);
	}

	private static JsonObject command(String operation) {
		JsonObject command = new JsonObject();
		command.addProperty("operation", operation);
		return command;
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
		List<String> output = this.json ? List.of(json.toString()) : lines;
		write(this.out, output);
		if (output.stream().anyMatch((line) -> line.contains(Report.HIDDEN))) {
			write(this.err, List.of("The member hides the values of the application. To see them, log in with --user, "
					+ "ask the cluster port with its secret or a certificate, "
					+ "or set management.endpoint.cluster.show-values=always if only operators reach the endpoint"));
		}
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
