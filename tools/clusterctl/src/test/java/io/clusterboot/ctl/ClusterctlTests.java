package io.clusterboot.ctl;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;

import com.sun.net.httpserver.HttpServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the output and the exit codes against a web server with fixed answers. The sample
 * has tests with real nodes.
 */
class ClusterctlTests {

	private static final String CLUSTER = """
			{ "name": "shop", "clusterId": "c1", "leader": "a:1", "agreed": true, "self": { "address": "a:1", "status": "UP" },
			  "members": [ { "address": "a:1", "status": "UP", "reachable": true, "roles": [ "web", "pricing" ] } ],
			  "unreachable": [], "foreignClusters": [] }""";

	private final StringWriter out = new StringWriter();

	private final StringWriter err = new StringWriter();

	private final Deque<String> answers = new ConcurrentLinkedDeque<>(List.of(CLUSTER));

	private HttpServer server;

	private volatile int status = 200;

	private volatile String authorization;

	private final List<String> bodies = new CopyOnWriteArrayList<>();

	@BeforeEach
	void start() throws IOException {
		this.server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
		this.server.createContext("/actuator/cluster", (exchange) -> {
			this.authorization = exchange.getRequestHeaders().getFirst("Authorization");
			this.bodies.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
			exchange.sendResponseHeaders(this.status, 0);
			exchange.getResponseBody()
				.write(((this.answers.size() > 1) ? this.answers.poll() : this.answers.peek())
					.getBytes(StandardCharsets.UTF_8));
			exchange.close();
		});
		this.server.createContext("/actuator/cluster/jobs", (exchange) -> {
			exchange.sendResponseHeaders(200, 0);
			exchange.getResponseBody().write("{ \"jobs\": [] }".getBytes(StandardCharsets.UTF_8));
			exchange.close();
		});
		this.server.start();
	}

	@AfterEach
	void stop() {
		this.server.stop(0);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					h1dden                            | --cluster-name=shop | --secret-file: the secret has fewer than 32 characters
					''                                | --cluster-name=shop | --secret-file: the secret is empty
					h1dden-0123456789abcdef0123456789 | --json              | A secret needs --cluster-name
					h1dden-0123456789abcdef0123456789 | --cacert=ca.pem     | either --secret-file or --cacert
					""")
	void refusesASecretThatItCannotUse(String secret, String option, String reason, @TempDir Path directory)
			throws IOException {
		Path file = Files.writeString(directory.resolve("secret"), secret + "\n");
		assertThat(Clusterctl.run(new PrintWriter(this.out), new PrintWriter(this.err, true), "members", "-n",
				"127.0.0.1:" + this.server.getAddress().getPort(), "--secret-file=" + file, option))
			.isEqualTo(CommandException.USAGE);
		assertThat(this.err.toString()).contains(reason).doesNotContain("h1dden");
	}

	@Test
	void listsMembersInColumns() {
		assertThat(run("members")).isZero();
		assertThat(this.out.toString().lines()).containsExactly(
				"ADDRESS  STATUS  REACHABLE  ROLES         APP-VERSION  STANDBY",
				"a:1      UP      true       web, pricing  -            false");
	}

	@ParameterizedTest
	@ValueSource(strings = { "--json -u ann:secret members", "members --json -u ann:secret" })
	void acceptsOptionsBeforeAndAfterTheCommand(String command) {
		assertThat(run(command)).isZero();
		assertThat(this.out.toString()).startsWith("[{\"address\":\"a:1\"");
		assertThat(this.authorization).isEqualTo("Basic YW5uOnNlY3JldA==");
	}

	@ParameterizedTest
	@CsvSource({ "200, members, 2", "200, members --json, 1", "200, status, 2", "200, status --json, 1",
			"409, down a:1, 1" })
	void textOfANodeForgesNoLineAndNoTerminalSequence(int status, String command, int lines) {
		String forged = "x\\n\\u001b[2J\\u009b\\u202e\\u2028";
		this.status = status;
		this.answers.addFirst(CLUSTER.replace("shop", forged)
			.replace("pricing", forged)
			.replace("\"agreed\"", "\"message\": \"" + forged + "\", \"agreed\""));
		run(command);
		assertThat(this.out.toString() + this.err).contains(forged).hasLineCount(lines);
	}

	@ParameterizedTest
	@ValueSource(strings = { "why x\n\033[2J", "leave x\n\033[2J:1 --json", "status -n x\n\033[2J", "x\n\033[2J" })
	void anArgumentForgesNoLineAndNoTerminalSequence(String command) {
		run(command);
		assertThat(this.out.toString() + this.err).contains("x\\n\\u001b[2J").doesNotContain("\033");
	}

	@Test
	void statusFailsIfNodesHaveDifferentLeaders() {
		this.answers.add(CLUSTER.replace("a:1", "b:1"));
		assertThat(run("status -n " + url())).isEqualTo(1);
		assertThat(this.out.toString()).contains("These members have 2 leaders");
	}

	@Test
	void statusListsMissingAndExpiredVotersWithoutFailing() {
		this.answers.addFirst(CLUSTER.replace("\"agreed\"", """
				"voters": [ { "address": "a:1", "state": "votes-here" }, { "address": "b:1", "state": "silent" } ],
				"expiredVoters": [ { "address": "c:1", "state": "refuses" } ], "agreed"\s"""));
		assertThat(run("status")).isZero();
		assertThat(this.out.toString().lines().skip(3)).containsExactly(
				"The vote of b:1 is missing in the group of a:1: it does not answer",
				"The vote of c:1 has expired in the group of a:1: it refuses connections");
	}

	@Test
	void statusFailsWhileANodeCannotConnectToAMember() {
		this.answers.addFirst(CLUSTER.replace("\"agreed\"",
				"\"uncallable\": [{\"member\": \"b:1\", \"cause\": \"timed out\"}], \"agreed\""));
		assertThat(run("status")).isEqualTo(1);
		assertThat(this.out.toString())
			.contains("a:1 cannot connect to b:1, although that member is reachable: timed out");
	}

	@Test
	void statusFailsWhileAnyMemberHasAProblem() {
		this.answers.addFirst(CLUSTER.replace("\"agreed\"", """
				"problems": [ { "type": "split", "member": "b:1", "message": "c:1 is\\nsilent" } ], "agreed"\s"""));
		assertThat(run("status")).isEqualTo(1);
		assertThat(this.out.toString().lines().skip(3)).containsExactly("b:1: c:1 is\\nsilent");
	}

	@Test
	void statusNamesAConflictOfNamesWithoutFailing() {
		this.answers.addFirst(CLUSTER.replace("\"agreed\"", """
				"nameConflicts": [ "two\\njobs" ], "agreed"\s"""));
		assertThat(run("status")).isZero();
		assertThat(this.out.toString()).contains("two\\njobs");
	}

	@Test
	void statusSaysWhenAWaitEndsWithoutFailing() {
		this.answers.addFirst(CLUSTER.replace("\"agreed\"", "\"keysDelay\": \"leases end in 9 s\", \"agreed\""));
		assertThat(run("status")).isZero();
		assertThat(this.out.toString()).contains("entities wait: leases end in 9 s");
	}

	@Test
	void statusFailsWhileKeysWait() {
		this.answers.addFirst(CLUSTER.replace("\"agreed\"", "\"keysWaitReason\": \"Jobs wait\", \"agreed\""));
		assertThat(run("status")).isEqualTo(1);
		assertThat(this.out.toString()).contains("In the group of a:1: Jobs wait");
	}

	@ParameterizedTest
	@CsvSource({ "200, 0, was asked to take over", "405, 1, access=unrestricted", "401, 3, --user" })
	void takeOverGoesOnlyToTheFirstNode(int status, int exitCode, String text) {
		this.status = status;
		assertThat(run("take-over -n " + url())).isEqualTo(exitCode);
		assertThat(this.bodies).containsExactly("{\"operation\":\"take-over\"}");
		assertThat(this.out.toString() + this.err).contains(text);
	}

	@Test
	void waitSucceedsButStatesThatKeysWait() {
		this.answers.addFirst(CLUSTER.replace("\"agreed\"", "\"keysWaitReason\": \"Jobs wait\", \"agreed\""));
		assertThat(run("wait")).isZero();
		assertThat(this.err.toString()).contains("Jobs wait");
	}

	@Test
	void waitContinuesWhileTheNodeStarts() {
		this.answers.addFirst("<html>");
		assertThat(run("wait")).isZero();
	}

	@Test
	void drainFailsIfTheMemberWasRemovedInstead() {
		this.answers.addAll(List.of(CLUSTER, "{ \"history\": [ { \"type\": \"downed\" } ] }"));
		assertThat(run("drain b:1")).isEqualTo(1);
		assertThat(this.err.toString()).contains("its work may still run");
	}

	@ParameterizedTest
	@CsvSource({ "joined, leaving, 0", "leaving, of-a-later-version, 0", "leaving, joined, 1" })
	void drainSucceedsIfTheMemberHasLeftSinceItLastJoined(String first, String second, int exitCode) {
		this.answers.addAll(List.of(CLUSTER,
				"{ \"history\": [ { \"type\": \"%s\" }, { \"type\": \"%s\" } ] }".formatted(first, second)));
		assertThat(run("drain b:1")).isEqualTo(exitCode);
	}

	@Test
	void historyListsAndFiltersEntriesOfALaterVersion() {
		this.answers.addFirst("""
				{ "entries": [ { "time": "2026-01-02T03:04:05Z", "type": "up", "message": "known" },
				  { "time": "2026-01-02T03:04:06Z", "type": "of-a-later-version", "message": "new" } ] }""");
		assertThat(run("history --type of-a-later-version")).isZero();
		assertThat(this.out.toString().lines()).containsExactly("2026-01-02T03:04:06Z  new");
	}

	@Test
	void waitNamesWhatIsMissing() {
		assertThat(run("wait --members 3 --timeout 0s")).isEqualTo(1);
		assertThat(this.err.toString()).contains("1 of 3 members are UP");
	}

	@ParameterizedTest
	@CsvSource({ "401, 3, --user", "404, 3, exposure.include", "405, 1, access=unrestricted" })
	void aFailureNamesItsRemedy(int status, int exitCode, String remedy) {
		this.status = status;
		assertThat(run("down a:1")).isEqualTo(exitCode);
		assertThat(this.err.toString()).contains(remedy);
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "why a", "wait --timeout 60", "wait -n host", "status -n a:1 --cacert missing.pem", "restart" })
	void rejectsWrongUsage(String command) {
		assertThat(run(command)).isEqualTo(2);
	}

	@Test
	@Tag("slow")
	void tailPrintsEachEntryOnceAndOutlivesAnOutage() {
		String first = "{ \"time\": \"2026-01-02T03:04:05Z\", \"message\": \"first\" }";
		this.answers.clear();
		this.answers.addAll(List.of("{ \"entries\": [" + first + "] }", "<html>",
				"{ \"entries\": [" + first + "," + first.replace("first", "second") + "] }"));
		PrintWriter pipe = new PrintWriter(this.out) {

			@Override
			public boolean checkError() {
				return ClusterctlTests.this.out.toString().contains("second");
			}

		};
		assertThat(Clusterctl.run(pipe, new PrintWriter(this.err), "tail", "-n", url())).isZero();
		assertThat(this.out.toString().lines()).containsExactly("2026-01-02T03:04:05Z  first",
				"2026-01-02T03:04:05Z  second");
		assertThat(this.err.toString()).contains("Retrying");
	}

	private int run(String command) {
		return Clusterctl.run(new PrintWriter(this.out), new PrintWriter(this.err),
				(command + " -n " + url()).split(" "));
	}

	private String url() {
		return "http://127.0.0.1:" + this.server.getAddress().getPort();
	}

}
