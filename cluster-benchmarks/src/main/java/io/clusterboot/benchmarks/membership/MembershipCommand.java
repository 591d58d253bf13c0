package io.clusterboot.benchmarks.membership;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.clusterboot.benchmarks.local.BenchmarkCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Measures how fast a cluster forms and detects changes of its members, and the resources
 * that it uses. Prints one line of JSON for each measure.
 */
@Command(name = "membership",
		description = "Measures how fast a cluster forms and detects changes of its members, and the resources that it uses.",
		mixinStandardHelpOptions = true)
public final class MembershipCommand extends BenchmarkCommand {

	@Option(names = "--system", required = true, description = "The system: ${COMPLETION-CANDIDATES}.")
	private MeasuredSystem system = MeasuredSystem.CLUSTERBOOT;

	@Option(names = "--nodes", defaultValue = "10", description = "The number of nodes. Defaults to ${DEFAULT-VALUE}.")
	private int nodes;

	@Option(names = "--profile", defaultValue = "default",
			description = "The profile: ${COMPLETION-CANDIDATES}. Defaults to ${DEFAULT-VALUE}.")
	private Profile profile = Profile.DEFAULT;

	@Mixin
	private final MeasureOptions options = new MeasureOptions();

	@Option(names = "--here", hidden = true, description = "Measures in this process instead of a separate one.")
	private boolean inProcess;

	MembershipCommand() {
	}

	@Override
	public Integer call() throws Exception {
		require(this.nodes >= 2, "--nodes must be at least 2, but is " + this.nodes);
		return this.inProcess ? measure() : startProcess();
	}

	/**
	 * Starts a separate JVM with the class path of the system in its own network
	 * namespace.
	 */
	private int startProcess() throws Exception {
		List<String> command = MembershipProcess.command(this.system, commandLine().getParseResult().originalArgs());
		return new ProcessBuilder(command).inheritIO().start().waitFor();
	}

	private int measure() throws Exception {
		Set<Measure> wanted = this.options.measures();
		MembershipRun.Durations durations = new MembershipRun.Durations(Duration.ofSeconds(this.options.limitSeconds()),
				Duration.ofSeconds(this.options.idleSeconds()), Duration.ofMinutes(this.options.steadyMinutes()));
		MembershipRun run = new MembershipRun(this.system, this.profile, this.nodes, durations, this::print);
		if (!this.options.isBusy()) {
			run.measure(wanted);
			return 0;
		}
		try (ChildProcess load = ChildProcess.busy()) {
			run.measure(wanted);
		}
		return 0;
	}

	private void print(Map<String, Object> line) {
		if (this.options.isBusy()) {
			line.put("busy", true);
		}
		printJson(line);
	}

}
