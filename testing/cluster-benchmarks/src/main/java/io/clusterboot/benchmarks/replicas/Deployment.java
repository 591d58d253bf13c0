package io.clusterboot.benchmarks.replicas;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import io.clusterboot.benchmarks.local.FreePorts;
import io.clusterboot.benchmarks.local.Members;
import io.clusterboot.benchmarks.local.ReportingProcess;
import tools.jackson.databind.json.JsonMapper;

/**
 * The processes of one system.
 */
final class Deployment implements AutoCloseable {

	/** The module lets Hazelcast optimize its selectors. */
	private static final List<String> JAVA = List.of(ReportingProcess.JAVA, "-Xms256m", "-Xmx256m",
			"-XX:+AlwaysPreTouch", "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED");

	private final String secret = UUID.randomUUID().toString();

	/** The first replica has the lowest address. */
	private final List<Integer> ports = Stream.generate(FreePorts::one).distinct().limit(3).sorted().toList();

	/** The caller is the last one. */
	private final List<ReportingProcess> replicas = new ArrayList<>();

	private final List<ProcessHandle> processes = new ArrayList<>();

	private final Contender system;

	private final boolean bare;

	Deployment(Contender system, boolean bare) {
		this.system = system;
		this.bare = bare;
	}

	/** Starts the processes, and returns when they are ready for the first turn. */
	void start(String classPath, List<String> javaOptions, Path directory) throws IOException {
		if (this.system == Contender.redis) {
			startRedis();
		}
		if (this.system == Contender.grpc) {
			GrpcBeans.createKeyStore(directory);
		}
		int first = switch (this.system) {
			case clusterboot, baseline, redis, pekko -> Replica.FIRST;
			case hazelcast, grpc -> Replica.HOST;
			case caffeine -> Replica.CALLER;
		};
		for (int number = first; number <= Replica.CALLER; number++) {
			String name = this.system + "-" + List.of("first", "host", "caller").get(number);
			List<String> command = new ArrayList<>(JAVA);
			javaOptions.forEach((option) -> command.add(option.replace("{name}", name)));
			command.addAll(List.of("-cp", classPath, Replica.class.getName(), this.system.name(), "" + number,
					directory.resolve(this.system + ".scoreboard").toString(), "--spring.application.name=replicas"));
			command.addAll(
					properties(this.ports.get(number), Members.HOST + ":" + this.ports.get(first), number, directory));
			ReportingProcess replica = new ReportingProcess(name,
					new ProcessBuilder(command).redirectError(Redirect.INHERIT));
			this.replicas.add(replica);
			this.processes.add(replica.handle());
		}
		for (ReportingProcess replica : this.replicas) {
			replica.nextReport();
		}
	}

	private void startRedis() throws IOException {
		Process server = new ProcessBuilder("redis-server", "--bind", Members.HOST, "--port", "" + this.ports.get(0),
				"--save", "")
			.start();
		// the replicas end with their standard input, but the server does not
		Runtime.getRuntime().addShutdownHook(new Thread(server::destroyForcibly));
		this.processes.add(server.toHandle());
		if (server.inputReader(StandardCharsets.UTF_8).lines().noneMatch((line) -> line.contains("Ready to accept"))) {
			throw new IOException("redis-server has ended");
		}
	}

	private List<String> properties(int port, String seed, int number, Path directory) {
		List<String> properties = new ArrayList<>(switch (this.system) {
			case clusterboot, baseline -> List.of("--clusterboot.port=" + port, "--clusterboot.seed-nodes=" + seed,
					"--clusterboot.roles=" + ((number == Replica.HOST) ? ClusterBootBeans.ROLE : "other"));
			case redis -> List.of("--clusterboot.enabled=false", "--spring.autoconfigure.exclude=",
					"--spring.data.redis.url=redis://" + seed);
			case hazelcast -> List.of("--clusterboot.enabled=false", "--port=" + port, "--seed=" + seed);
			case pekko -> List.of("--clusterboot.enabled=false", "--port=" + port,
					"--seed-port=" + this.ports.get(Replica.FIRST), "--host-port=" + this.ports.get(Replica.HOST));
			case grpc -> List.of("--clusterboot.enabled=false", "--port=" + this.ports.get(Replica.HOST),
					"--keys=" + directory.resolve(GrpcBeans.KEY_STORE));
			case caffeine -> List.of("--clusterboot.enabled=false");
		});
		properties.add(this.bare ? "--management.observations.enable.all=false"
				: "--clusterboot.security.secret=" + this.secret);
		if (this.system == Contender.clusterboot || this.system == Contender.baseline) {
			properties.add("--clusterboot.bucket4j.enabled=true");
			properties.add("--clusterboot.cache.names=" + CacheBeans.CACHE + "," + CacheBeans.WRITTEN);
		}
		return properties;
	}

	Figure take(Turn turn) throws IOException {
		JsonMapper json = JsonMapper.shared();
		ReportingProcess caller = this.replicas.get(this.replicas.size() - 1);
		return json.treeToValue(caller.request(json.writeValueAsString(turn)), Figure.class);
	}

	/** Returns the processor time that all processes have used. */
	long cpuNanos() {
		return this.processes.stream()
			.mapToLong((process) -> process.info()
				.totalCpuDuration()
				.orElseThrow(() -> new IllegalStateException("A process of " + this.system + " has ended"))
				.toNanos())
			.sum();
	}

	@Override
	public void close() {
		this.replicas.forEach(ReportingProcess::close);
		this.processes.forEach(ProcessHandle::destroyForcibly);
	}

}
