package io.clusterboot.spring.autoconfigure.jdbc;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.clusterboot.Cluster;
import io.clusterboot.Voter;
import io.clusterboot.internal.stores.jdbc.PostgresServer;
import io.clusterboot.spring.JobRun;
import io.clusterboot.spring.OnOneMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Tests a job of two processes whose witness is a PostgreSQL server. Skipped if
 * PostgreSQL is not installed.
 */
@Tag("long")
class JobWithWitnessTests {

	private static final String RUN = "run ";

	private final List<Integer> ports = List.of(freePort(), freePort());

	private final Process[] processes = new Process[2];

	@TempDir
	private Path directory;

	private static int freePort() {
		try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			return socket.getLocalPort();
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Test
	void theJobContinuesWhicheverProcessIsKilled() throws Exception {
		PostgresServer server = PostgresServer.start().orElse(null);
		assumeTrue(server != null, "PostgreSQL is not installed");
		try (server) {
			start(0, server);
			start(1, server);
			for (int i = 0; i < 4; i++) {
				int killed = i % 2;
				awaitRun(Instant.now(), 2);
				Instant time = Instant.now();
				this.processes[killed].destroyForcibly().waitFor();
				Run next = awaitRun(time.plusSeconds(1), 1);
				System.out.printf("measured: one of two processes is killed, the next run is %d ms later%n",
						Duration.between(time, next.time).toMillis());
				start(killed, server);
			}
			assertThat(runs()).extracting(Run::due).doesNotHaveDuplicates();
		}
		finally {
			for (Process process : this.processes) {
				if (process != null) {
					process.destroyForcibly();
				}
			}
		}
	}

	private void start(int number, PostgresServer server) throws IOException {
		String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
		File log = log(number).toFile();
		// seed nodes that are written as loopback do not vote beside a witness
		Path hosts = Files.writeString(this.directory.resolve("hosts-" + number), "127.0.0.1 localhost machine\n");
		this.processes[number] = new ProcessBuilder(java, "-Xmx256m", "-XX:TieredStopAtLevel=1",
				"-Djdk.net.hosts.file=" + hosts, "-cp", System.getProperty("java.class.path"),
				Application.class.getName(), "--spring.main.web-application-type=none", "--spring.application.name=job",
				"--spring.datasource.url=" + server.url(), "--spring.datasource.username=postgres",
				"--clusterboot.quorum.mode=witness", "--clusterboot.port=" + this.ports.get(number),
				"--clusterboot.seed-nodes=machine:" + this.ports.get(0) + ",machine:" + this.ports.get(1))
			.redirectErrorStream(true)
			.redirectOutput(ProcessBuilder.Redirect.appendTo(log))
			.start();
	}

	private Run awaitRun(Instant after, int voters) throws Exception {
		long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
		while (System.nanoTime() < deadline) {
			for (Run run : runs()) {
				if (run.time.isAfter(after) && run.voters == voters) {
					return run;
				}
			}
			Thread.sleep(20);
		}
		throw new AssertionError("No run of " + voters + " voters after " + after + ": " + runs());
	}

	private List<Run> runs() throws IOException {
		List<Run> runs = new ArrayList<>();
		for (int i = 0; i < 2; i++) {
			Files.readAllLines(log(i))
				.stream()
				.filter((line) -> line.startsWith(RUN))
				.map(Run::parse)
				.forEach(runs::add);
		}
		return runs;
	}

	private Path log(int number) {
		return this.directory.resolve(number + ".log");
	}

	private record Run(Instant due, Instant time, int voters) {

		private static Run parse(String line) {
			String[] words = line.split(" ");
			return new Run(Instant.parse(words[1]), Instant.parse(words[2]), Integer.parseInt(words[3]));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableScheduling
	static class Application {

		private final Cluster cluster;

		Application(Cluster cluster) {
			this.cluster = cluster;
		}

		public static void main(String[] args) {
			SpringApplication.run(Application.class, args);
		}

		@Scheduled(cron = "* * * * * *")
		@OnOneMember("job")
		void run() {
			long voters = this.cluster.state()
				.group()
				.voters()
				.stream()
				.filter((voter) -> voter.state() == Voter.State.VOTES_HERE)
				.count();
			System.out.println(RUN + JobRun.current().dueTime() + " " + Instant.now() + " " + voters);
		}

	}

}
