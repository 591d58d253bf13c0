package io.clusterboot.internal.ownership;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.time.LeaseTimes;
import io.clusterboot.standalone.ClusterNode;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link NodeStart}.
 */
class NodeStartTests {

	private static final long FIRST_LEADER_NANOS = Duration.ofSeconds(15).toNanos();

	private boolean joining;

	private long now = -7;

	private final NodeStart start = new NodeStart(() -> this.joining, LeaseTimes.PLAIN, () -> this.now);

	@Test
	void beforeTheJoinOnlyOtherThreadsCanWait() {
		assertThat(this.start.needsCurrentThread()).isTrue();
		assertThat(CompletableFuture.supplyAsync(this.start::needsCurrentThread).join()).isFalse();
		assertThat(this.start.firstLeaderWait()).isEqualTo(FIRST_LEADER_NANOS);
		this.joining = true;
		assertThat(this.start.needsCurrentThread()).isFalse();
	}

	@Test
	void locksWaitForSeedNodesThatRespectTheFormerFactor() {
		try (ClusterNode node = ClusterNode
			.start(Patience.settings().address(new NodeAddress("127.0.0.1", 0)).formerTimeoutFactor(4).build())) {
			NodeStart start = ((DefaultClusterLocks) node.locks()).start();
			start.onApplicationStarting();
			assertThat(Duration.ofNanos(start.firstLeaderWait())).hasSeconds(60);
		}
	}

	@Test
	void theWaitGrowsWithTheTimeoutFactor() {
		assertThat(new NodeStart(() -> false, new LeaseTimes(4), () -> 0).firstLeaderWait())
			.isEqualTo(4 * FIRST_LEADER_NANOS);
	}

	@Test
	void theAttemptsOfAStartShareOneWait() {
		this.start.onApplicationStarting();
		assertThat(this.start.awaitsFirstLeader()).isTrue();
		this.now += 1000;
		this.joining = true;
		assertThat(this.start.firstLeaderWait()).isEqualTo(FIRST_LEADER_NANOS);
		this.now += FIRST_LEADER_NANOS - 5;
		assertThat(this.start.firstLeaderWait()).isEqualTo(5);
		this.now += 6;
		assertThat(this.start.firstLeaderWait()).isZero();
	}

	@Test
	void noAttemptWaitsAfterTheStart() {
		this.joining = true;
		this.start.onApplicationStarting();
		this.start.onApplicationReady();
		assertThat(this.start.awaitsFirstLeader()).isFalse();
	}

	@Test
	void noAttemptWaitsForASecondLeader() {
		this.joining = true;
		this.start.onApplicationStarting();
		this.start.onAnswer();
		assertThat(this.start.awaitsFirstLeader()).isFalse();
	}

}
