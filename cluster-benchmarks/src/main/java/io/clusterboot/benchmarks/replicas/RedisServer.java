package io.clusterboot.benchmarks.replicas;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

import io.clusterboot.benchmarks.local.Members;

/**
 * A {@code redis-server} from the PATH, on loopback and without persistence.
 */
final class RedisServer implements AutoCloseable {

	private final Process process;

	/** Starts the server, which ends with this JVM at the latest. */
	RedisServer(int port) throws IOException {
		this.process = new ProcessBuilder("redis-server", "--bind", Members.HOST, "--port", "" + port, "--save", "")
			.redirectErrorStream(true)
			.start();
		Runtime.getRuntime().addShutdownHook(new Thread(this::close));
		BufferedReader log = this.process.inputReader(StandardCharsets.UTF_8);
		StringBuilder lines = new StringBuilder();
		while (lines.indexOf("Ready to accept connections") < 0) {
			String line = log.readLine();
			if (line == null) {
				throw new IOException("redis-server ended:" + lines);
			}
			lines.append(System.lineSeparator()).append(line);
		}
	}

	ProcessHandle handle() {
		return this.process.toHandle();
	}

	@Override
	public void close() {
		this.process.destroyForcibly();
	}

}
