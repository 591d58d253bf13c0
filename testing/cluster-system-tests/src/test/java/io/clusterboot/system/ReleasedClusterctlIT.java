package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.system.UpgradeSteps.Kind;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares clusterctl with that of the release, and uses each of them with the nodes of
 * the other build.
 */
@Tag("long")
class ReleasedClusterctlIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	private static final Pattern COMMAND = Pattern.compile("(?m)^ {2}([a-z][a-z-]*)");

	/** The short and the long name in a row of the table of options. */
	private static final Pattern OPTION = Pattern.compile("(?m)^ {2}(?:(-\\w)|  )[, ] (--[a-z-]+)");

	private static final Clusterctl RELEASED = new Clusterctl(Build.RELEASED);

	private static final Clusterctl PRESENT = new Clusterctl(Build.PRESENT);

	/** The fields of the released clusterctl with released nodes. */
	private static Set<String> releasedFields;

	private static Set<String> fieldsOfPresentClusterctl;

	private static Set<String> fieldsWithPresentNodes;

	@BeforeAll
	static void useEachClusterctlWithTheNodesOfTheOtherBuild(@TempDir Path directory) {
		Concurrently.run(List.of(() -> {
			try (Fleet fleet = create(directory, Build.RELEASED)) {
				start(fleet);
				fieldsOfPresentClusterctl = ask(PRESENT, fleet);
				releasedFields = ask(RELEASED, fleet);
				command(PRESENT, fleet);
			}
		}, () -> {
			try (Fleet fleet = create(directory, Build.PRESENT)) {
				start(fleet);
				fieldsWithPresentNodes = ask(RELEASED, fleet);
				command(RELEASED, fleet);
			}
		}));
	}

	@Test
	void eachClusterctlKeepsItsFieldsWithTheNodesOfTheOtherBuild() {
		assertThat(releasedFields).isNotEmpty();
		UpgradeSteps.read()
			.assertListsExactly(Kind.FIELD,
					Stream
						.concat(lostFields(fieldsOfPresentClusterctl, "of this clusterctl"),
								lostFields(fieldsWithPresentNodes, "with nodes of this build"))
						.toList());
	}

	private static Stream<String> lostFields(Set<String> fields, String where) {
		return releasedFields.stream().filter((field) -> !fields.contains(field)).map((field) -> field + " " + where);
	}

	@Test
	void commandsKeepTheirOptions() {
		Set<String> lost = options(RELEASED);
		assertThat(lost).contains("status -n", "wait --members", "jobs --problems");
		lost.removeAll(options(PRESENT));
		UpgradeSteps.read().assertListsExactly(Kind.OPTION, lost);
	}

	private static Set<String> options(Clusterctl clusterctl) {
		String help = clusterctl.run("--help").output();
		List<String> commands = COMMAND.matcher(help.substring(help.indexOf("Commands:")))
			.results()
			.map((match) -> match.group(1))
			.toList();
		return commands.stream()
			.flatMap((command) -> OPTION.matcher(clusterctl.run(command + " --help").output())
				.results()
				.flatMap(ReleasedClusterctlIT::names)
				.map((name) -> command + " " + name))
			.collect(Collectors.toCollection(TreeSet::new));
	}

	private static Stream<String> names(MatchResult option) {
		return Stream.concat(Stream.ofNullable(option.group(1)), Stream.of(option.group(2)));
	}

	/** The seed node keeps the lock, so that each list of locks has an entry. */
	private static Fleet create(Path directory, Build build) throws IOException {
		Shop shop = new Shop(Files.createDirectory(directory.resolve(build.name())));
		List<ClusterProcess> nodes = List.of(shop.node("ctl-" + build + "-0", build).with("--shop.hold=1h"),
				shop.node("ctl-" + build + "-1", build));
		nodes.forEach((node) -> node.withSeeds(nodes.subList(0, 1)));
		// the command status would report the long hold as a problem
		nodes.get(0).with("--clusterboot.watchdog.warn-after=2h");
		return new Fleet(nodes);
	}

	/** Starts the nodes, and waits until each list has entries with all their fields. */
	private static void start(Fleet fleet) {
		fleet.startAndAgree();
		ClusterProcess seed = fleet.node(0);
		fleet.await(fleet.nodes(), TIMEOUT, "the owners and the load of all members",
				(report) -> report.json().path("singletons").has(0)
						&& report.json().at("/locks/0/owner").asString("").equals(seed.address())
						&& report.json().path("members").valueStream().allMatch((member) -> member.hasNonNull("load")));
		for (String job : List.of("inventory", "export")) {
			Fleet.until(() -> seed.get("/actuator/cluster/jobs/" + job)
				.filter((json) -> json.has("nextRun") && json.path("lastRun").has("durationMillis"))
				.isPresent(), TIMEOUT, () -> "a run of " + job);
		}
		Fleet.until(() -> Shop.send(seed, "POST", "/accounts/1/1", "").statusCode() == 200, TIMEOUT, () -> "a deposit");
	}

	/** Checks the exit code of each question, and returns the fields of the answers. */
	private static Set<String> ask(Clusterctl clusterctl, Fleet fleet) {
		String web = " --node " + fleet.node(0).url();
		String port = " --node " + fleet.node(0).address();
		String absent = "127.0.0.1:" + Ports.free();
		Stream<Question> questions = Stream.of(new Question("status" + web + "," + fleet.node(1).address(), 0),
				new Question("members" + port, 0), new Question("singletons" + web, 0),
				new Question("history --since 1h --type up" + port, 0),
				new Question("why " + fleet.node(1).address() + port, 0), new Question("wait --members 2" + web, 0),
				new Question("services" + port, 0), new Question("locks" + port, 0), new Question("entities" + port, 0),
				new Question("jobs" + web, 0), new Question("jobs export" + port, 0),
				new Question("jobs --problems" + web, 1), new Question("jobs unknown" + port, 1),
				new Question("why " + absent + web, 1), new Question("wait --members 3 --timeout 0s" + web, 1),
				new Question("down " + absent + port, 1), new Question("why invalid" + web, 2),
				new Question("members --node " + absent, 3), new Question("cache prices" + port, 0),
				new Question("lock till" + web, 0), new Question("entity Account 1" + port, 0),
				new Question("replica-report" + web, 1));
		return questions.flatMap((question) -> question.fields(clusterctl).stream())
			.collect(Collectors.toCollection(TreeSet::new));
	}

	private static void command(Clusterctl clusterctl, Fleet fleet) {
		ClusterProcess seed = fleet.node(0);
		ClusterProcess other = fleet.node(1);
		List<ClusterProcess> asked = List.of(seed);
		clusterctl.succeed("pause export --node " + seed.address());
		clusterctl.succeed("resume export --node " + seed.url());
		clusterctl.succeed("run export --node " + seed.address());
		clusterctl.succeed("standby " + other.address() + " --node " + seed.address());
		fleet.await(asked, TIMEOUT, other + " is on standby", (report) -> MixedCluster.isOnStandby(report, other));
		clusterctl.succeed("activate " + other.address() + " --node " + seed.url());
		fleet.await(asked, TIMEOUT, other + " is active", (report) -> !MixedCluster.isOnStandby(report, other));
		String incarnation = seed.report().orElseThrow().incarnation(other.address());
		clusterctl.succeed("down " + other.address() + " --node " + seed.url());
		fleet.await(asked, TIMEOUT, "the removed node has joined again",
				(report) -> report.isComplete(2) && !report.incarnation(other.address()).equals(incarnation));
		clusterctl.succeed("drain " + other.address() + " --timeout 2m --node " + seed.address());
		fleet.await(asked, TIMEOUT, "the drained node has left", (report) -> report.isComplete(1));
		clusterctl.succeed("leave " + seed.address() + " --node " + seed.url());
		Fleet.until(() -> seed.readiness().orElse(0) == 503, TIMEOUT, () -> seed + " has left");
	}

	/** A call that changes nothing, and its exit code in a healthy cluster of two. */
	private record Question(String arguments, int exitCode) {

		/** Asks again if necessary, because a busy machine can disturb the cluster. */
		Set<String> fields(Clusterctl clusterctl) {
			AtomicReference<Clusterctl.Result> last = new AtomicReference<>();
			Fleet.until(() -> {
				last.set(clusterctl.run(this.arguments + " --json"));
				return last.get().exitCode() == this.exitCode;
			}, TIMEOUT, () -> "%s of %s, which gives %s".formatted(this, clusterctl, last));
			return JsonFields.of(this.arguments.substring(0, this.arguments.indexOf(' ')),
					JsonMapper.shared().readTree(last.get().output()));
		}

	}

}
