package io.clusterboot.ctl;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the commands for jobs, singletons, locks and entities against a web server with
 * fixed answers.
 */
class WorkCommandTests {

	private static final String CLUSTER = """
			{ "name": "shop", "clusterId": "c1", "leader": "a:1", "agreed": true, "self": { "address": "a:1", "status": "UP" },
			  "members": [ { "address": "a:1", "status": "UP", "reachable": true } ], "unreachable": [], "foreignClusters": [],
			  "singletons": [ { "name": "bill", "owner": "a:1" }, { "name": "two\\nlines", "owner": "b:1" } ],
			  "locks": [ %s ] }""";

	private static final String LOCK = """
			{ "name": "invoice-%d", "owner": "a:1", "since": "2026-01-02T03:04:05Z", "token": 7 }""";

	private static final String FAILED_RUN = """
			{ "due": "2026-01-02T02:00:00.004Z", "member": "a:1", "manual": true, "durationMillis": 61500,
			  "outcome": "failed", "detail": "no disk\\n\\u001b[2J" }""";

	private static final String FAILED_JOB = """
			"id": "bill~5Bus~5D", "name": "bill[us]", "singleton": "bill", "schedule": "cron 0 0 2 * * *", "state": "idle",
			"paused": true, "problems": [ "failed" ], "owner": "a:1", "nextRun": "2026-01-03T02:00:00Z", "lastRun": %s"""
		.formatted(FAILED_RUN);

	private static final String JOBS = """
			{ "jobs": [
			  { "name": "bill[eu]", "singleton": "bill", "state": "running", "paused": false, "problems": [], "owner": "a:1" },
			  { %s },
			  { "name": "two\\nlines", "singleton": "two\\nlines", "state": "unreported", "paused": false, "problems": [],
			    "owner": "b:1" } ] }"""
		.formatted(FAILED_JOB);

	private final StringWriter out = new StringWriter();

	private final StringWriter err = new StringWriter();

	private final Map<String, String> answers = new ConcurrentHashMap<>(
			Map.of("", CLUSTER.formatted(LOCK.formatted(1)), "/jobs", JOBS));

	private final List<String> commands = new CopyOnWriteArrayList<>();

	private HttpServer server;

	@BeforeEach
	void start() throws IOException {
		this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		this.server.createContext("/actuator/cluster", this::answer);
		this.server.start();
	}

	private void answer(HttpExchange exchange) throws IOException {
		String answer = this.answers.get(exchange.getRequestURI().getPath().substring("/actuator/cluster".length()));
		if (exchange.getRequestMethod().equals("POST")) {
			this.commands.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
			exchange.sendResponseHeaders(204, -1);
		}
		else if (answer == null) {
			exchange.sendResponseHeaders(404, -1);
		}
		else {
			exchange.sendResponseHeaders(200, 0);
			exchange.getResponseBody().write(answer.getBytes(StandardCharsets.UTF_8));
		}
		exchange.close();
	}

	@AfterEach
	void stop() {
		this.server.stop(0);
	}

	@Test
	void saysHowToSeeHiddenValues() {
		assertThat(run("locks")).isZero();
		assertThat(this.err.toString()).isEmpty();
		this.answers.put("",
				CLUSTER
					.replace("\"locks\"",
							"""
									"voters": [], "problems": [ { "type": "slow-work", "member": "a:1", "message": "%s" } ], "locks\""""
								.formatted(Report.HIDDEN))
					.formatted(""));
		assertThat(run("status")).isEqualTo(1);
		assertThat(this.out.toString()).contains("a:1: slow-work: ******");
		assertThat(this.err.toString()).containsOnlyOnce("--user").contains("secret", "show-values=always");
	}

	@Test
	void showsTheReplicaReportAndFailsWhileAnItemIsOpen() {
		assertThat(run("replica-report")).isEqualTo(3);
		assertThat(this.err.toString()).contains("has no replica report");
		this.answers.put("/replica-report",
				"""
						{ "open": [ { "ids": [ "cache:a", "cache:two\\nlines" ], "consequence": "Stale.", "remedy": "Set `x=y`" } ],
						  "accepted": [ "http-sessions" ], "unmatched": [], "hints": [], "unseen": "It cannot see fields." }""");
		assertThat(run("replica-report")).isEqualTo(1);
		assertThat(this.out.toString()).isEqualToNormalizingNewlines("""
				cache:a
				cache:two\\nlines
				  Stale.
				  Set `x=y`

				If an item is intended, add its id to clusterboot.replica-report.accepted
				Accepted: http-sessions
				Accepted, but not found: -
				It cannot see fields.
				""");
		this.answers.put("/replica-report", "{ \"open\": [], \"accepted\": [], \"unmatched\": [], \"hints\": [] }");
		assertThat(run("replica-report")).isZero();
	}

	@Test
	void replicaReportWithOnlyHintsSucceedsAndSaysWhatItCannotSee() {
		this.answers.put("/replica-report", """
				{ "open": [], "accepted": [], "unmatched": [], "unseen": "It cannot see fields.",
				  "hints": [ { "ids": [ "sse:a" ], "consequence": "Missed.", "remedy": "Publish" } ] }""");
		assertThat(run("replica-report")).isZero();
		assertThat(this.out.toString()).isEqualToNormalizingNewlines("""
				sse:a (hint)
				  Missed.
				  Publish

				No item is open
				Accepted: -
				Accepted, but not found: -
				It cannot see fields.
				""");
	}

	@Test
	void listsJobsWithProblemsFirst() {
		assertThat(run("jobs")).isZero();
		assertThat(this.out.toString()).isEqualToNormalizingNewlines("""
				NAME        STATE         PROBLEMS  OWNER  LAST-RUN              OUTCOME  NEXT-RUN
				bill[us]    idle, paused  failed    a:1    2026-01-02T02:00:00Z  failed   2026-01-03T02:00:00Z
				bill[eu]    running       -         a:1    -                     -        -
				two\\nlines  unreported    -         b:1    -                     -        -

				unreported: the owner has just taken over, and has not reported its runs yet
				""");
	}

	@Test
	void showsMembersOnStandby() {
		this.answers.put("", CLUSTER.formatted("")
			.replace("\"reachable\"", "\"metadata\": { \"clusterboot.standby\": \"true\" }, \"reachable\""));
		assertThat(run("status")).isZero();
		assertThat(run("members")).isZero();
		assertThat(this.out.toString()).containsPattern("STANDBY\\R.* 1\\R").containsPattern("STANDBY\\R.* true\\R");
	}

	@Test
	void listsTheRunsOfOneJob() {
		this.answers.put("/jobs/bill~5Bus~5D",
				"""
						{ %s, "runs": [ %s,
						  { "due": "2026-01-01T02:00:00Z", "member": "b:1", "manual": false, "outcome": "skipped", "detail": "paused" } ] }"""
					.formatted(FAILED_JOB, FAILED_RUN));
		assertThat(run("jobs bill[us]")).isZero();
		assertThat(this.out.toString()).isEqualToNormalizingNewlines("""
				NAME      STATE         PROBLEMS  OWNER  ROLE  NEXT-RUN              SCHEDULE
				bill[us]  idle, paused  failed    a:1    -     2026-01-03T02:00:00Z  cron 0 0 2 * * *

				DUE                            MEMBER  DURATION  OUTCOME  DETAIL
				2026-01-02T02:00:00Z (manual)  a:1     1m1s      failed   no disk\\n\\u001b[2J
				2026-01-01T02:00:00Z           b:1     -         skipped  paused
				""");
	}

	@ParameterizedTest
	@CsvSource({ "jobs bill, 0, 3, bill[eu]", "jobs --problems, 1, 2, bill[us]",
			"jobs bill[eu] --problems, 0, 1, No job needs attention", "jobs bil, 1, 1, No job has the name",
			"status, 0, 4, A job needs attention", "locks, 0, 2, invoice-1  a:1    2026-01-02T03:04:05Z  7" })
	void answersAQuestion(String command, int exitCode, int lines, String text) {
		assertThat(run(command)).isEqualTo(exitCode);
		assertThat(this.out.toString() + this.err).contains(text).hasLineCount(lines);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			run bill[us]       | {"operation":"run","singleton":"bill[us]"}
			activate a:1       | {"operation":"activate"}
			standby a:1        | {"operation":"standby"}
			pause bill         | {"operation":"pause","singleton":"bill"}
			resume two\\nlines | {"operation":"resume","singleton":"two\\nlines"}
			move two\\nlines   | {"operation":"move","singleton":"two\\nlines"}
			move bill --to b:1 | {"operation":"move","singleton":"bill","to":"b:1"}
			""")
	void sendsACommand(String command, String sent) {
		assertThat(run(command)).isZero();
		assertThat(this.commands).containsExactly(sent);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			pause bill[us]        | 'bill[us]' is paused
			pause bill[us] --json | {"message":"'bill[us]' is paused"}
			""")
	void namesTheLimitOfAPauseOnlyOnStandardError(String command, String printed) {
		this.answers.put("/jobs/bill~5Bus~5D", "{ \"pauseDuration\": \"The pause is stored\" }");
		assertThat(run(command)).isZero();
		assertThat(this.out.toString().lines()).containsExactly(printed);
		assertThat(this.err.toString().lines()).containsExactly("The pause is stored");
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "jobs", "jobs bill", "run bill", "pause bill", "resume bill", "entities", "replica-report" })
	void namesAWrongUrl(String command) {
		this.answers.clear();
		assertThat(run(command)).isEqualTo(3);
		assertThat(this.err.toString()).contains("Check the URL");
		assertThat(this.commands).isEmpty();
	}

	@Test
	void drainShowsOnceWhatItWaitsFor() {
		assertThat(run("drain a:1 --timeout 1s")).isEqualTo(1);
		String work = "waits for running jobs 'bill[eu]'; locks 'invoice-1'";
		assertThat(this.err.toString().lines()).containsExactly("a:1 " + work,
				"Timed out: a:1 has not left yet. It continues to drain, and " + work);
		assertThat(this.out.toString()).isEmpty();
	}

	@Test
	void saysThatANodeListsOnlySomeLocks() {
		this.answers.put("/jobs", "{ \"jobs\": [] }");
		this.answers.put("",
				CLUSTER.formatted(IntStream.range(0, 100).mapToObj(LOCK::formatted).collect(Collectors.joining(","))));
		assertThat(run("locks")).isZero();
		assertThat(run("drain a:1 --timeout 0s")).isEqualTo(1);
		assertThat(this.err.toString()).contains("only the 100 locks", "waits for singletons 'bill'; locks",
				"'invoice-9' and 90 more; any locks beyond the 100");
	}

	@Test
	void listsEntitiesAndFailsIfAHostDoesNotAnswer() {
		this.answers.put("/entities", """
				{ "hosts": [
				  { "type": "Auction", "member": "a:1", "shards": 1, "instances": 2, "queued": 3, "rejections": 4,
				    "activations": 5, "discards": 6, "shardsLost": 7 },
				  { "type": "Auction", "member": "b:1", "noAnswer": "it is unreachable" },
				  { "type": "a\\nb", "member": "b:1", "noAnswer": "it is unreachable" } ] }""");
		assertThat(run("entities")).isEqualTo(1);
		assertThat(this.out.toString()).isEqualToNormalizingNewlines("""
				TYPE     MEMBER  SHARDS  INSTANCES  QUEUED  REJECTIONS  ACTIVATIONS  DISCARDS  SHARDS-LOST
				Auction  a:1     1       2          3       4           5            6         7
				Auction  b:1     -       -          -       -           -            -         -
				a\\nb     b:1     -       -          -       -           -            -         -

				b:1 does not answer: it is unreachable
				""");
		this.answers.put("/entities", "{ \"hosts\": [] }");
		assertThat(run("entities")).isZero();
		assertThat(this.out.toString()).contains("no member that hosts entities");
	}

	@Test
	void listsIdsThatKeepFailingAsText() {
		this.answers.put("/entities", """
				{ "hosts": [
				  { "type": "Auction", "member": "a:1" },
				  { "type": "Device", "member": "a:1", "listed": 40, "failing": 12,
				    "failingIds": [ { "id": "a\\nb", "failures": 3, "cause": "IOException: \\u001b[2J" } ] },
				  { "type": "Device", "member": "b:1", "listed": 41, "failing": 0, "failingIds": [] } ] }""");
		assertThat(run("entities")).isZero();
		assertThat(this.out.toString().lines().skip(4)).containsExactly("", "TYPE    MEMBER  LISTED  FAILING",
				"Device  a:1     40      12", "Device  b:1     41      0", "", "TYPE    MEMBER  ID    FAILURES  CAUSE",
				"Device  a:1     a\\nb  3         IOException: \\u001b[2J");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			"shards": 3, "instances": 0 | 'bill[eu]'; 3 shards of 'Room'
			"shards": 0, "instances": 1 | 'bill[eu]'; interrupted entities of 'Room'
			"shards": 0, "instances": 0 | 'bill[eu]'
			"noAnswer": "timed out"     | 'bill[eu]'; any shards of entities, which the member does not know
			""")
	void drainNamesTheShardsOfAHost(String figures, String work) {
		this.answers.put("", CLUSTER.formatted("")
			.replace("\"reachable\"", "\"metadata\": { \"clusterboot.entities\": \"Room\" }, \"reachable\""));
		this.answers.put("/entities",
				"""
						{ "hosts": [ { "type": "Room", "member": "a:1", %s }, { "type": "Room", "member": "b:1", "shards": 9 } ] }"""
					.formatted(figures));
		assertThat(run("drain a:1 --timeout 0s")).isEqualTo(1);
		assertThat(this.err.toString().strip()).endsWith(work);
	}

	@ParameterizedTest
	@CsvSource({ "cache .., /caches/~2e~2e, false, 1", "lock a\\n, /locks/~61~0a, true, 0",
			"entity -- R -/\u00fc, /entities/~52/~2d~2f~c3~bc, true, 0" })
	void looksUpAnyName(String command, String path, boolean ok, int exitCode) {
		this.answers.put("", CLUSTER.formatted("{ \"name\": \"a\\n\" }"));
		this.answers.put(path,
				"""
						{ "ok": %s, "answer": "a\\nb", "members": [ { "member": "a:1", "state": "busy", "detail": "\\u001b[2J" } ] }"""
					.formatted(ok));
		assertThat(run(command)).isEqualTo(exitCode);
		assertThat(this.out.toString().lines()).containsExactly("a\\nb", "", "MEMBER  STATE  DETAIL",
				"a:1     busy   \\u001b[2J");
	}

	@Test
	void listsApplicationsAndHandlers() {
		this.answers.put("/services",
				"""
						{ "applications": [ { "name": "a\\nb", "members": [
						    { "address": "a:1", "version": "2.0", "state": "up", "handlersKnown": true },
						    { "address": "z:1", "state": "standby", "handlersKnown": false } ] } ],
						  "services": [
						    { "handlers": [ { "name": "a\\u001b[2J", "kind": "listener" }, { "name": "resize", "kind": "pool" } ],
						      "available": [ "a:1", "b:1", "c:1", "d:1", "e:1" ], "waiting": [], "unavailable": [] },
						    { "handlers": [ { "name": "next", "kind": "singleton" } ],
						      "available": [], "waiting": [ "a:1" ], "unavailable": [ "f:1" ] } ] }""");
		assertThat(run("services")).isZero();
		assertThat(this.out.toString()).isEqualToNormalizingNewlines("""
				APPLICATION  VERSION  ADDRESS  STATE    HANDLERS
				a\\nb         2.0      a:1      up       known
				a\\nb         -        z:1      standby  unknown

				HANDLER     KIND       AVAILABLE                  WAITING  UNAVAILABLE
				a\\u001b[2J  listener   a:1, b:1, c:1, and 2 more  -        -
				next        singleton  -                          a:1      f:1
				resize      pool       a:1, b:1, c:1, and 2 more  -        -
				""");
		this.out.getBuffer().setLength(0);
		assertThat(run("services --json")).isZero();
		assertThat(this.out.toString()).isEqualToIgnoringWhitespace(this.answers.get("/services"));
	}

	private int run(String command) {
		return Clusterctl.run(new PrintWriter(this.out), new PrintWriter(this.err),
				("-n http://localhost:" + this.server.getAddress().getPort() + " " + command).split(" "));
	}

}
