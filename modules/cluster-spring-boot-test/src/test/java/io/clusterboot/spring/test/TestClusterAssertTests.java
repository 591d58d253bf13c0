package io.clusterboot.spring.test;

import java.util.List;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberLoad;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link TestClusterAssert}. */
class TestClusterAssertTests {

	private final NodeId id = new NodeId(new NodeAddress("host", 1), 1);

	@Test
	void membersAgreeWhileANewLoadSpreads() {
		Member up = Member.builder(this.id).status(MemberStatus.UP).build();
		assertThat(viewOf(up)).isEqualTo(viewOf(up.toBuilder().load(new MemberLoad(1, 1, 1, 1)).build()))
			.isNotEqualTo(viewOf(up.toBuilder().status(MemberStatus.LEAVING).build()));
	}

	private List<Object> viewOf(Member member) {
		return TestClusterAssert.view(ClusterState.builder("test", this.id).members(List.of(member)).build());
	}

}
