package io.clusterboot.benchmarks.local;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * A {@code redis-server} from the PATH, on loopback and without persistence.
 */
public final class RedisServer implements AutoCloseable {

	private final int port = FreePorts.one();

	private final Process process;

	/** Starts the server, which ends with this JVM at the latest. */
	public RedisServer() throws IOException {
		this.process = new ProcessBuilder("redis-server", "--bind", Members.HOST, "--port", "" + this.port, "--save",
				"")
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

	public int port() {
		return this.port;
	}

	@Override
	public void close() {
		this.process.destroyForcibly();
	}

}
