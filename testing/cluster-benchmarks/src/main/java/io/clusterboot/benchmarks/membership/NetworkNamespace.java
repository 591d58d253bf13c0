package io.clusterboot.benchmarks.membership;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.clusterboot.benchmarks.local.ReportingProcess;

/**
 * Processes that share a loopback interface and have no other network. The interface thus
 * counts only their traffic. It needs Linux, root, {@code ip} and util-linux.
 */
final class NetworkNamespace implements AutoCloseable {

	/** The first port of the nodes, below those that Linux gives to clients. */
	static final int FIRST_PORT = 20_000;

	private final List<ReportingProcess> processes = new ArrayList<>();

	private final ReportingProcess holder;

	NetworkNamespace() throws IOException {
		this.holder = new ReportingProcess("The network namespace, which needs root,",
				new ProcessBuilder("unshare", "--net", "sh", "-c", "ip link set lo up && echo {} && exec cat")
					.redirectErrorStream(true));
		this.holder.nextReport();
	}

	/** Starts a main class in the namespace. The process ends with the namespace. */
	ReportingProcess start(String name, List<String> java, Class<?> main, List<String> arguments) throws IOException {
		List<String> command = new ArrayList<>(
				List.of("nsenter", "--net", "--target", "" + this.holder.handle().pid()));
		command.addAll(java);
		command.add(main.getName());
		command.addAll(arguments);
		ReportingProcess process = new ReportingProcess(name,
				new ProcessBuilder(command).redirectError(Redirect.INHERIT));
		this.processes.add(process);
		return process;
	}

	/** Returns the bytes that were sent so far, with the headers of TCP and IP. */
	long bytes() throws IOException {
		Path devices = Path.of("/proc", "" + this.holder.handle().pid(), "net", "dev");
		for (String line : Files.readAllLines(devices)) {
			String[] columns = line.strip().split("[:\\s]+", 3);
			if (columns[0].equals("lo")) {
				return Long.parseLong(columns[1]);
			}
		}
		throw new IOException("No loopback interface in " + devices);
	}

	@Override
	public void close() {
		// All are killed first, so that none reacts to the end of another one.
		for (ReportingProcess process : this.processes) {
			process.handle().descendants().forEach(ProcessHandle::destroyForcibly);
			process.handle().destroyForcibly();
		}
		this.processes.forEach(ReportingProcess::close);
		this.holder.close();
	}

}
