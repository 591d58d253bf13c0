package io.clusterboot.benchmarks.discovery;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.benchmarks.local.Build;
import io.clusterboot.benchmarks.local.FreePorts;
import io.clusterboot.benchmarks.local.ReportingProcess;

/**
 * The processes of one contender, on loopback.
 */
final class Deployment implements AutoCloseable {

	private final String secret = UUID.randomUUID().toString();

	private final List<Instance> instances = new CopyOnWriteArrayList<>();

	private final Set<Integer> ports = new HashSet<>();

	/** The port of Eureka's server, or of the seed node. */
	private final int meetingPort = unusedPort();

	/** A frozen process would not end on Ctrl-C. */
	private final Thread shutdownHook = new Thread(this::killAll);

	private final Contender contender;

	private final List<String> javaOptions;

	private final Path logs;

	Deployment(Contender contender, List<String> javaOptions, Path logs) {
		this.contender = contender;
		this.javaOptions = javaOptions;
		this.logs = logs;
		Runtime.getRuntime().addShutdownHook(this.shutdownHook);
	}

	/**
	 * Starts the registry, if there is one, the gateway, and two instances of each
	 * service.
	 * @return the gateway
	 */
	Instance startAll() throws IOException, InterruptedException {
		if (this.contender.hasRegistry()) {
			start(Application.registry).awaitReady();
		}
		Instance gateway = start(Application.gateway);
		for (Application service : List.of(Application.stock, Application.orders)) {
			start(service);
			start(service);
		}
		for (Instance instance : this.instances) {
			instance.awaitReady();
		}
		return gateway;
	}

	Instance start(Application application) throws IOException {
		String name = application + "-"
				+ (this.instances.stream().filter((other) -> other.application() == application).count() + 1);
		boolean registry = application == Application.registry;
		int port = registry ? this.meetingPort : unusedPort();
		List<String> command = new ArrayList<>(List.of(ReportingProcess.JAVA, "-Xmx256m", "-XX:+UseSerialGC",
				// With the second compiler, six young JVMs saturate two cores.
				"-XX:TieredStopAtLevel=1"));
		command.addAll(this.javaOptions);
		command.addAll(List.of("-cp",
				registry ? classPath(application.module()) : classPath(application.module(), this.contender.module()),
				application.mainClass(), "--spring.config.location=" + Build.discovery().resolve("config").toUri(),
				"--spring.profiles.active=" + this.contender.profiles(), "--instance=" + name, "--server.port=" + port,
				"--meeting-port=" + this.meetingPort, "--secret=" + this.secret,
				"--timeout=" + Requests.TIMEOUT.toMillis() + "ms"));
		Path log = this.logs.resolve(name + ".log");
		Instance instance = new Instance(application, name, port,
				new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start(), log);
		this.instances.add(instance);
		return instance;
	}

	/** An instance binds its port only seconds after the port was found to be free. */
	private int unusedPort() {
		int port = FreePorts.one();
		return this.ports.add(port) ? port : unusedPort();
	}

	/** Returns the jars of the modules, and each library that they share only once. */
	private static String classPath(String... modules) throws IOException {
		Map<Path, String> jars = new TreeMap<>();
		for (String module : modules) {
			Path directory = Build.discoveryLibraries(module);
			if (!Files.isDirectory(directory)) {
				throw new IOException(directory
						+ " is missing. Build it with mvn package -DskipTests -pl testing/cluster-benchmarks -am");
			}
			try (Stream<Path> files = Files.list(directory)) {
				files.forEach((jar) -> jars.put(jar.getFileName(), jar.toString()));
			}
		}
		return String.join(File.pathSeparator, jars.values());
	}

	/** Returns the instances of an application that have not ended, the oldest first. */
	List<Instance> running(Application application) {
		return this.instances.stream()
			.filter((instance) -> instance.application() == application && instance.process().isAlive())
			.toList();
	}

	/** Returns the answer of each way that a request can take through the services. */
	Set<String> routes() {
		return running(Application.orders).stream()
			.flatMap((orders) -> running(Application.stock).stream().map((stock) -> orders.name() + " " + stock.name()))
			.collect(Collectors.toSet());
	}

	@Override
	public void close() {
		killAll();
		Runtime.getRuntime().removeShutdownHook(this.shutdownHook);
	}

	private void killAll() {
		this.instances.forEach(Instance::kill);
	}

}
