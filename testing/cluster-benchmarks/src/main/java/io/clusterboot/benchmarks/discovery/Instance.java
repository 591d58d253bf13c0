package io.clusterboot.benchmarks.discovery;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

import io.clusterboot.benchmarks.local.Members;

/**
 * A process of an application.
 *
 * @param application the application
 * @param name the name with which a service answers
 * @param port the port of the web server
 * @param process the process
 * @param log the file with its output
 */
record Instance(Application application, String name, int port, Process process, Path log) {

	private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	URI uri(String path) {
		return URI.create("http://" + Members.HOST + ":" + this.port + path);
	}

	void awaitReady() throws IOException, InterruptedException {
		long start = System.nanoTime();
		while (!isReady()) {
			if (!this.process.isAlive() || System.nanoTime() - start > Members.TIMEOUT.toNanos()) {
				throw new IOException(this.name + " has not become ready. See " + this.log);
			}
			Thread.sleep(200);
		}
	}

	private boolean isReady() throws IOException, InterruptedException {
		try {
			return status(HttpRequest.newBuilder(uri("/actuator/health/readiness"))) == 200;
		}
		catch (ConnectException notListeningYet) {
			return false;
		}
	}

	void takeOutOfService() throws IOException, InterruptedException {
		int status = status(HttpRequest.newBuilder(uri("/actuator/serviceregistry"))
			.header("Content-Type", "application/json")
			.POST(BodyPublishers.ofString("{\"status\":\"OUT_OF_SERVICE\"}")));
		if (status / 100 != 2) {
			throw new IOException(this.name + " stays in service, with status " + status + ". See " + this.log);
		}
	}

	private static int status(HttpRequest.Builder request) throws IOException, InterruptedException {
		return HTTP.send(request.timeout(Members.TIMEOUT).build(), BodyHandlers.discarding()).statusCode();
	}

	/** Sends SIGTERM, and waits for the end of the graceful shutdown. */
	void stop() throws IOException, InterruptedException {
		this.process.destroy();
		if (!this.process.waitFor(Members.TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
			throw new IOException(this.name + " has not stopped. See " + this.log);
		}
	}

	void kill() {
		this.process.destroyForcibly().onExit().join();
	}

	void freeze() throws IOException, InterruptedException {
		signal("STOP");
	}

	void thaw() throws IOException, InterruptedException {
		signal("CONT");
	}

	private void signal(String signal) throws IOException, InterruptedException {
		Process kill = new ProcessBuilder("sh", "-c", "kill -" + signal + " " + this.process.pid())
			.redirectError(Redirect.INHERIT)
			.start();
		if (kill.waitFor() != 0) {
			throw new IOException(this.name + " has ended before SIG" + signal + ". See " + this.log);
		}
	}

}
