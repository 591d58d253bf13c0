package io.clusterboot.internal.publishing;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterId;
import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberRemovedEvent;
import io.clusterboot.MetadataChangedEvent;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.health.Watchdog;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests what waits behind a listener that is stuck. */
@Tag("slow")
@Tag("patient")
class ApplicationListenersTests {

	private static final NodeId SELF = new NodeId(new NodeAddress("a", 1), 1);

	private static final NodeId GUEST = new NodeId(new NodeAddress("b", 1), 1);

	private static final int DAY_SECONDS = 86_400;

	@Test
	void aDayOfMetadataIsMergedAndNoChangeOfTheMembersIsLost() throws InterruptedException {
		ApplicationListeners listeners = new ApplicationListeners(new Watchdog().listenerCalls(), new Notices());
		List<ClusterEvent> heard = new ArrayList<>();
		listeners.add(new Subscriber(heard::add), List.of());
		ClusterState before = stateAt(0);
		for (int second = 1; second <= DAY_SECONDS; second++) {
			ClusterState after = stateAt(second);
			listeners.publish(before, after, StateDifference.between(before, after));
			before = after;
		}
		listeners.start("listeners");
		listeners.end();
		listeners.awaitEnd(Patience.MILLIS);
		assertThat(heard.size()).isBetween(ApplicationListeners.MERGE_AFTER, ApplicationListeners.MERGE_AFTER + 24 * 5);
		assertThat(heard).filteredOn(MemberRemovedEvent.class::isInstance).hasSize(24);
		Map<String, String> known = metadataAt(0);
		for (ClusterEvent event : heard) {
			if (event instanceof MetadataChangedEvent change) {
				assertThat(change.previous()).isEqualTo(known);
				known = change.member().metadata();
			}
		}
		assertThat(known).isEqualTo(metadataAt(DAY_SECONDS));
	}

	/** The guest is a member for one second of each hour. */
	private static ClusterState stateAt(int second) {
		Member self = Member.builder(SELF).metadata(metadataAt(second)).build();
		return ClusterState.outside("shop", SELF, second, List.of())
			.toBuilder()
			.clusterId(new ClusterId(1, 1))
			.members((second % 3600 == 1) ? List.of(self, Member.builder(GUEST).build()) : List.of(self))
			.build();
	}

	private static Map<String, String> metadataAt(int second) {
		return Map.of("second", String.valueOf(second));
	}

}
