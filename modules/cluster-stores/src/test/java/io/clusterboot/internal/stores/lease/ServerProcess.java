package io.clusterboot.internal.stores.lease;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Assumptions;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A program of the local installation that a test runs in a directory.
 */
public final class ServerProcess implements AutoCloseable {

	private static final Duration TIMEOUT = Duration.ofMinutes(3);

	private final Process process;

	private final Path log;

	/** Starts a program with arguments that are separated by spaces. */
	public ServerProcess(Path directory, Path program, String arguments) throws IOException {
		this.log = Files.createTempFile(directory, program.getFileName().toString(), ".log");
		List<String> command = Stream.concat(Stream.of(program.toString()), Stream.of(arguments.split(" "))).toList();
		this.process = new ProcessBuilder(command).directory(directory.toFile())
			.redirectErrorStream(true)
			.redirectOutput(this.log.toFile())
			.start();
	}

	/** Skips the test if the program is not installed. */
	public static Path find(String name) {
		return Stream.concat(Stream.of(System.getenv("PATH").split(File.pathSeparator)), Stream.of("/usr/sbin"))
			.map((directory) -> Path.of(directory, name))
			// MariaDB installs a link with the name of the server of MySQL.
			.filter((program) -> Files.isExecutable(program)
					&& !(name.equals("mysqld") && Files.exists(program.resolveSibling("mariadbd"))))
			.findFirst()
			.orElseGet(() -> Assumptions.abort(name + " is not installed"));
	}

	public static int freePort() throws IOException {
		try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			return socket.getLocalPort();
		}
	}

	/** Waits until a request succeeds. */
	public void awaitAnswer(ThrowingRunnable request) {
		Awaitility.await()
			.atMost(TIMEOUT)
			.ignoreExceptions()
			.failFast(() -> assertThat(this.process.isAlive()).as(Files.readString(this.log)).isTrue())
			.untilAsserted(request);
	}

	public void awaitSuccess() throws IOException, InterruptedException {
		assertThat(this.process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).as("has ended").isTrue();
		assertThat(this.process.exitValue()).as(Files.readString(this.log)).isZero();
	}

	@Override
	public void close() {
		this.process.destroyForcibly().onExit().join();
	}

}
