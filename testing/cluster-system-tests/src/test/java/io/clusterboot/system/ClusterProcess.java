package io.clusterboot.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A node in its own process, started from a jar. Tests read its actuator and its log, and
 * send it signals. It can be started again after it has ended.
 */
public final class ClusterProcess implements AutoCloseable {

	/** The timeout factor of a {@link #patient} node. */
	static final int PATIENT_FACTOR = 3;

	/** A call of a {@link #patient} node to a dead address waits for this time. */
	static final Duration PATIENT_CALL_TIMEOUT = Defaults.CALL_TIMEOUT.multipliedBy(PATIENT_FACTOR);

	private static final Path LOGS = Path.of("target", "processes");

	private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);

	/** A first request loads many classes, while other tests start their processes. */
	private static final Duration TIMEOUT = Duration.ofSeconds(5);

	private static final HttpClient client = HttpClient.newBuilder().connectTimeout(CONNECT_TIMEOUT).build();

	private static final JsonMapper jsonMapper = JsonMapper.shared();

	private final String name;

	private final Path jar;

	private final List<String> jvmOptions;

	private final int httpPort = Ports.free();

	private final Map<String, String> environment = new HashMap<>();

	private final List<String> arguments = new ArrayList<>();

	private List<String> program;

	private int clusterPort = Ports.free();

	private boolean hasClusterArguments = true;

	private Host host = Host.LOOPBACK;

	private String advertisedHost = "";

	private boolean usualCompilers;

	private boolean hostIsSet = true;

	private int starts;

	private Process process;

	ClusterProcess(String name, Path jar, List<String> jvmOptions) {
		this.name = name;
		this.jar = jar;
		this.program = List.of("-jar", jar.toString());
		this.jvmOptions = new ArrayList<>(jvmOptions);
	}

	/** Creates a node of the sample application. The name is used for its log. */
	public static ClusterProcess sample(String name) {
		return Application.SAMPLE.extracted(name);
	}

	/** Creates several nodes of the sample application. */
	public static List<ClusterProcess> samples(String name, int count) {
		return IntStream.range(0, count).mapToObj((index) -> sample(name + "-" + index)).toList();
	}

	/** Creates a lighthouse with a heap of 64 MiB. The name is used for its log. */
	public static ClusterProcess lighthouse(String name) {
		return Application.LIGHTHOUSE.extracted(name);
	}

	/** Adds arguments for the next starts. */
	public ClusterProcess with(String... added) {
		this.arguments.addAll(List.of(added));
		return this;
	}

	/** Replaces the value of a property for the next starts. */
	ClusterProcess withProperty(String property, String value) {
		this.arguments.removeIf((argument) -> argument.startsWith("--" + property + "="));
		return with("--" + property + "=" + value);
	}

	/** Lets the next starts run another application from the class path of the jar. */
	ClusterProcess withMainClass(Class<?> application) {
		this.program = List.of("-cp", this.jar.toString(), application.getName());
		return this;
	}

	/** Adds JVM options for the next starts. */
	public ClusterProcess withJvm(String... added) {
		this.jvmOptions.addAll(List.of(added));
		return this;
	}

	/**
	 * Sets the host on which the next starts run. The default is the loopback address of
	 * this machine.
	 */
	public ClusterProcess on(Host newHost) {
		this.host = newHost;
		return this;
	}

	/**
	 * Sets the host name that the node advertises, in place of the address of its host.
	 */
	public ClusterProcess named(String hostName) {
		this.advertisedHost = hostName;
		return this;
	}

	/** Leaves it to the node to find its host among the seed nodes. */
	public ClusterProcess withoutHost() {
		this.hostIsSet = false;
		return this;
	}

	/** Lets the JVM use its optimizing compiler, as it does in production. */
	ClusterProcess withUsualCompilers() {
		this.usualCompilers = true;
		return this;
	}

	/**
	 * Lengthens the timeouts that a busy machine could reach. The node may then pause for
	 * 9 s before it is unreachable. A graceful stop waits for none of these timeouts.
	 */
	ClusterProcess patient() {
		return with("--clusterboot.timeout-factor=" + PATIENT_FACTOR,
				"--clusterboot.messaging.ask-timeout=" + PATIENT_CALL_TIMEOUT,
				"--clusterboot.messaging.connect-timeout=" + PATIENT_CALL_TIMEOUT);
	}

	/** Adds environment variables for the next starts. */
	ClusterProcess withEnvironment(Map<String, String> added) {
		this.environment.putAll(added);
		return this;
	}

	/**
	 * Leaves all properties of the cluster to the configuration of the node.
	 * @param port the port that this configuration gives it
	 */
	ClusterProcess withoutClusterArguments(int port) {
		this.hasClusterArguments = false;
		this.clusterPort = port;
		return this;
	}

	/** Sets the seed nodes for the next starts. */
	public ClusterProcess withSeeds(List<ClusterProcess> seeds) {
		return with(
				"--clusterboot.seed-nodes=" + String.join(",", seeds.stream().map(ClusterProcess::address).toList()));
	}

	public ClusterProcess start() {
		List<String> command = new ArrayList<>(this.host.commandPrefix());
		command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
		// Saves processor time, because ten nodes may share two cores. Classes that are
		// not in an archive cause no full collection, and large pages fewer faults.
		command.addAll(List.of("-XX:+UseSerialGC", "-XX:MetaspaceSize=256m", "-XX:+UseTransparentHugePages"));
		if (!this.usualCompilers) {
			command.add("-XX:TieredStopAtLevel=1");
		}
		command.addAll(this.jvmOptions);
		command.addAll(this.program);
		command.addAll(List.of("--server.address=" + this.host, "--server.port=" + this.httpPort,
				"--spring.main.banner-mode=off", "--management.endpoint.cluster.access=unrestricted"));
		if (this.hasClusterArguments) {
			command.addAll(clusterArguments());
		}
		command.addAll(this.arguments);
		this.starts++;
		try {
			Files.createDirectories(LOGS);
			ProcessBuilder builder = new ProcessBuilder(command);
			builder.environment().putAll(this.environment);
			this.process = builder.redirectErrorStream(true).redirectOutput(log(this.starts).toFile()).start();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return this;
	}

	private List<String> clusterArguments() {
		List<String> command = new ArrayList<>(
				List.of("--clusterboot.port=" + this.clusterPort, "--clusterboot.name=processes"));
		if (this.hostIsSet) {
			command.addAll(List.of("--clusterboot.host=" + advertisedHost(), "--clusterboot.bind-host=" + this.host));
		}
		if (this.host != Host.LOOPBACK) {
			command.add("--clusterboot.security.insecure=true");
		}
		return command;
	}

	private String advertisedHost() {
		return this.advertisedHost.isEmpty() ? this.host.address() : this.advertisedHost;
	}

	public String address() {
		return advertisedHost() + ":" + this.clusterPort;
	}

	String name() {
		return this.name;
	}

	int clusterPort() {
		return this.clusterPort;
	}

	/** Returns the id of the process of the last start. */
	long pid() {
		return this.process.pid();
	}

	/** Returns the address that the node would have on another host. */
	public String addressOn(Host other) {
		return other + ":" + this.clusterPort;
	}

	/** Returns the URL of its web server, without a path. */
	public String url() {
		return "http://" + this.host + ":" + this.httpPort;
	}

	public Host host() {
		return this.host;
	}

	public boolean isAlive() {
		return this.process != null && this.process.isAlive();
	}

	/** Returns whether both ports are open. The node starts to join when they are. */
	public boolean isListening() {
		return isAlive() && Ports.isListening(this.process, this.clusterPort)
				&& Ports.isListening(this.process, this.httpPort);
	}

	/**
	 * Returns the answer of {@code /actuator/cluster}, or nothing if the node does not
	 * answer.
	 */
	public Optional<ClusterReport> report() {
		return get("/actuator/cluster").map(ClusterReport::new);
	}

	/** Returns the JSON at a path, or nothing if the status is not 200. */
	public Optional<JsonNode> get(String path) {
		return answer(path).filter((response) -> response.statusCode() == 200)
			.map((response) -> jsonMapper.readTree(response.body()));
	}

	/** Returns the response to a GET request, or nothing if the node does not answer. */
	public Optional<HttpResponse<String>> answer(String path) {
		return send(request(path));
	}

	/**
	 * Returns the HTTP status of the readiness probe, or nothing if the node does not
	 * answer.
	 */
	public OptionalInt readiness() {
		return answer("/actuator/health/readiness").map((response) -> OptionalInt.of(response.statusCode()))
			.orElse(OptionalInt.empty());
	}

	public boolean isReady() {
		return readiness().equals(OptionalInt.of(200));
	}

	/** Returns whether the liveness probe answers, and asks for a restart. */
	boolean failsLiveness() {
		return answer("/actuator/health/liveness").filter((response) -> response.statusCode() == 503).isPresent();
	}

	/** Returns the component {@code cluster} of the health, whatever its status is. */
	Optional<JsonNode> health() {
		return answer("/actuator/health/cluster").map((response) -> jsonMapper.readTree(response.body()));
	}

	/**
	 * Removes another node from the cluster, with a command to the actuator of this one.
	 */
	public void down(ClusterProcess other) {
		HttpRequest.Builder request = request("/actuator/cluster/" + other.address())
			.header("Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.ofString("{\"operation\":\"down\"}"));
		int status = send(request).map(HttpResponse::statusCode).orElse(0);
		if (status != 204) {
			throw new IllegalStateException(this + " answers " + status + " to the command to remove " + other);
		}
	}

	private static Optional<HttpResponse<String>> send(HttpRequest.Builder request) {
		try {
			return Optional.of(client.send(request.build(), HttpResponse.BodyHandlers.ofString()));
		}
		catch (IOException ex) {
			return Optional.empty();
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private HttpRequest.Builder request(String path) {
		return HttpRequest.newBuilder(URI.create(url() + path)).timeout(TIMEOUT);
	}

	/** Sends a signal, such as STOP or KILL. */
	public void signal(String signal) {
		signal(signal, List.of(this));
	}

	/** Sends a signal to several processes at the same time. */
	public static void signal(String signal, List<ClusterProcess> processes) {
		Stream<String> pids = processes.stream().map((process) -> String.valueOf(process.process.pid()));
		command(Stream.concat(Stream.of("kill", "-" + signal), pids).toArray(String[]::new));
	}

	static String command(String... command) {
		try {
			Process running = new ProcessBuilder(command).redirectErrorStream(true).start();
			String output = new String(running.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
			if (running.waitFor() != 0) {
				throw new IllegalStateException(String.join(" ", command) + ": " + output);
			}
			return output;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** Returns the bytes of the heap that are in use after a garbage collection. */
	public long usedHeap() {
		// The last line is "Total", the number of objects and their bytes. The command
		// collects garbage before it counts.
		String histogram = command(Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
				String.valueOf(this.process.pid()), "GC.class_histogram");
		String total = histogram.lines().filter((line) -> line.startsWith("Total")).findFirst().orElseThrow();
		return Long.parseLong(total.trim().split("\\s+")[2]);
	}

	/**
	 * Waits until the process has ended, and returns its exit code, or nothing after the
	 * timeout.
	 */
	public Optional<Integer> awaitExit(Duration timeout) {
		try {
			return this.process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)
					? Optional.of(this.process.exitValue()) : Optional.empty();
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** Returns the log since the last start. */
	public List<String> log() {
		return lines(log(this.starts));
	}

	/** Returns whether a line of the log since the last start has all these parts. */
	boolean hasLogged(String... parts) {
		return log().stream().anyMatch((line) -> Stream.of(parts).allMatch(line::contains));
	}

	/** Returns the log since the first start. */
	public List<String> logOfAllStarts() {
		return IntStream.rangeClosed(1, this.starts).boxed().flatMap((start) -> lines(log(start)).stream()).toList();
	}

	private static List<String> lines(Path log) {
		try {
			return Files.readAllLines(log);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Returns what {@code MembershipLog} of this node has logged about a member since a
	 * line of the log, such as {@code UP} and {@code REMOVED}.
	 */
	public List<String> loggedEvents(String address, int fromLine) {
		String prefix = address() + " sees " + address + " ";
		return log().stream()
			.skip(fromLine)
			.filter((line) -> line.contains(prefix))
			.map((line) -> line.substring(line.indexOf(prefix) + prefix.length()))
			.toList();
	}

	private Path log(int start) {
		return LOGS.resolve(this.name + "-" + start + ".log");
	}

	/** Kills the process, even if it is frozen. */
	@Override
	public void close() {
		if (this.process != null) {
			this.process.destroyForcibly();
			awaitExit(Duration.ofSeconds(10));
		}
	}

	@Override
	public String toString() {
		return this.name + " (" + address() + ")";
	}

}
