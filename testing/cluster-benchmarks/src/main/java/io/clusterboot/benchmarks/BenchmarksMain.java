package io.clusterboot.benchmarks;

import io.clusterboot.benchmarks.discovery.DiscoveryCommand;
import io.clusterboot.benchmarks.fleet.FleetCommand;
import io.clusterboot.benchmarks.membership.MembershipCommand;
import io.clusterboot.benchmarks.replicas.ReplicasCommand;
import io.clusterboot.benchmarks.report.ReportCommand;
import io.clusterboot.benchmarks.start.ApplicationStartCommand;
import io.clusterboot.benchmarks.workers.WorkersCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/**
 * Measures Cluster Boot and comparable systems with the same programs.
 */
@Command(name = "benchmarks", description = "Measures Cluster Boot and comparable systems with the same programs.",
		mixinStandardHelpOptions = true,
		subcommands = { ApplicationStartCommand.class, DiscoveryCommand.class, FleetCommand.class,
				MembershipCommand.class, ReplicasCommand.class, ReportCommand.class, WorkersCommand.class })
public final class BenchmarksMain {

	BenchmarksMain() {
	}

	/**
	 * Runs the command line and exits.
	 * @param args the arguments
	 */
	public static void main(String[] args) {
		System.exit(new CommandLine(new BenchmarksMain()).setCaseInsensitiveEnumValuesAllowed(true).execute(args));
	}

}
