package io.clusterboot.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares clusterctl with that of the release, and uses each of them with the nodes of
 * the other build.
 */
class ReleasedClusterctlIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	private static final Pattern COMMAND = Pattern.compile("(?m)^ {2}([a-z][a-z-]*)");

	/** The short and the long name in a row of the table of options. */
	private static final Pattern OPTION = Pattern.compile("(?m)^ {2}(?:(-\\w)|  )[, ] (--[a-z-]+)");

	@Test
	void commandsKeepTheirOptions() {
		Set<String> lost = options(Build.RELEASED);
		assertThat(lost).contains("status -n", "wait --members");
		lost.removeAll(options(Build.PRESENT));
		assertThat(lost).as("released commands and options that are removed").isEmpty();
	}

	private static Set<String> options(Build build) {
		String help = run(build, "--help").output();
		List<String> commands = COMMAND.matcher(help.substring(help.indexOf("Commands:")))
			.results()
			.map((match) -> match.group(1))
			.toList();
		return commands.parallelStream()
			.flatMap((command) -> OPTION.matcher(run(build, command + " --help").output())
				.results()
				.flatMap(ReleasedClusterctlIT::names)
				.map((name) -> command + " " + name))
			.collect(Collectors.toCollection(TreeSet::new));
	}

	private static Stream<String> names(MatchResult option) {
		return Stream.concat(Stream.ofNullable(option.group(1)), Stream.of(option.group(2)));
	}

	@Test
	void eachClusterctlWorksWithTheNodesOfTheOtherBuild(@TempDir Path directory) throws IOException {
		Shop shop = new Shop(directory);
		Set<String> released;
		try (Fleet fleet = start(shop, Build.RELEASED)) {
			released = ask(Build.RELEASED, fleet);
			assertThat(released).isNotEmpty();
			assertThat(released).as("fields of the present clusterctl").isSubsetOf(ask(Build.PRESENT, fleet));
			askOldNodeAboutJobs(fleet.node(0));
			command(Build.PRESENT, fleet);
		}
		try (Fleet fleet = start(shop, Build.PRESENT)) {
			assertThat(released).as("fields with present nodes").isSubsetOf(ask(Build.RELEASED, fleet));
			command(Build.RELEASED, fleet);
		}
	}

	private static Fleet start(Shop shop, Build build) throws IOException {
		List<ClusterProcess> nodes = List.of(shop.node("ctl-" + build + "-0", build),
				shop.node("ctl-" + build + "-1", build));
		nodes.forEach((node) -> node.withSeeds(nodes.subList(0, 1)));
		return new Fleet(nodes);
	}

	/** Checks the exit code of each question, and returns the fields of the answers. */
	private static Set<String> ask(Build clusterctl, Fleet fleet) {
		fleet.startAndAgree();
		fleet.await(fleet.nodes(), TIMEOUT, "the owners and the load of all members",
				(report) -> report.json().path("singletons").has(0)
						&& report.json().path("members").valueStream().allMatch((member) -> member.hasNonNull("load")));
		String web = " --node " + fleet.node(0).url();
		String port = " --node " + fleet.node(0).address();
		String absent = "127.0.0.1:" + Ports.free();
		return Stream
			.of(new Question("status" + web + "," + fleet.node(1).address(), 0), new Question("members" + port, 0),
					new Question("singletons" + web, 0), new Question("history --since 1h --type up" + port, 0),
					new Question("why " + fleet.node(1).address() + port, 0), new Question("wait --members 2" + web, 0),
					new Question("why " + absent + web, 1), new Question("wait --members 3 --timeout 0s" + web, 1),
					new Question("down " + absent + port, 1), new Question("why invalid" + web, 2),
					new Question("members --node " + absent, 3))
			.parallel()
			.flatMap((question) -> question.fields(clusterctl).stream())
			.collect(Collectors.toCollection(TreeSet::new));
	}

	private static void askOldNodeAboutJobs(ClusterProcess node) {
		assertThat(run(Build.PRESENT, "jobs --node " + node.url()).errors()).contains("is too old");
		assertThat(run(Build.PRESENT, "pause report --node " + node.address()).errors()).contains("is too old");
		succeed(Build.PRESENT, "locks --node " + node.address());
	}

	private static void command(Build clusterctl, Fleet fleet) {
		ClusterProcess seed = fleet.node(0);
		ClusterProcess other = fleet.node(1);
		List<ClusterProcess> asked = List.of(seed);
		String incarnation = seed.report().orElseThrow().incarnation(other.address());
		succeed(clusterctl, "down " + other.address() + " --node " + seed.url());
		fleet.await(asked, TIMEOUT, "the removed node has joined again",
				(report) -> report.isComplete(2) && !report.incarnation(other.address()).equals(incarnation));
		succeed(clusterctl, "drain " + other.address() + " --timeout 2m --node " + seed.address());
		fleet.await(asked, TIMEOUT, "the drained node has left", (report) -> report.isComplete(1));
		succeed(clusterctl, "leave " + seed.address() + " --node " + seed.url());
		Fleet.until(() -> seed.readiness().orElse(0) == 503, TIMEOUT, () -> seed + " has left");
	}

	private static void succeed(Build clusterctl, String arguments) {
		Result result = run(clusterctl, arguments);
		assertThat(result.exitCode()).as("%s clusterctl %s gives %s", clusterctl, arguments, result).isZero();
	}

	private static Result run(Build clusterctl, String arguments) {
		List<String> command = new ArrayList<>(
				List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
						"-XX:+UseSerialGC", "-jar", clusterctl.clusterctl().toString()));
		command.addAll(List.of(arguments.split(" ")));
		try {
			Process process = new ProcessBuilder(command).start();
			String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
			String errors = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
			return new Result(process.onExit().join().exitValue(), output, errors);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private record Result(int exitCode, String output, String errors) {
	}

	/** A call that changes nothing, and its exit code in a healthy cluster of two. */
	private record Question(String arguments, int exitCode) {

		/** Asks again if necessary, because a busy machine can disturb the cluster. */
		Set<String> fields(Build clusterctl) {
			AtomicReference<Result> last = new AtomicReference<>();
			Fleet.until(() -> {
				last.set(run(clusterctl, this.arguments + " --json"));
				return last.get().exitCode() == this.exitCode;
			}, TIMEOUT, () -> "%s of %s clusterctl, which gives %s".formatted(this, clusterctl, last));
			return JsonFields.of(this.arguments.substring(0, this.arguments.indexOf(' ')),
					JsonMapper.shared().readTree(last.get().output()));
		}

	}

}
