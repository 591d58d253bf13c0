package io.clusterboot.benchmarks.membership;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;

import io.clusterboot.benchmarks.local.Members;
import io.clusterboot.benchmarks.local.ReportingProcess;
import io.clusterboot.benchmarks.local.ThreadTimes;

/**
 * A cluster with one process for each node, whose processor time and traffic are read
 * from outside. The nodes of Cluster Boot are Spring Boot applications with TLS.
 */
final class IdleCluster implements AutoCloseable {

	/** Threads with fewer milliseconds a second are left out of the details. */
	private static final double MIN_DETAIL_MS = 0.01;

	private final String secret = UUID.randomUUID().toString();

	private final List<ReportingProcess> nodes = new ArrayList<>();

	private final NetworkNamespace namespace = new NetworkNamespace();

	private final Contender system;

	private final List<String> java;

	IdleCluster(Contender system, List<String> java) throws IOException {
		this.system = system;
		this.java = java;
	}

	/**
	 * Starts further nodes at the same time, and waits until each has started. The very
	 * first node is the seed node.
	 */
	void add(int count) throws IOException {
		int first = this.nodes.size();
		for (int number = first; number < first + count; number++) {
			List<String> arguments = new ArrayList<>(List.of(this.system.name(),
					"" + (NetworkNamespace.FIRST_PORT + number), "" + NetworkNamespace.FIRST_PORT));
			if (!this.system.isPeer()) {
				arguments.add(this.secret);
			}
			this.nodes.add(this.namespace.start(this.system + "-" + number, this.java, NodeProcess.class, arguments));
		}
		for (ReportingProcess node : this.nodes.subList(first, first + count)) {
			node.nextReport();
		}
	}

	/**
	 * Ends the nodes in good order, so that each JVM can write its archive of classes.
	 */
	void stop() {
		this.nodes.forEach(ReportingProcess::close);
	}

	void awaitFormation() throws IOException, InterruptedException {
		long start = System.nanoTime();
		for (ReportingProcess node : this.nodes) {
			while (node.request("").required("available").asInt() != this.nodes.size()) {
				if (System.nanoTime() - start > Members.TIMEOUT.toNanos()) {
					throw new IOException(this.nodes.size() + " processes of " + this.system.label()
							+ " formed no cluster within " + Members.TIMEOUT.toSeconds() + " s");
				}
				Thread.sleep(200);
			}
		}
	}

	/** Returns how often the nodes have reported a member that failed to answer. */
	private long alarms() throws IOException {
		long alarms = 0;
		for (ReportingProcess node : this.nodes) {
			alarms += node.request("").required("alarms").asLong();
		}
		return alarms;
	}

	Reading read() throws IOException {
		long alarms = alarms();
		List<ProcessHandle> processes = this.nodes.stream().map(ReportingProcess::handle).toList();
		Duration ticks = processes.stream()
			.map((process) -> process.info().totalCpuDuration().orElseThrow())
			.reduce(Duration.ZERO, Duration::plus);
		return new Reading(System.nanoTime(), this.namespace.bytes(), ticks, alarms,
				ThreadTimes.of(processes.stream().map((process) -> Path.of("/proc", "" + process.pid())).toList()));
	}

	/** Returns the mean cost of one node in one second between two readings. */
	List<Sample> between(Reading before, Reading after) {
		int size = this.nodes.size();
		double nodeSeconds = size * (after.nanos() - before.nanos()) / 1e9;
		Map<String, Long> threads = after.threads().since(before.threads());
		Map<String, Double> details = new LinkedHashMap<>();
		details.put(Sample.FALSE_ALARMS, (double) (after.alarms() - before.alarms()));
		details.put("fromTicks", Sample.round(after.ticks().minus(before.ticks()).toMillis() / nodeSeconds));
		threads.forEach((name, nanos) -> {
			if (nanos / 1e6 / nodeSeconds >= MIN_DETAIL_MS) {
				details.put("thread " + name, Sample.round(nanos / 1e6 / nodeSeconds));
			}
		});
		return List.of(
				new Sample(this.system, size, Figure.idleCpuMillis, millis(threads, (name) -> true) / nodeSeconds,
						details),
				new Sample(this.system, size, Figure.idleJvmMillis,
						millis(threads, ThreadTimes::belongsToJvm) / nodeSeconds, Map.of()),
				new Sample(this.system, size, Figure.idleBytes, (after.bytes() - before.bytes()) / nodeSeconds,
						Map.of()));
	}

	private static double millis(Map<String, Long> threads, Predicate<String> names) {
		return threads.entrySet()
			.stream()
			.filter((thread) -> names.test(thread.getKey()))
			.mapToLong(Map.Entry::getValue)
			.sum() / 1e6;
	}

	@Override
	public void close() {
		this.namespace.close();
	}

	/**
	 * What all nodes have used up to a moment.
	 *
	 * @param nanos the moment, from {@link System#nanoTime()}
	 * @param bytes the traffic
	 * @param ticks the processor time in coarse steps, but with threads that have ended
	 * @param alarms the reports about members that failed to answer
	 * @param threads the exact processor time
	 */
	record Reading(long nanos, long bytes, Duration ticks, long alarms, ThreadTimes threads) {

	}

}
