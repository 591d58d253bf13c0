package io.clusterboot.ownership;

import java.util.List;

import io.clusterboot.NodeAddress;
import io.clusterboot.standalone.ClusterNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the members share their history.
 */
class SharedHistoryTests {

	@Test
	@Tag("slow")
	void allMembersLearnWhatANodeHasSeenBeforeItJoinedAgain() {
		try (TestNodes nodes = new TestNodes()) {
			List<ClusterNode> all = List.of(nodes.start(), nodes.start(), nodes.start());
			NodeAddress removed = all.get(2).cluster().self().address();
			all.get(0).cluster().down(removed).join();
			for (ClusterNode node : all) {
				TestNodes.await("the end of the membership is known", () -> endings(node, removed) > 0);
				assertThat(endings(node, removed)).isOne();
			}
		}
	}

	/** Only the removed node records the end of its membership. */
	private static long endings(ClusterNode node, NodeAddress removed) {
		return node.cluster()
			.history()
			.stream()
			.filter((entry) -> entry.type().equals("ended") && entry.recordedBy().equals(removed))
			.count();
	}

}
