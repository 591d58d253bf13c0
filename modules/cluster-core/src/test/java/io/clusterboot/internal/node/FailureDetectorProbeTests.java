package io.clusterboot.internal.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.clusterboot.NodeId;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.Some;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests when node 1 probes its subjects.
 */
class FailureDetectorProbeTests {

	private static final List<NodeId> SUBJECTS = Some.nodes(2, 3);

	private final List<Output> outputs = new ArrayList<>();

	private final Membership membership = SomeMembership.of(this.outputs::add);

	private final Links links = new Links(this.membership, 1);

	@Test
	void theSubjectsOnTheFirstRingAreProbedTogetherEverySecond() {
		this.membership.update(Some.up(3).live());
		FailureDetector failureDetector = new FailureDetector(this.membership, this.links, 0);
		SUBJECTS.forEach((peer) -> {
			this.links.dial(peer, 0, 0);
			this.links.onLinkOpened(this.links.to(peer));
		});
		Map<Long, Integer> probes = new TreeMap<>();
		long now = 0;
		while (now < 12_000) {
			failureDetector.observe(Set.copyOf(SUBJECTS.subList(0, (int) Math.min(2, 1 + now / 300))), (id) -> false,
					now);
			this.outputs.clear();
			failureDetector.onWakeUp(now, now);
			failureDetector.tick(now);
			int sent = (int) this.outputs.stream()
				.filter((output) -> output instanceof Output.Send send && send.frame() instanceof Frame.Probe)
				.count();
			if (sent > 0 && now > 2000) {
				probes.put(now, sent);
			}
			long time = now;
			SUBJECTS.forEach((peer) -> failureDetector.onFrame(peer, time));
			now = Math.max(now + 1, Math.min(failureDetector.deadline(), now + 50));
		}
		assertThat(probes.values()).containsOnly(2);
		assertThat(probes).hasSizeBetween(8, 12);
		List<Long> times = List.copyOf(probes.keySet());
		for (int i = 1; i < times.size(); i++) {
			assertThat(times.get(i) - times.get(i - 1)).isBetween(900L, 1101L);
		}
	}

}
