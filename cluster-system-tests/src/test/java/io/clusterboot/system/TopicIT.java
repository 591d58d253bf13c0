package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests topics and events with three {@link Replica Replicas} that all publish and
 * subscribe all the time. {@link Announcements} checks each message.
 */
@Tag("long")
class TopicIT {

	private static final Duration TIMEOUT = Deployment.TIMEOUT;

	/** Too short for a removal. */
	private static final Duration SHORT_FAULT = Duration.ofSeconds(3);

	/** Longer than a publisher retains its messages. */
	private static final Duration LONG_CUT = Duration.ofSeconds(35);

	private static final int SMALL_HEAP_MIB = 64;

	/** Five times the heap. */
	private static final int FLOOD_PAGES = 5 * (SMALL_HEAP_MIB << 20) / Flood.PAGE_BYTES;

	/** The 8 MiB that a topic retains, and as much for all else. */
	private static final long HEAP_GROWTH_BYTES = 16L << 20;

	@TempDir
	private Path directory;

	@Test
	@Tag("turn-29")
	void noMemberMissesAMessageInARollingRestart() throws IOException {
		Announcements announcements = new Announcements("restart", TopicAnnouncer.TOPIC, EventAnnouncer.TOPIC);
		try (Fleet fleet = replicas("restart", announcements, (index) -> Host.LOOPBACK)) {
			start(fleet, announcements);
			for (ClusterProcess node : fleet.nodes()) {
				announcements.onStopping(node);
				terminate(node);
				recover(fleet, announcements);
				announcements.assertNoGap();
			}
			announcements.print("rolling restart");
		}
	}

	@Test
	@Tag("turn-29")
	void aMemberThatLeavesOrDrainsByCommandDeliversAllThatItHasAccepted() throws IOException {
		Announcements announcements = new Announcements("command", TopicAnnouncer.TOPIC);
		try (Fleet fleet = replicas("command", announcements, (index) -> Host.LOOPBACK)) {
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
	@Tag("network")
	@Tag("turn-30")
	void afterAFaultEachMemberHasAllMessagesOrWasNotifiedOfAGap() throws IOException {
		Firewall.assumeInstalled();
		Announcements announcements = new Announcements("faults", TopicAnnouncer.TOPIC, EventAnnouncer.TOPIC);
		try (Network network = Network.create(3); Fleet fleet = replicas("faults", announcements, network::host)) {
			// On a busy machine, a node needs seconds to recover from a short fault.
			fleet.nodes().forEach((node) -> node.with("--clusterboot.downing.stable-after=15s"));
			start(fleet, announcements);
			ClusterProcess node = fleet.node(2);
			List<ClusterProcess> others = fleet.without(node);
			endAfter(SHORT_FAULT, Firewall.DROP.isolate(node, others));
			recover(fleet, announcements);
			endAfter(SHORT_FAULT, freeze(node));
			recover(fleet, announcements);
			announcements.assertNoGap();

			Fault freeze = freeze(node);
			awaitRemoval(fleet, node);
			freeze.end();
			recover(fleet, announcements);

			Fault reset = Firewall.RESET.isolate(node, others);
			awaitRemoval(fleet, node);
			reset.end();
			recover(fleet, announcements);

			Instant end = Instant.now().plus(LONG_CUT);
			Fault cut = Firewall.DROP.isolate(node, others);
			awaitRemoval(fleet, node);
			Deployment.waitUntil(end);
			cut.end();
			recover(fleet, announcements);

			// The survivor must also receive from the successors of both processes.
			List<Long> killed = others.stream().map(ClusterProcess::pid).toList();
			others.forEach(ClusterProcess::close);
			recover(fleet, announcements);
			killed.forEach((process) -> announcements.awaitGap(List.of(node), process));

			node.close();
			announcements.awaitGap(others, node.pid());
			announcements.awaitDelivery(others);
			announcements.print("cuts, freezes and crashes");
		}
	}

	@Test
	@Tag("turn-29")
	void subscribersThatNeverReadExhaustNoHeapAndDelayNoLock() throws IOException {
		Announcements announcements = new Announcements("flood", TopicAnnouncer.TOPIC);
		try (Fleet fleet = replicas("flood", announcements, (index) -> Host.LOOPBACK)) {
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
			Fleet.printMeasurement("longest of " + locks.size() + " requests with a lock during a flood",
					locks.stream().max(Duration::compareTo).orElseThrow(), Duration.ofSeconds(1));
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

	private Fleet replicas(String name, Announcements announcements, IntFunction<Host> hosts) throws IOException {
		ReplicaJar jar = ReplicaJar.prepare();
		Path journal = Files.createFile(this.directory.resolve("journal"));
		List<ClusterProcess> nodes = IntStream.range(0, 3)
			.mapToObj((index) -> jar.create("topic-" + name + "-" + index, journal).on(hosts.apply(index)))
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

	private static void terminate(ClusterProcess node) {
		node.signal("TERM");
		assertThat(node.awaitExit(TIMEOUT)).as("exit code of %s", node).contains(143);
	}

	private static Fault freeze(ClusterProcess node) {
		node.signal("STOP");
		return () -> node.signal("CONT");
	}

	private static void endAfter(Duration time, Fault fault) {
		Deployment.waitUntil(Instant.now().plus(time));
		fault.end();
	}

	private static void awaitRemoval(Fleet fleet, ClusterProcess node) {
		fleet.await(fleet.without(node), TIMEOUT, node + " is removed", (report) -> report.size() == 2);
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
