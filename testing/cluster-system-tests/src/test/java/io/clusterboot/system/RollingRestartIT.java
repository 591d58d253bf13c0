package io.clusterboot.system;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Restarts nodes one after the other while they receive requests. Most requests need a
 * call to another member. Each node returns on another host.
 */
@Tag("network")
@Tag("long")
class RollingRestartIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	/** The time for which a load balancer still sends requests to a node that stops. */
	private static final Duration BALANCER_DELAY = Duration.ofMillis(1500);

	private static final int REQUESTS_PER_SECOND = 100;

	@Test
	void noRequestFailsWhenNodesReturnWithOtherAddressesBehindTheirNames() {
		try (Network network = Network.create(6)) {
			HostsFile names = new HostsFile("rolling-names");
			List<ClusterProcess> nodes = nodes();
			for (int i = 0; i < nodes.size(); i++) {
				names.put("node-" + i, network.host(i));
				nodes.get(i).on(names.seenFrom(network.host(i))).named("node-" + i);
			}
			nodes.forEach((node) -> node.withSeeds(nodes));
			try (Fleet fleet = new Fleet(nodes); Alarms ignored = new Alarms(nodes)) {
				JobRuns runs = JobRuns.every(Duration.ofSeconds(5), fleet);
				restartAll(fleet, (node) -> {
					int index = nodes.indexOf(node);
					network.loseBetween(1, List.of(network.host(index)), hosts(network));
					names.put("node-" + index, network.host(index + 3));
					node.on(names.seenFrom(network.host(index + 3)));
				});
				// The history of the job has outlived each process that recorded it.
				nodes.forEach(runs::awaitHistory);
			}
		}
	}

	@Test
	void noRequestFailsWhenNodesReturnWithNewAddresses() {
		try (Network network = Network.create(6)) {
			List<ClusterProcess> nodes = nodes();
			for (int i = 0; i < nodes.size(); i++) {
				nodes.get(i).on(network.host(i));
			}
			// Most of these seed nodes never run, so health rightly reports that locks
			// wait.
			List<String> seeds = nodes.stream()
				.flatMap((node) -> hosts(network).stream().map((host) -> node.addressOn(host)))
				.toList();
			nodes.forEach((node) -> node.with("--clusterboot.seed-nodes=" + String.join(",", seeds)));
			try (Fleet fleet = new Fleet(nodes)) {
				restartAll(fleet, (node) -> {
					int index = nodes.indexOf(node);
					network.loseBetween(1, List.of(network.host(index)), hosts(network));
					node.on(network.host(index + 3));
				});
			}
		}
	}

	private static List<Host> hosts(Network network) {
		return IntStream.range(0, network.size()).mapToObj(network::host).toList();
	}

	private static List<ClusterProcess> nodes() {
		return ClusterProcess.samples("rolling", 3);
	}

	private static void restartAll(Fleet fleet, Consumer<ClusterProcess> whileStopped) {
		List<ClusterProcess> nodes = fleet.nodes();
		try (RequestLoad load = new RequestLoad(REQUESTS_PER_SECOND)) {
			fleet.startAndAgree();
			nodes.forEach((node) -> addWhenReady(load, node));
			load.start();
			load.warmUp(10 * REQUESTS_PER_SECOND);
			for (ClusterProcess node : nodes) {
				load.remove(node, BALANCER_DELAY);
				node.signal("TERM");
				assertThat(node.awaitExit(TIMEOUT)).as("exit code of %s", node).contains(143);
				whileStopped.accept(node);
				node.start();
				addWhenReady(load, node);
			}
			check(load);
		}
	}

	private static void addWhenReady(RequestLoad load, ClusterProcess node) {
		Fleet.until(() -> node.isReady(), TIMEOUT, () -> node + " is ready");
		load.add(node);
	}

	private static void check(RequestLoad load) {
		List<RequestLoad.Outcome> outcomes = load.finish();
		List<RequestLoad.Outcome> failed = outcomes.stream().filter(RequestLoad.Outcome::isFailed).toList();
		Duration slowest = outcomes.stream()
			.map(RequestLoad.Outcome::taken)
			.max(Comparator.naturalOrder())
			.orElseThrow();
		long slow = outcomes.stream().filter((outcome) -> outcome.taken().toMillis() > 1000).count();
		System.out.printf("measured: rolling restart: %d requests, %d failed, %d longer than 1 s, %d refused%n",
				outcomes.size(), failed.size(), slow, load.refused());
		Fleet.assertWithin("rolling restart, slowest request", slowest, Defaults.CALL_TIMEOUT);
		assertThat(failed).as("failed requests").isEmpty();
	}

}
