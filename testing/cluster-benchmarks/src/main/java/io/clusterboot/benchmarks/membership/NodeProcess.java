package io.clusterboot.benchmarks.membership;

import java.io.IOException;
import java.io.PrintStream;

/**
 * One node in a process of its own. It reports its view after the start, and for each
 * line of its standard input.
 */
final class NodeProcess {

	private NodeProcess() {
	}

	/**
	 * Runs a node. The arguments are its system, its port, the port of the seed node, and
	 * for an application with Cluster Boot the secret.
	 */
	public static void main(String[] args) throws IOException {
		PrintStream reports = takeStandardOutput();
		int port = Integer.parseInt(args[1]);
		int seedPort = Integer.parseInt(args[2]);
		Node node = (args.length > 3) ? ClusterBootNode.startApplication(port, seedPort, args[3])
				: Contender.valueOf(args[0]).start(port, seedPort);
		for (int input = '\n'; input >= 0; input = System.in.read()) {
			if (input == '\n') {
				reports.println("{\"available\":" + node.available() + ",\"alarms\":" + node.alarms() + "}");
			}
		}
		Runtime.getRuntime().halt(0);
	}

	/**
	 * Reserves the standard output for reports, and ends the process if the current
	 * thread fails. The threads of a node would keep it alive.
	 */
	static PrintStream takeStandardOutput() {
		Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
			failure.printStackTrace(System.err);
			Runtime.getRuntime().halt(1);
		});
		PrintStream reports = System.out;
		System.setOut(System.err);
		return reports;
	}

}
