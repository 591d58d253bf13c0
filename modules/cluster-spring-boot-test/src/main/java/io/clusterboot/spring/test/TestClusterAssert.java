package io.clusterboot.spring.test;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import org.assertj.core.api.AbstractAssert;

/**
 * AssertJ assertions about a {@link TestCluster}. An assertion checks the cluster once
 * and does not wait. If the cluster needs time to settle, call
 * {@link TestCluster#awaitUp} first.
 */
public final class TestClusterAssert extends AbstractAssert<TestClusterAssert, TestCluster> {

	TestClusterAssert(TestCluster actual) {
		super(actual, TestClusterAssert.class);
	}

	/**
	 * Verifies that each running member sees exactly the given number of members as UP
	 * and reachable.
	 * @param count the expected number
	 * @return this
	 */
	public TestClusterAssert hasMembersUp(int count) {
		for (TestMember member : this.actual.running()) {
			List<Member> up = member.cluster()
				.state()
				.members()
				.stream()
				.filter((other) -> other.status() == MemberStatus.UP && other.reachable())
				.toList();
			if (up.size() != count) {
				failWithMessage("Expected %d members to be UP, but %s sees %d:%s", count, member, up.size(),
						this.actual.describe());
			}
		}
		return this;
	}

	/**
	 * Verifies that all running members see the same members and the same leader, and
	 * that no change is under way.
	 * @return this
	 */
	public TestClusterAssert isAgreed() {
		Set<List<Object>> views = this.actual.running()
			.stream()
			.map((member) -> member.cluster().state())
			.map(TestClusterAssert::view)
			.collect(Collectors.toSet());
		boolean agreed = this.actual.running().stream().allMatch((member) -> member.cluster().state().agreed());
		if (!agreed || views.size() != 1) {
			failWithMessage("Expected all members to agree, but they do not:%s", this.actual.describe());
		}
		return this;
	}

	/** Omits the loads, which change at any time and need no agreement. */
	static List<Object> view(ClusterState state) {
		NodeId leader = state.leader();
		return List.of(String.valueOf(state.clusterId()), String.valueOf(leader),
				state.members().stream().map((member) -> member.toBuilder().load(null).build()).toList());
	}

	/**
	 * Verifies that all running members consider the given member the leader.
	 * @param leader the expected leader
	 * @return this
	 */
	public TestClusterAssert hasLeader(TestMember leader) {
		for (TestMember member : this.actual.running()) {
			NodeId seen = member.cluster().state().leader();
			if (seen == null || !seen.address().equals(leader.address())) {
				failWithMessage("Expected %s to be the leader, but %s sees %s:%s", leader, member, seen,
						this.actual.describe());
			}
		}
		return this;
	}

}
