package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests topics under commands and floods, with three {@link Replica Replicas} that all
 * publish and subscribe all the time. {@link HistoryIT} has the faults.
 */
@Tag("long")
@Tag("alone")
class TopicIT {

	private static final Duration TIMEOUT = Deployment.TIMEOUT;

	private static final int SMALL_HEAP_MIB = 64;

	/** Five times the heap. */
	private static final int FLOOD_PAGES = 5 * (SMALL_HEAP_MIB << 20) / Flood.PAGE_BYTES;

	/** The 8 MiB that a topic retains, and as much for all else. */
	private static final long HEAP_GROWTH_BYTES = 16L << 20;

	@TempDir
	private Path directory;

	@Test
	void aMemberThatLeavesOrDrainsByCommandDeliversAllThatItHasAccepted() throws IOException {
		Announcements announcements = new Announcements("command", TopicAnnouncer.TOPIC);
		try (Fleet fleet = replicas("command", announcements)) {
			start(fleet, announcements);
			List<ClusterProcess> members = new ArrayList<>(fleet.nodes());
			for (String operation : List.of("leave", "drain")) {
				ClusterProcess node = members.remove(members.size() - 1);
				announcements.onStopping(node);
				Deployment.send(fleet.node(0), "POST", "/actuator/cluster/" + node.address(),
						"{\"operation\":\"" + operation + "\"}");
				announcements.awaitRefusal(node);
				fleet.await(members, TIMEOUT, node + " has left", (report) -> report.size() == members.size());
				announcements.awaitDelivery(members);
				announcements.assertNoGap();
			}
			announcements.print("leave and drain");
		}
	}

	@Test
	void subscribersThatNeverReadExhaustNoHeapAndDelayNoLock() throws IOException {
		Announcements announcements = new Announcements("flood", TopicAnnouncer.TOPIC);
		try (Fleet fleet = replicas("flood", announcements)) {
			fleet.nodes()
				.forEach((node) -> node.withJvm("-Xmx" + SMALL_HEAP_MIB + "m", "-XX:+ExitOnOutOfMemoryError")
					.with("--replica.flood", "--replica.checkout"));
			start(fleet, announcements);
			ClusterProcess publisher = fleet.node(0);
			ClusterProcess reader = fleet.node(2);
			// The listener of the publisher itself does not read either.
			List<ClusterProcess> blocked = fleet.without(reader);
			Deployment.send(reader, "DELETE", "/flood/block", "");
			fleet.nodes().forEach((node) -> awaitFlood(node, (flood) -> flood.path("ready").asBoolean()));
			blocked.forEach(TopicIT::timeLock);
			List<Long> heap = blocked.stream().map(ClusterProcess::usedHeap).toList();

			Deployment.send(publisher, "PUT", "/flood/" + FLOOD_PAGES, "");
			List<Duration> locks = new ArrayList<>();
			awaitFlood(reader, (flood) -> {
				blocked.forEach((node) -> locks.add(timeLock(node)));
				return flood.path("last").asInt() == FLOOD_PAGES;
			});
			Fleet.assertWithin("longest of " + locks.size() + " requests with a lock during a flood",
					locks.stream().max(Duration::compareTo).orElseThrow(), Defaults.CALL_TIMEOUT);
			for (ClusterProcess node : blocked) {
				long growth = node.usedHeap() - heap.get(blocked.indexOf(node));
				System.out.printf("measured: heap of %s after a flood: %+d KiB%n", node, growth >> 10);
				assertThat(growth).as("growth of the heap of %s", node).isLessThan(HEAP_GROWTH_BYTES);
			}
			recover(fleet, announcements);
			announcements.assertNoGap();
			assertThat(publisher.get("/actuator/cluster/topics").orElseThrow().path("topics"))
				.filteredOn((topic) -> topic.path("laggingMembers").asInt() > 0)
				.map((topic) -> topic.path("name").asString())
				.containsExactly(Flood.TOPIC);

			for (ClusterProcess node : blocked) {
				Deployment.send(node, "DELETE", "/flood/block", "");
				awaitFlood(node,
						(flood) -> flood.path("last").asInt() == FLOOD_PAGES && flood.path("gaps").asInt() > 0);
			}
		}
	}

	private Fleet replicas(String name, Announcements announcements) throws IOException {
		ReplicaJar jar = ReplicaJar.prepare();
		Path journal = Files.createFile(this.directory.resolve("journal"));
		List<ClusterProcess> nodes = IntStream.range(0, 3)
			.mapToObj((index) -> jar.create("topic-" + name + "-" + index, journal))
			.toList();
		nodes.forEach((node) -> node.withSeeds(nodes).with(announcements.arguments()).with("--replica.locks=false"));
		return new Fleet(nodes);
	}

	private static void start(Fleet fleet, Announcements announcements) {
		recover(fleet, announcements);
		// Nodes that start together may form two clusters, whose merge causes a gap.
		announcements.forgetGaps();
	}

	/** Starts the nodes that do not run, and waits until all receive from each other. */
	private static void recover(Fleet fleet, Announcements announcements) {
		fleet.nodes().stream().filter((node) -> !node.isAlive()).toList().forEach(ClusterProcess::start);
		fleet.await(fleet.nodes(), TIMEOUT, "one cluster of 3", (report) -> report.isComplete(3));
		announcements.awaitDelivery(fleet.nodes());
	}

	private static void awaitFlood(ClusterProcess node, Predicate<JsonNode> condition) {
		Fleet.until(() -> node.get("/flood").filter(condition).isPresent(), TIMEOUT,
				() -> "the flood at " + node + ": " + node.get("/flood"));
	}

	private static Duration timeLock(ClusterProcess node) {
		long start = System.nanoTime();
		Deployment.send(node, "GET", "/quotes/ACME", "");
		return Duration.ofNanos(System.nanoTime() - start);
	}

}
