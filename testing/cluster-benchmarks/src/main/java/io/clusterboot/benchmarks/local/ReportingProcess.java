package io.clusterboot.benchmarks.local;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A process that prints its reports as lines of JSON among other output, and runs until
 * its standard input ends.
 */
public final class ReportingProcess implements AutoCloseable {

	/** The {@code java} command of this JVM. */
	public static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();

	private static final int STOP_TIMEOUT_SECONDS = 20;

	private final String name;

	private final Process process;

	private final BufferedReader output;

	private final BufferedWriter input;

	private boolean closed;

	/** Starts a process, whose name appears in exceptions. */
	public ReportingProcess(String name, ProcessBuilder builder) throws IOException {
		this.name = name;
		this.process = builder.start();
		this.output = this.process.inputReader(StandardCharsets.UTF_8);
		this.input = this.process.outputWriter(StandardCharsets.UTF_8);
	}

	public ProcessHandle handle() {
		return this.process.toHandle();
	}

	/** Sends a line and waits for the next report. */
	public JsonNode request(String line) throws IOException {
		this.input.write(line);
		this.input.newLine();
		this.input.flush();
		return nextReport();
	}

	/** Waits for the next report, and fails if the process ends instead. */
	public JsonNode nextReport() throws IOException {
		StringBuilder log = new StringBuilder();
		for (String line = this.output.readLine(); line != null; line = this.output.readLine()) {
			if (line.startsWith("{")) {
				return JsonMapper.shared().readTree(line);
			}
			log.append(line).append(System.lineSeparator());
		}
		throw new IOException(this.name + " ended:" + System.lineSeparator() + log);
	}

	/** Ends the standard input of the process, and kills it if it does not end. */
	@Override
	public void close() {
		if (this.closed) {
			return;
		}
		this.closed = true;
		try {
			this.input.close();
			// Unread output could fill the pipe and block the process.
			this.output.lines().forEach((line) -> {
			});
			this.process.waitFor(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		finally {
			this.process.destroyForcibly();
		}
	}

}
