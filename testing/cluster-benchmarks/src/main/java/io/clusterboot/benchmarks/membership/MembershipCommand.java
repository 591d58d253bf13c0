package io.clusterboot.benchmarks.membership;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.benchmarks.local.Baseline;
import io.clusterboot.benchmarks.local.BenchmarkCommand;
import io.clusterboot.benchmarks.local.Build;
import io.clusterboot.benchmarks.local.ReportingProcess;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.FileSystemUtils;

/**
 * Compares memberships. What depends on the processor has the machine to itself, and what
 * mostly waits shares it.
 */
@Command(name = "membership", mixinStandardHelpOptions = true, showDefaultValues = true,
		description = "Measures the membership of Cluster Boot, Pekko and ScaleCube. It needs Linux and root.")
public final class MembershipCommand extends BenchmarkCommand {

	/** Up to this number of idle processes, all systems are measured at once. */
	private static final int MAX_SHARING_PROCESSES = 20;

	/** For fewer idle nodes, an archive of classes takes more time than it saves. */
	private static final int MIN_NODES_FOR_ARCHIVE = 5;

	/** The number of processes that start at the same time. */
	private static final int BATCH = 2;

	@Option(names = "--system", split = ",", description = "The systems, of clusterboot, pekko and scalecube.")
	private Set<Contender> systems = EnumSet.complementOf(EnumSet.of(Contender.baseline));

	@Option(names = "--baseline", description = "A built checkout of another commit, which is measured too.")
	private @Nullable Path baseline;

	@Option(names = "--nodes", split = ",", description = "The sizes of the clusters.")
	private List<Integer> sizes = List.of(5, 25);

	@Option(names = "--measure", split = ",", description = "The measures.")
	private Set<Measure> measures = EnumSet.allOf(Measure.class);

	@Option(names = "--repeat-seconds",
			description = "The time in which a failure is repeated, up to five times. Other measures have half of it.")
	private int repeatSeconds = 25;

	@Option(names = "--settle-seconds", description = "The time for which a node is a member before it fails.")
	private int settleSeconds = 5;

	@Option(names = "--warmup-seconds", description = "The time between the formation and the first idle window.")
	private int warmupSeconds = 60;

	@Option(names = "--windows", description = "The number of idle windows.")
	private int windows = 3;

	@Option(names = "--window-seconds", description = "The duration of an idle window.")
	private int windowSeconds = 10;

	@Option(names = "--java-option", description = "An option for each JVM.")
	private List<String> javaOptions = new ArrayList<>();

	private final Map<Contender, String> classPaths = new EnumMap<>(Contender.class);

	private final List<Sample> samples = new ArrayList<>();

	private final Map<Contender, Path> archives = new ConcurrentHashMap<>();

	private volatile boolean failed;

	MembershipCommand() {
	}

	/** Returns the tables of raw results in Markdown. */
	public static String tables(List<JsonNode> lines) {
		return Results.parse(lines).tables();
	}

	/** Returns the chart of raw results in SVG. */
	public static String chart(List<JsonNode> lines) {
		return Chart.of(Results.parse(lines));
	}

	@Override
	public Integer call() throws IOException {
		require(this.sizes.stream().allMatch((size) -> size >= 3), "--nodes must be at least 3");
		require(this.windows > 0 && this.windowSeconds > 0, "--windows and --window-seconds must be positive");
		require(this.repeatSeconds >= 0 && this.settleSeconds >= 0 && this.warmupSeconds >= 0,
				"A time must not be negative");
		require(this.baseline != null || !this.systems.contains(Contender.baseline),
				"The system baseline needs --baseline");
		Path directory = Files.createTempDirectory("membership");
		try {
			findClassPaths(directory);
			measureTimes();
			if (this.measures.contains(Measure.idle)) {
				if (this.sizes.stream().mapToInt(Integer::intValue).sum() >= MIN_NODES_FOR_ARCHIVE) {
					sideBySide(
							this.classPaths.keySet().stream().map((system) -> () -> archiveClasses(system, directory)));
				}
				for (int size : this.sizes) {
					idleGroups(size).forEach((group) -> attempt(() -> measureIdle(group, size)));
				}
			}
			return this.failed ? 1 : 0;
		}
		finally {
			commandLine().getOut().print(new Results(this.samples).tables());
			commandLine().getOut().flush();
			FileSystemUtils.deleteRecursively(directory);
		}
	}

	private void findClassPaths(Path directory) throws IOException {
		String own = System.getProperty("java.class.path");
		for (Contender system : this.systems) {
			this.classPaths.put(system, (system == Contender.scalecube) ? Build.scaleCubeClassPath(directory) : own);
		}
		if (this.baseline != null) {
			require(Files.isRegularFile(Path.of(own)), "--baseline needs a start with java -jar");
			this.classPaths.put(Contender.baseline, Baseline.link(Path.of(own), this.baseline, directory).toString());
		}
	}

	private void measureTimes() {
		Set<Measure> losses = EnumSet.of(Measure.leave, Measure.crash, Measure.silent);
		List<Part> waiting = new ArrayList<>();
		for (int size : this.sizes) {
			for (Contender system : this.classPaths.keySet()) {
				attempt(() -> runTrial(system, size, EnumSet.of(Measure.form, Measure.join)));
				if (system.isPeer()) {
					waiting.add(() -> runTrial(system, size, losses));
				}
				else {
					attempt(() -> runTrial(system, size, losses));
				}
			}
		}
		// To lose a member, the peers mostly wait for their timers.
		sideBySide(waiting.stream());
	}

	private void sideBySide(Stream<Part> parts) {
		parts.map((part) -> CompletableFuture.runAsync(() -> attempt(part), (task) -> new Thread(task).start()))
			.toList()
			.forEach(CompletableFuture::join);
	}

	/** Runs a part. If it fails, the others still run, and then the command fails. */
	private void attempt(Part part) {
		try {
			part.run();
		}
		catch (IOException ex) {
			this.failed = true;
			ex.printStackTrace(commandLine().getErr());
			commandLine().getErr().flush();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

	private void runTrial(Contender system, int size, Set<Measure> kinds) throws IOException {
		Set<Measure> chosen = EnumSet.copyOf(kinds);
		chosen.retainAll(this.measures);
		if (chosen.isEmpty()) {
			return;
		}
		JsonMapper json = JsonMapper.shared();
		Trial.Plan plan = new Trial.Plan(system, size, chosen, Duration.ofSeconds(this.repeatSeconds),
				Duration.ofSeconds(this.settleSeconds), nodeJava(system));
		try (NetworkNamespace namespace = new NetworkNamespace()) {
			ReportingProcess trial = namespace.start("The trial of " + system.label(), java(system, List.of("-Xmx2g")),
					Trial.class, List.of(json.writeValueAsString(plan)));
			for (JsonNode report = trial.nextReport(); !report.isEmpty(); report = trial.nextReport()) {
				add(json.treeToValue(report, Sample.class));
			}
		}
	}

	/** Runs one node, whose archive of classes shortens the start of all others. */
	private void archiveClasses(Contender system, Path directory) throws IOException {
		Path archive = directory.resolve(system + ".jsa");
		try (IdleCluster lone = new IdleCluster(system, nodeJava(system, "-XX:ArchiveClassesAtExit=" + archive))) {
			lone.add(1);
			lone.stop();
		}
		this.archives.put(system, archive);
	}

	/**
	 * Returns the systems that are idle at the same time. Of large clusters, only that of
	 * ScaleCube is light enough to share the machine.
	 */
	private List<List<Contender>> idleGroups(int size) {
		Set<Contender> systems = this.classPaths.keySet();
		boolean small = size * systems.size() <= MAX_SHARING_PROCESSES;
		return List.copyOf(systems.stream()
			.collect(Collectors.groupingBy(
					(system) -> (small || system == Contender.scalecube) ? Contender.clusterboot : system, TreeMap::new,
					Collectors.toList()))
			.values());
	}

	private void measureIdle(List<Contender> systems, int size) throws IOException, InterruptedException {
		List<IdleCluster> clusters = new ArrayList<>();
		try {
			for (Contender system : systems) {
				clusters.add(new IdleCluster(system, nodeJava(system)));
			}
			// The clusters grow in turns, so that their nodes are of a similar age.
			for (int started = 0; started < size;) {
				int count = (started == 0) ? 1 : Math.min(BATCH, size - started);
				for (IdleCluster cluster : clusters) {
					cluster.add(count);
				}
				started += count;
			}
			for (IdleCluster cluster : clusters) {
				cluster.awaitFormation();
			}
			Thread.sleep(this.warmupSeconds * 1000L);
			List<IdleCluster.Reading> readings = new ArrayList<>();
			for (IdleCluster cluster : clusters) {
				readings.add(cluster.read());
			}
			for (int window = 0; window < this.windows; window++) {
				Thread.sleep(this.windowSeconds * 1000L);
				for (int i = 0; i < clusters.size(); i++) {
					IdleCluster.Reading now = clusters.get(i).read();
					clusters.get(i).between(readings.set(i, now), now).forEach(this::add);
				}
			}
		}
		finally {
			clusters.forEach(IdleCluster::close);
		}
	}

	/** The JVM of one node is like that of a small container. */
	private List<String> nodeJava(Contender system, String... options) {
		List<String> all = new ArrayList<>(List.of("-Xmx128m", "-XX:+UseSerialGC"));
		all.addAll(List.of(options));
		Path archive = this.archives.get(system);
		if (archive != null) {
			all.add("-XX:SharedArchiveFile=" + archive);
		}
		return java(system, all);
	}

	private List<String> java(Contender system, List<String> options) {
		List<String> command = new ArrayList<>(List.of(ReportingProcess.JAVA));
		command.addAll(options);
		command.addAll(this.javaOptions);
		command.addAll(List.of("-cp", Objects.requireNonNull(this.classPaths.get(system))));
		return command;
	}

	private synchronized void add(Sample sample) {
		this.samples.add(sample);
		printJson(sample);
	}

	private interface Part {

		void run() throws IOException, InterruptedException;

	}

}
