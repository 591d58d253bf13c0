package io.clusterboot.internal.publishing;

import java.util.ArrayList;
import java.util.List;

import io.clusterboot.ClusterState;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.PrimaryGainedEvent;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link OncePerState}.
 */
class OncePerStateTests {

	@Test
	void eventsWithTheSameStateCauseOneCall() {
		NodeId self = new NodeId(new NodeAddress("host", 1), 1);
		ClusterState first = ClusterState.outside("test", self, 1, List.of());
		ClusterState second = ClusterState.outside("test", self, 2, List.of());
		List<ClusterState> received = new ArrayList<>();
		OncePerState subscriber = new OncePerState(received::add);
		List.of(first, first, second, second).forEach((state) -> subscriber.accept(new PrimaryGainedEvent(state)));
		assertThat(received).containsExactly(first, second);
	}

}
