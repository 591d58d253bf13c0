package io.clusterboot.system;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a member that receives only 1 KB per second while the others have more to send.
 */
@Tag("network")
@Tag("long")
class SlowReceiverIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(3);

	private static final int BYTES_PER_SECOND = 1000;

	private static final int RESTARTS = 3;

	// The heap of an idle node varies by less than this.
	private static final long HEAP_TOLERANCE_BYTES = 4L << 20;

	@Test
	void aSlowReceiverDoesNotAffectOtherMembers() {
		try (Network network = Network.create(5);
				Fleet fleet = new Fleet(IntStream.range(0, 5)
					.mapToObj((index) -> ClusterProcess.sample("slow-" + index).on(network.host(index)))
					.toList())) {
			// The slow node must stay a member.
			fleet.nodes()
				.forEach((node) -> node.withSeeds(fleet.nodes().subList(0, 3))
					.patient()
					.with("--clusterboot.downing.stable-after=10m"));
			fleet.startAndAgree();
			ClusterProcess slow = fleet.node(3);
			ClusterProcess restarted = fleet.node(4);
			List<ClusterProcess> senders = fleet.without(slow, restarted);
			Map<ClusterProcess, Integer> logStart = senders.stream()
				.collect(Collectors.toMap((node) -> node, fleet::awaitLoggedUp));
			Map<ClusterProcess, Long> heap = heap(senders);
			network.slow(slow.host(), BYTES_PER_SECOND);
			for (int i = 0; i < RESTARTS; i++) {
				restarted.signal("KILL");
				restarted.close();
				restarted.start();
				fleet.await(fleet.without(slow), TIMEOUT, restarted + " is UP again",
						(report) -> report.status(restarted.address()).equals("UP"));
			}
			Map<ClusterProcess, Long> heapAfter = heap(senders);
			for (ClusterProcess sender : senders) {
				System.out.printf("measured: heap of %s, one receiver reads 1 KB/s: %d KiB before, %d KiB after%n",
						sender, heap.get(sender) >> 10, heapAfter.get(sender) >> 10);
				assertThat(heapAfter.get(sender)).isLessThan(heap.get(sender) + HEAP_TOLERANCE_BYTES);
				senders.forEach((other) -> assertThat(sender.loggedEvents(other.address(), logStart.get(sender)))
					.as("events of %2$s at %1$s", sender, other)
					.isEmpty());
			}
			network.heal();
			fleet.awaitCluster(fleet.nodes(), TIMEOUT);
		}
	}

	private static Map<ClusterProcess, Long> heap(List<ClusterProcess> nodes) {
		return nodes.stream().collect(Collectors.toMap((node) -> node, ClusterProcess::usedHeap));
	}

}
