package io.clusterboot.system;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The runs of the job of the sample, by the logs of the nodes.
 */
final class JobRuns {

	/** The time of the log line, and the due time. */
	private static final Pattern REPORT = Pattern.compile("^(\\S+) .* Report of (\\S+):");

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final int HISTORY_LENGTH = 20;

	private final Fleet fleet;

	private final Duration period;

	private JobRuns(Fleet fleet, Duration period) {
		this.fleet = fleet;
		this.period = period;
	}

	/**
	 * Sets the period of the job for the next starts of the nodes. It is a number of
	 * seconds that divides a minute.
	 */
	static JobRuns every(Duration period, Fleet fleet) {
		fleet.nodes().forEach((node) -> node.with("--sample.report.cron=*/" + period.toSeconds() + " * * * * *"));
		return new JobRuns(fleet, period);
	}

	/** Waits for a run at one of some nodes, and returns the node. */
	ClusterProcess awaitAfter(Instant time, List<ClusterProcess> nodes) {
		List<ClusterProcess> found = new ArrayList<>();
		Fleet.until(() -> {
			found.clear();
			nodes.stream()
				.filter((node) -> starts(node).stream().anyMatch((run) -> run.isAfter(time)))
				.forEach(found::add);
			return !found.isEmpty();
		}, TIMEOUT, () -> "a run after " + time + " in " + byDueTime());
		return found.get(0);
	}

	/** Waits for a run at any node, and returns the node. */
	ClusterProcess awaitAfter(Instant time) {
		return awaitAfter(time, this.fleet.nodes());
	}

	/** Waits until a node reports the last runs that the logs of all nodes show. */
	void awaitHistory(ClusterProcess node) {
		Fleet.until(() -> history(node).equals(lastRuns()), TIMEOUT,
				() -> "%s reports %s, and not %s".formatted(node, lastRuns(), history(node)));
	}

	private List<Run> lastRuns() {
		return this.fleet.nodes()
			.stream()
			.flatMap((node) -> dueTimes(node).map((due) -> new Run(due, node.address(), "succeeded")))
			.sorted(Comparator.comparing(Run::due).reversed())
			.limit(HISTORY_LENGTH)
			.toList();
	}

	private static List<Run> history(ClusterProcess node) {
		return node.get("/actuator/cluster/jobs")
			.flatMap((all) -> node.get("/actuator/cluster/jobs/" + all.path("jobs").path(0).path("id").asString()))
			.stream()
			.flatMap((job) -> job.path("runs").valueStream())
			.map((run) -> new Run(Instant.parse(run.path("due").asString()), run.path("member").asString(),
					run.path("outcome").asString()))
			.toList();
	}

	private static List<Instant> starts(ClusterProcess node) {
		return reports(node).map((report) -> Instant.parse(report.group(1))).toList();
	}

	private static Stream<Instant> dueTimes(ClusterProcess node) {
		return reports(node).map((report) -> Instant.parse(report.group(2)));
	}

	private static Stream<Matcher> reports(ClusterProcess node) {
		return node.logOfAllStarts().stream().map(REPORT::matcher).filter(Matcher::find);
	}

	RunsByDueTime byDueTime() {
		RunsByDueTime runs = new RunsByDueTime(this.period);
		this.fleet.nodes().forEach((node) -> dueTimes(node).forEach((due) -> runs.add(due, node.address())));
		return runs;
	}

	private record Run(Instant due, String member, String outcome) {
	}

}
