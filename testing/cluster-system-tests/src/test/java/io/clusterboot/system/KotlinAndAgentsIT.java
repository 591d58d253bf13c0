package io.clusterboot.system;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.sun.net.httpserver.HttpServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Runs two processes of {@code kotlin-application}, also under tracing agents. Each piece
 * of work moves to the second member on command, and back when that member stops.
 */
@Tag("slow")
class KotlinAndAgentsIT {

	private static final Path TARGET = Path.of("kotlin-application", "target").toAbsolutePath();

	private static final Path JAR = TARGET.resolve("kotlin-application.jar");

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	/** Well above the first suspending call under an agent, which loads many classes. */
	private static final Duration PERIOD = Duration.ofSeconds(5);

	private static final List<String> CRON_JOBS = List.of("plain", "suspending", "flow", "final-plain");

	private static final List<String> JOBS = Stream
		.concat(CRON_JOBS.stream(), Stream.of("busy-suspending", "busy-flow", "final-busy-suspending"))
		.toList();

	private static final List<String> SINGLETONS = Stream.concat(JOBS.stream(), Stream.of("lifecycle")).toList();

	/** Datadog's agent probes a collector with empty lists of traces. */
	private static final int PROBE_BYTES = 3;

	/** One at its start, and one after each kind of suspension. */
	private static final int EVENTS_OF_A_TRANSACTION = 5;

	private static final Pattern LINE = Pattern.compile("(BEGIN|END) (\\S+) (\\S+)(?: (\\S+) (\\d+))?");

	@BeforeEach
	void requireApplication() {
		assumeTrue(Files.exists(JAR), "Only the profile slow builds " + JAR);
	}

	@Test
	void workRunsOnceAndCallsArriveWithoutAnAgent() {
		runAndCheck("kotlin", List.of(), KotlinAndAgentsIT::assertCallsArrive);
	}

	private static void assertCallsArrive(ClusterProcess node) {
		assertThat(Shop.send(node, "GET", "/calls", "").body().lines()).containsExactly("inherited: Card(number=7)",
				"sealed: Paid(value=[Card(number=7), Cash])", "object: Declined", "null: null",
				"value class: Cents(value=8)", "unit: kotlin.Unit", "default method: Cash",
				"flow: [Card(number=7), Cash]", "suspending flow: [Cash]", "declared exception: IOException: offline",
				"other exception: IllegalStateException: closed", "exception of a flow: IllegalStateException: closed",
				"timeout: TIMEOUT", "cancelled call: true", "cancelled flow: true", "listener: [1, 2]",
				"flow of a listener: [Cash]", "exception of a listener: IOException: offline");
	}

	@Test
	@Tag("long")
	void aCoroutineSendsNoEventOfATransactionThatRollsBack() {
		ClusterProcess sender = new ClusterProcess("kotlin-sender", JAR, List.of());
		ClusterProcess receiver = new ClusterProcess("kotlin-receiver", JAR, List.of());
		try (Fleet fleet = new Fleet(List.of(sender, receiver))) {
			fleet.nodes()
				.forEach((node) -> node.withJvm("-Xmx256m")
					.withSeeds(List.of(sender))
					.withProperty("spring.profiles.active", "orders")
					.withProperty("spring.main.web-application-type", "reactive"));
			fleet.startAndAgree();
			List<String> followed = List.of("controller", "launch", "runBlocking", "flow", "operator in a controller",
					"flow operator with the element", "mono with the element");
			List<String> results = new ArrayList<>();
			List<String> events = new ArrayList<>();
			for (String name : followed) {
				results.add(name + ": rolled back, done");
				events.addAll(Collections.nCopies(EVENTS_OF_A_TRANSACTION, name));
			}
			results.addAll(List.of("mono: refused, refused", "operator: refused, refused",
					"flow operator: refused, refused", "suspending flow: refused, refused",
					"unrelated to a function: done", "unrelated to a mono: done", "unrelated to an operator: refused",
					"declared as unrelated: done", "lock is kept: true"));
			events.addAll(List.of("unrelated", "on a plain thread", "declared", "last"));
			Fleet.until(() -> Shop.send(sender, "POST", "/orders/greeting", "").statusCode() == 200
					&& received(receiver).contains("greeting"), TIMEOUT, () -> "the receiver has subscribed");
			assertThat(Shop.send(sender, "GET", "/orders", "").body().lines()).containsExactlyElementsOf(results);
			Fleet.until(() -> received(receiver).contains("last"), TIMEOUT, () -> "the last event has arrived");
			assertThat(received(receiver)).filteredOn((event) -> !event.equals("greeting")).isEqualTo(events);
		}
	}

	private static List<String> received(ClusterProcess node) {
		return Shop.send(node, "GET", "/orders/received", "").body().lines().toList();
	}

	@ParameterizedTest
	@EnumSource
	@Tag("long")
	void workRunsOnceUnder(Agent agent) throws IOException {
		List<String> reports = new CopyOnWriteArrayList<>();
		HttpServer collector = startCollector(reports);
		try {
			String url = "http://127.0.0.1:" + collector.getAddress().getPort();
			for (ClusterProcess node : runAndCheck("kotlin-" + agent, agent.jvmOptions(TARGET, url), (seed) -> {
			})) {
				assertThat(node.log()).filteredOn((line) -> line.contains("CALLERS"))
					.as("callers of the jobs on %s", node)
					.isNotEmpty()
					.allSatisfy((callers) -> assertThat(callers).contains(agent.wrapper()));
			}
		}
		finally {
			collector.stop(0);
		}
		assertThat(reports).as("reports of the agent").isEmpty();
	}

	/** Starts a server that refuses all requests, and records those that carry data. */
	private static HttpServer startCollector(List<String> reports) throws IOException {
		HttpServer collector = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		collector.createContext("/", (exchange) -> {
			try (exchange) {
				if (exchange.getRequestBody().readAllBytes().length > PROBE_BYTES) {
					reports.add(exchange.getRequestURI().toString());
				}
				exchange.sendResponseHeaders(404, -1);
			}
		});
		collector.start();
		return collector;
	}

	private static List<ClusterProcess> runAndCheck(String name, List<String> jvmOptions,
			Consumer<ClusterProcess> further) {
		ClusterProcess seed = new ClusterProcess(name + "-seed", JAR, jvmOptions);
		ClusterProcess other = new ClusterProcess(name + "-other", JAR, jvmOptions);
		try (Fleet fleet = new Fleet(List.of(seed, other))) {
			fleet.nodes().forEach((node) -> node.withJvm("-Xmx256m").withSeeds(List.of(seed)));
			fleet.startAndAgree();
			further.accept(seed);
			SINGLETONS.forEach((singleton) -> awaitBegin(singleton, fleet.nodes(), Instant.MIN));
			SINGLETONS.forEach((singleton) -> move(singleton, other));
			SINGLETONS.forEach((singleton) -> awaitBegin(singleton, List.of(other), Instant.MIN));
			assertEntitiesAnswer(seed);
			Instant stopped = Instant.now();
			stop(other);
			SINGLETONS.forEach((singleton) -> awaitBegin(singleton, List.of(seed), stopped));
			stop(seed);
			SINGLETONS.forEach((singleton) -> assertOneAtATime(singleton, fleet.nodes()));
			JOBS.forEach((job) -> assertTokensRise(job, fleet.nodes()));
			CRON_JOBS.forEach((job) -> assertEachDueTimeOnce(job, fleet.nodes()));
			return fleet.nodes();
		}
	}

	private static void assertEntitiesAnswer(ClusterProcess node) {
		assertThat(Shop.send(node, "GET", "/wallets", "").body().lines()).satisfiesExactly(
				(line) -> assertThat(line).isEqualTo("one at a time: [1, 2, 3]"),
				(line) -> assertThat(line).isEqualTo("nested: 3"),
				(line) -> assertThat(line).matches("cycle: EntityCycleException: .*bob.* -> .*eve.* -> .*bob.*"));
	}

	private static void move(String singleton, ClusterProcess to) {
		if (lines("BEGIN", singleton, List.of(to)).isEmpty()) {
			String command = "{\"operation\":\"move\",\"singleton\":\"%s\",\"to\":\"%s\"}".formatted(singleton,
					to.address());
			// refused until the leader has the claim of the target
			Fleet.until(() -> Shop.send(to, "POST", "/actuator/cluster", command).statusCode() == 204, TIMEOUT,
					() -> command + " is accepted");
		}
	}

	private static void stop(ClusterProcess node) {
		node.signal("TERM");
		assertThat(node.awaitExit(TIMEOUT)).as("exit code of %s", node).hasValue(143);
	}

	private static void awaitBegin(String singleton, List<ClusterProcess> nodes, Instant after) {
		Fleet.until(() -> lines("BEGIN", singleton, nodes).stream().anyMatch((line) -> line.time().isAfter(after)),
				TIMEOUT, () -> "%s begins on one of %s".formatted(singleton, nodes));
	}

	/** All work that has begun ends, and does so before the next begins. */
	private static void assertOneAtATime(String singleton, List<ClusterProcess> nodes) {
		List<Line> begins = lines("BEGIN", singleton, nodes);
		List<Line> ends = lines("END", singleton, nodes);
		assertThat(ends).as("ends of %s", singleton).hasSameSizeAs(begins);
		for (int i = 1; i < begins.size(); i++) {
			assertThat(begins.get(i).time()).as("%s after %s", begins.get(i), ends.get(i - 1))
				.isAfter(ends.get(i - 1).time());
		}
	}

	private static void assertTokensRise(String job, List<ClusterProcess> nodes) {
		List<Line> runs = lines("END", job, nodes);
		assertThat(runs.get(0).token()).as("%s", runs.get(0)).isPositive();
		for (int i = 1; i < runs.size(); i++) {
			Line before = runs.get(i - 1);
			Line run = runs.get(i);
			assertThat(Long.compare(run.token(), before.token())).as("token of %s after %s", run, before)
				.isEqualTo(run.node().equals(before.node()) ? 0 : 1);
		}
	}

	private static void assertEachDueTimeOnce(String job, List<ClusterProcess> nodes) {
		List<Line> runs = lines("END", job, nodes);
		Instant first = runs.get(0).dueTime();
		assertThat(first.toEpochMilli() % PERIOD.toMillis()).as("offset of %s", runs.get(0)).isZero();
		assertThat(runs).allSatisfy((run) -> assertThat(run.time()).isAfterOrEqualTo(run.dueTime()))
			.extracting(Line::dueTime)
			.as("due times of %s", job)
			.isEqualTo(Stream.iterate(first, (due) -> due.plus(PERIOD)).limit(runs.size()).toList());
	}

	private static List<Line> lines(String event, String singleton, List<ClusterProcess> nodes) {
		List<Line> lines = new ArrayList<>();
		for (ClusterProcess node : nodes) {
			String prefix = event + " " + singleton + " ";
			node.log()
				.stream()
				.filter((text) -> text.contains(prefix))
				.map(LINE::matcher)
				.filter(Matcher::find)
				.forEach((fields) -> lines.add(new Line(node, fields)));
		}
		lines.sort(Comparator.comparing(Line::time));
		return lines;
	}

	/** A line of the journal. The end of a run has its due time and its token. */
	private record Line(ClusterProcess node, Matcher fields) {

		Instant time() {
			return Instant.parse(this.fields.group(3));
		}

		Instant dueTime() {
			return Instant.parse(this.fields.group(4));
		}

		long token() {
			return Long.parseLong(this.fields.group(5));
		}

		@Override
		public String toString() {
			return this.fields.group() + " on " + this.node;
		}

	}

}
