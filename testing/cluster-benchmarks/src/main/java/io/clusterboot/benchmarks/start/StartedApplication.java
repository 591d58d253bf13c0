package io.clusterboot.benchmarks.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.clusterboot.benchmarks.local.ReportingProcess;
import tools.jackson.databind.JsonNode;

/**
 * An application that was started in a separate process and is ready.
 */
final class StartedApplication implements AutoCloseable {

	private final ReportingProcess process;

	private final JsonNode start;

	private StartedApplication(ReportingProcess process) throws IOException {
		this.process = process;
		this.start = process.nextReport();
	}

	/**
	 * Starts the application and waits until it is ready.
	 * @param javaOptions the JVM options
	 * @param jar the jar to start
	 * @param arguments the arguments of the application
	 * @return the ready application
	 * @throws IOException if the application does not start
	 */
	static StartedApplication start(List<String> javaOptions, Path jar, List<String> arguments) throws IOException {
		List<String> command = new ArrayList<>(List.of(ReportingProcess.JAVA));
		command.addAll(javaOptions);
		command.addAll(List.of("-jar", jar.toString()));
		command.addAll(arguments);
		ReportingProcess process = new ReportingProcess("The application",
				new ProcessBuilder(command).redirectErrorStream(true));
		try {
			return new StartedApplication(process);
		}
		catch (IOException ex) {
			process.close();
			throw ex;
		}
	}

	/**
	 * Returns the costs of the start.
	 * @return the report of the application
	 */
	JsonNode start() {
		return this.start;
	}

	/**
	 * Requests the memory usage after garbage collections.
	 * @return the report of the application
	 * @throws IOException if the application has ended
	 */
	JsonNode memoryUsage() throws IOException {
		return this.process.request("");
	}

	@Override
	public void close() {
		this.process.close();
	}

}
