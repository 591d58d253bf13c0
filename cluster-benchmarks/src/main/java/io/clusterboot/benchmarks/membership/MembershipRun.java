package io.clusterboot.benchmarks.membership;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.clusterboot.benchmarks.local.FreePorts;
import org.slf4j.LoggerFactory;

/**
 * Starts one cluster and measures it. Members that are killed or stopped run in separate
 * processes, for all systems alike.
 */
final class MembershipRun {

	/**
	 * The time until the JIT compiler has done most of its work. Shortly after the start
	 * it uses up to two thirds of the processor time of an idle cluster.
	 */
	private static final Duration WARMUP = Duration.ofSeconds(30);

	private static final Duration SETTLE_TIME = Duration.ofSeconds(10);

	private final MeasuredSystem system;

	private final Profile profile;

	private final int nodes;

	private final Durations durations;

	private final Consumer<Map<String, Object>> lines;

	MembershipRun(MeasuredSystem system, Profile profile, int nodes, Durations durations,
			Consumer<Map<String, Object>> lines) {
		this.system = system;
		this.profile = profile;
		this.nodes = nodes;
		this.durations = durations;
		this.lines = lines;
	}

	/**
	 * Takes the measures and reports each result immediately. Ends early if the cluster
	 * does not form.
	 * @param measures the measures; the cluster is always formed
	 * @throws IOException if a process cannot be started
	 * @throws InterruptedException if the thread is interrupted
	 */
	void measure(Set<Measure> measures) throws IOException, InterruptedException {
		// Initialise logging before the measurement, because it is not part of any
		// system.
		LoggerFactory.getLogger(MembershipRun.class).debug("{} nodes of {}", this.nodes, this.system);
		long heapBefore = ResourceUsage.heapBytes();
		int threadsBefore = ResourceUsage.threads();
		try (LocalNodes running = new LocalNodes(this.system, this.profile, this.nodes)) {
			if (!form(running)) {
				return;
			}
			if (measures.contains(Measure.IDLE)) {
				idle(running, heapBefore, threadsBefore);
			}
			if (measures.contains(Measure.STEADY)) {
				steady(running);
			}
			if (measures.contains(Measure.LEAVE)) {
				leave(running);
			}
			else {
				running.takeLast().leave();
			}
			if (measures.contains(Measure.CRASH)) {
				lose(running, Measure.CRASH);
			}
			if (measures.contains(Measure.SILENT)) {
				lose(running, Measure.SILENT);
			}
		}
	}

	private boolean form(LocalNodes running) throws IOException, InterruptedException {
		ResourceUsage before = ResourceUsage.now();
		long start = running.start();
		OptionalLong millis = running.await(start, this.durations.limit(), (node) -> node.reachable() == this.nodes);
		Map<String, Object> line = line(Measure.FORMATION, millis);
		line.put("cpuMillis", Math.round(ResourceUsage.now().cpuSecondsSince(before) * 1000));
		line.put("suspicions", running.suspicions());
		if (millis.isEmpty()) {
			line.put("formed", running.count((node) -> node.reachable() == this.nodes));
		}
		this.lines.accept(line);
		return millis.isPresent();
	}

	private void idle(LocalNodes running, long heapBefore, int threadsBefore) throws IOException, InterruptedException {
		TimeUnit.NANOSECONDS.sleep(WARMUP.toNanos());
		ResourceUsage before = ResourceUsage.now();
		TimeUnit.NANOSECONDS.sleep(this.durations.idle().toNanos());
		ResourceUsage after = ResourceUsage.now();
		double nodeSeconds = this.nodes * after.secondsSince(before);
		Map<String, Object> line = line(Measure.IDLE);
		line.put("seconds", this.durations.idle().toSeconds());
		line.put("cpuMillisPerNodePerSecond", rounded(after.cpuSecondsSince(before) * 1000 / nodeSeconds));
		line.put("ownCpuMillisPerNodePerSecond", rounded(after.ownCpuSecondsSince(before) * 1000 / nodeSeconds));
		line.put("bytesPerNodePerSecond", Math.round(after.bytesSince(before) / nodeSeconds));
		line.put("threadsPerNode", rounded((ResourceUsage.threads() - threadsBefore) / (double) this.nodes));
		line.put("heapKibPerNode", Math.round((ResourceUsage.heapBytes() - heapBefore) / 1024.0 / this.nodes));
		line.put("suspicions", running.suspicions());
		this.lines.accept(line);
	}

	private void steady(LocalNodes running) throws InterruptedException {
		long before = running.suspicions();
		TimeUnit.NANOSECONDS.sleep(this.durations.steady().toNanos());
		Map<String, Object> line = line(Measure.STEADY);
		line.put("seconds", this.durations.steady().toSeconds());
		line.put("suspicions", running.suspicions() - before);
		line.put("complete", running.count((node) -> node.reachable() == this.nodes));
		this.lines.accept(line);
	}

	private void leave(LocalNodes running) throws InterruptedException {
		TimeUnit.NANOSECONDS.sleep(SETTLE_TIME.toNanos());
		int port = running.lastPort();
		Node leaving = running.takeLast();
		long start = System.nanoTime();
		CompletableFuture<Void> left = CompletableFuture.runAsync(leaving::leave);
		this.lines.accept(line(Measure.LEAVE, running.await(start, this.durations.limit(),
				(node) -> !node.lists(port) && node.reachable() < this.nodes)));
		left.join();
		leaving.close();
	}

	private void lose(LocalNodes running, Measure measure) throws IOException, InterruptedException {
		int port = FreePorts.one();
		try (ChildProcess target = ChildProcess.ofThisProgram("node", "--system", this.system.toString(), "--profile",
				this.profile.toString(), "--port", Integer.toString(port), "--seed-port",
				Integer.toString(running.seedPort()))) {
			if (running.await(System.nanoTime(), this.durations.limit(), (node) -> node.reachable() == this.nodes)
				.isEmpty()) {
				Map<String, Object> line = line(measure);
				line.put("failed", "the member did not join within " + this.durations.limit().toSeconds() + " s");
				this.lines.accept(line);
				return;
			}
			TimeUnit.NANOSECONDS.sleep(SETTLE_TIME.toNanos());
			long others = running.suspicions();
			long start = System.nanoTime();
			if (measure == Measure.CRASH) {
				target.kill();
			}
			else {
				target.stop();
			}
			Map<String, Object> line = line(measure,
					running.await(start, this.durations.limit(), (node) -> !node.reaches(port)));
			line.put("event", this.system.lossEvent());
			line.put("suspicions", running.suspicions() - others);
			this.lines.accept(line);
			target.kill();
		}
		running.seed().downMember(port);
		running.await(System.nanoTime(), this.durations.limit(), (node) -> !node.lists(port));
	}

	private Map<String, Object> line(Measure measure, OptionalLong millis) {
		Map<String, Object> line = line(measure);
		if (millis.isPresent()) {
			line.put("millis", millis.getAsLong());
		}
		else {
			line.put("notWithinSeconds", this.durations.limit().toSeconds());
		}
		return line;
	}

	private Map<String, Object> line(Measure measure) {
		Map<String, Object> line = new LinkedHashMap<>();
		line.put("system", this.system.toString());
		line.put("profile", this.profile.toString());
		line.put("nodes", this.nodes);
		line.put("measure", measure.toString());
		return line;
	}

	private static double rounded(double value) {
		return Math.round(value * 100) / 100.0;
	}

	/**
	 * The durations and limits of measures.
	 *
	 * @param limit the timeout
	 * @param idle the length of the measure {@link Measure#IDLE}
	 * @param steady the length of the measure {@link Measure#STEADY}
	 */
	record Durations(Duration limit, Duration idle, Duration steady) {
	}

}
