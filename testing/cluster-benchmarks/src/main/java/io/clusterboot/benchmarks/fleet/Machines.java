package io.clusterboot.benchmarks.fleet;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.clusterboot.benchmarks.BenchmarksMain;
import io.clusterboot.benchmarks.local.ReportingProcess;

/**
 * A network namespace for each replica, so that the rules between machines apply. The
 * command routes between them in namespaces of its own, with which everything ends. It
 * needs Linux, root, {@code ip} and util-linux.
 */
final class Machines {

	/** The address of the command and the database. */
	static final String ROUTER = "10.77.0.1";

	static final int MAX_MACHINES = 250;

	private static final String ISOLATED = "fleet.isolated";

	private final Set<Integer> created = new HashSet<>();

	/** Prepares the namespaces in which the command runs. */
	Machines() throws IOException, InterruptedException {
		run("ip link set lo up && ip addr add " + ROUTER + "/32 dev lo && echo 1 >/proc/sys/net/ipv4/ip_forward"
				+ " && mkdir -p /run/netns && mount -t tmpfs none /run/netns");
	}

	static boolean isIsolated() {
		return Boolean.getBoolean(ISOLATED);
	}

	/** Runs the command again in new namespaces, and returns its exit code. */
	static int isolate(List<String> arguments) throws IOException, InterruptedException {
		List<String> command = new ArrayList<>(List.of("unshare", "--net", "--pid", "--kill-child", "--mount-proc",
				ReportingProcess.JAVA, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-D" + ISOLATED + "=true", "-cp",
				System.getProperty("java.class.path"), BenchmarksMain.class.getName()));
		command.addAll(arguments);
		Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
		Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
		process.getInputStream().transferTo(System.out);
		return process.waitFor();
	}

	/** Returns the address of a machine, whose numbers begin at 1. */
	static String address(int number) {
		return "10.77." + number + ".2";
	}

	/** Returns what to put before a command so that it runs on a machine. */
	List<String> commandPrefix(int number) throws IOException, InterruptedException {
		if (this.created.add(number)) {
			run("""
					set -e
					ip netns add m#
					ip link add m# type veth peer name eth0 netns m#
					ip addr add 10.77.#.1/30 dev m#
					ip link set m# up
					ip -n m# addr add 10.77.#.2/30 dev eth0
					ip -n m# link set lo up
					ip -n m# link set eth0 up
					ip -n m# route add 10.77.0.0/16 via 10.77.#.1
					""".replace("#", Integer.toString(number)));
		}
		return List.of("nsenter", "--net=/run/netns/m" + number);
	}

	/** Returns the open TCP connections of the machine on which a process runs. */
	static long connections(ProcessHandle process) throws IOException {
		long established = 0;
		for (String table : List.of("tcp", "tcp6")) {
			Path file = Path.of("/proc/" + process.pid(), "net", table);
			if (Files.exists(file)) {
				established += Files.readAllLines(file).stream().filter((line) -> line.contains(" 01 ")).count();
			}
		}
		return established;
	}

	/** Returns the packets that the machine of a process has sent. */
	static long packets(ProcessHandle process) throws IOException {
		for (String line : Files.readAllLines(Path.of("/proc/" + process.pid(), "net", "dev"))) {
			String[] columns = line.strip().split("[:\\s]+", -1);
			if (columns[0].equals("eth0")) {
				return Long.parseLong(columns[10]);
			}
		}
		throw new IOException("The process " + process.pid() + " has no network");
	}

	static void run(String script, String... arguments) throws IOException, InterruptedException {
		List<String> command = new ArrayList<>(List.of("sh", "-c", script, "sh"));
		command.addAll(List.of(arguments));
		Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		if (process.waitFor() != 0) {
			throw new IOException(script + " failed: " + output);
		}
	}

}
