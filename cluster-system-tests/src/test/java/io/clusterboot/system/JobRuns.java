package io.clusterboot.system;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The runs of the job of the sample, by the logs of the nodes.
 */
final class JobRuns {

	private static final Pattern REPORT = Pattern.compile("Report of (\\S+):");

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private final Fleet fleet;

	JobRuns(Fleet fleet) {
		this.fleet = fleet;
	}

	/** Waits for a run at one of some nodes, and returns the node. */
	ClusterProcess awaitAfter(Instant time, List<ClusterProcess> nodes) {
		List<ClusterProcess> found = new ArrayList<>();
		Fleet.until(() -> {
			found.clear();
			nodes.stream()
				.filter((node) -> times(node).stream().anyMatch((run) -> run.isAfter(time)))
				.forEach(found::add);
			return !found.isEmpty();
		}, TIMEOUT, () -> "a run after " + time + " in " + byTime());
		return found.get(0);
	}

	/** Waits for a run at any node, and returns the node. */
	ClusterProcess awaitAfter(Instant time) {
		return awaitAfter(time, this.fleet.nodes());
	}

	static List<Instant> times(ClusterProcess node) {
		return node.log()
			.stream()
			.map(REPORT::matcher)
			.filter(Matcher::find)
			.map((matcher) -> Instant.parse(matcher.group(1)))
			.toList();
	}

	/** Returns the nodes of each run. */
	Map<Instant, List<String>> byTime() {
		Map<Instant, List<String>> runs = new TreeMap<>();
		this.fleet.nodes().forEach((node) -> collect(node, runs));
		return runs;
	}

	static void collect(ClusterProcess node, Map<Instant, List<String>> runs) {
		times(node).forEach((time) -> runs.computeIfAbsent(time, (key) -> new ArrayList<>()).add(node.address()));
	}

	static void assertNoneRepeated(Map<Instant, List<String>> runs) {
		assertThat(runs.entrySet()).allSatisfy((run) -> assertThat(run.getValue()).as("run of %s", run).hasSize(1));
	}

}
