package io.clusterboot.internal.runtime;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import io.clusterboot.ClusterState;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SplitWatch}.
 */
class SplitWatchTests {

	private static final NodeAddress NODE = new NodeAddress("127.0.0.1", 1);

	private final AtomicLong clock = new AtomicLong();

	private final SplitWatch watch = new SplitWatch(List.of(),
			() -> ClusterState.outside("shop", new NodeId(NODE, 1), 0, List.of()), this.clock::get);

	@Test
	void lateWritesCountAsLossesUntilOnceAfterTheTimeOfTheLastNotice() {
		assertThat(losesWithin(5000)).isFalse();
		assertThat(this.watch.onLateWrite(NODE)).isTrue();
		assertThat(losesWithin(20_000)).isTrue();
		assertThat(this.watch.onLateWrite(NODE)).isFalse();
		assertThat(losesWithin(29_999)).isTrue();
		assertThat(losesWithin(5000)).isTrue();
		assertThat(losesWithin(5000)).isFalse();
		assertThat(this.watch.onLateWrite(NODE)).isTrue();
	}

	private boolean losesWithin(long millis) {
		long before = this.watch.losses();
		this.clock.addAndGet(millis);
		return this.watch.losses() > before;
	}

}
