package io.clusterboot.benchmarks.events;

import java.io.File;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The servers that the benchmark starts on loopback, without persistence.
 */
enum ServerProgram {

	REDIS("redis-server"), NATS("nats-server");

	/** Where Debian installs NATS. It is only on the PATH of root. */
	private static final String SYSTEM_PROGRAMS = "/usr/sbin";

	private static final int START_TIMEOUT_SECONDS = 20;

	private final String program;

	ServerProgram(String program) {
		this.program = program;
	}

	/** Returns the program, if it is installed. */
	Optional<Path> find() {
		String directories = Objects.requireNonNullElse(System.getenv("PATH"), "");
		return Stream.concat(Stream.of(directories.split(File.pathSeparator, -1)), Stream.of(SYSTEM_PROGRAMS))
			.map((directory) -> Path.of(directory, this.program))
			.filter(Files::isExecutable)
			.findFirst();
	}

	String howToInstall() {
		return this.program + " is not on the PATH. Install it (apt-get install " + this.program
				+ "), or choose other systems with --system";
	}

	/** Returns the version, as the program prints it. */
	String version() throws IOException {
		Process process = new ProcessBuilder(find().orElseThrow().toString(), "--version").start();
		return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
	}

	/**
	 * Starts the server, which ends with this JVM at the latest.
	 * @param port a free port
	 * @return the process, which accepts connections
	 * @throws IOException if the server does not start
	 * @throws InterruptedException if the thread is interrupted
	 */
	Process start(int port) throws IOException, InterruptedException {
		List<String> command = new ArrayList<>(List.of(find().orElseThrow().toString(), "--port", "" + port));
		command.addAll(switch (this) {
			case REDIS -> List.of("--bind", EventClient.HOST, "--save", "");
			case NATS -> List.of("--addr", EventClient.HOST);
		});
		Process process = new ProcessBuilder(command).redirectErrorStream(true)
			.redirectOutput(ProcessBuilder.Redirect.DISCARD)
			.start();
		Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
		long start = System.nanoTime();
		while (!accepts(port)) {
			if (!process.isAlive() || System.nanoTime() - start > TimeUnit.SECONDS.toNanos(START_TIMEOUT_SECONDS)) {
				process.destroyForcibly();
				throw new IOException("The server did not start. Run it to see why: " + command);
			}
			Thread.sleep(20);
		}
		return process;
	}

	private static boolean accepts(int port) throws IOException {
		try (Socket socket = new Socket(InetAddress.getAllByName(EventClient.HOST)[0], port)) {
			return socket.isConnected();
		}
		catch (ConnectException ex) {
			return false;
		}
	}

}
