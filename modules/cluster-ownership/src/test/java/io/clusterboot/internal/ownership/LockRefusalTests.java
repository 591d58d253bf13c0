package io.clusterboot.internal.ownership;

import java.util.List;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.ownership.LockNotAcquiredException;
import io.clusterboot.ownership.LockNotAcquiredException.Reason;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LockRefusal}.
 */
class LockRefusalTests {

	@Test
	void namesTheRemedyWhileKeysWait() {
		NodeId self = new NodeId(new NodeAddress("10.0.0.1", 7946), 1);
		ClusterState state = ClusterState.builder("shop", self)
			.members(List.of(Member.builder(self).status(MemberStatus.UP).build()))
			.leader(self)
			.keysWait(true)
			.build();
		LockNotAcquiredException failure = LockRefusal.unanswered(state, "")
			.toException(new LockName("invoice"), 0, "");
		assertThat(failure.reason()).isEqualTo(Reason.NO_LEADER);
		assertThat(failure).hasMessageContainingAll("jobs and locks wait", "Start the missing seed nodes", "take-over");
	}

}
