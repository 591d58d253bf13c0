package io.clusterboot.benchmarks.workers;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.benchmarks.local.FreePorts;
import io.clusterboot.benchmarks.local.Members;
import io.clusterboot.benchmarks.local.ReportingProcess;

/**
 * Up to three processes of {@link Replica} on loopback, with a secret.
 */
final class Replicas implements AutoCloseable {

	static final int COUNT = 3;

	private final List<Integer> ports = Stream.generate(FreePorts::one).distinct().limit(COUNT).toList();

	private final List<String> command = new ArrayList<>(
			List.of(ReportingProcess.JAVA, "-Xmx256m", "-Dbenchmarks.log-level=WARN"));

	private final List<ReportingProcess> processes = new ArrayList<>();

	/**
	 * Prepares the replicas.
	 * @param seeds how many of the first replicas are seed nodes
	 */
	Replicas(List<String> javaOptions, int seeds, Class<?> beans, String property) {
		this.command.addAll(javaOptions);
		this.command
			.addAll(List.of("-cp", System.getProperty("java.class.path"), Replica.class.getName(), beans.getName(),
					property, "--spring.application.name=workers", "--clusterboot.security.secret=" + UUID.randomUUID(),
					this.ports.stream()
						.limit(seeds)
						.map((port) -> Members.HOST + ":" + port)
						.collect(Collectors.joining(",", "--clusterboot.seed-nodes=", ""))));
	}

	/** Starts further replicas at once, and returns when their applications run. */
	void growTo(int count) throws IOException {
		int running = this.processes.size();
		for (int number = running; number < count; number++) {
			List<String> command = new ArrayList<>(this.command);
			command.add("--clusterboot.port=" + this.ports.get(number));
			this.processes.add(new ReportingProcess("replica-" + number,
					new ProcessBuilder(command).redirectError(Redirect.INHERIT)));
		}
		for (ReportingProcess process : this.processes.subList(running, count)) {
			process.nextReport();
		}
	}

	/** Returns the answer of each replica. */
	List<Long> ask(String request) throws IOException {
		List<Long> answers = new ArrayList<>();
		for (ReportingProcess process : this.processes) {
			answers.add(process.request(request).path("value").asLong());
		}
		return answers;
	}

	/** Returns the processor time that each process has used. */
	List<Duration> processorTimes() {
		return this.processes.stream()
			.map((process) -> process.handle()
				.info()
				.totalCpuDuration()
				.orElseThrow(() -> new IllegalStateException("A replica has ended")))
			.toList();
	}

	/** Kills them first, or the last ones would report the loss of the others. */
	@Override
	public void close() {
		this.processes.forEach((process) -> process.handle().destroyForcibly());
		this.processes.forEach(ReportingProcess::close);
	}

}
