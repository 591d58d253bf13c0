package io.clusterboot.internal.spring.cache;

import java.util.List;
import java.util.stream.IntStream;

import io.clusterboot.Member;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class UnlistedOnMembersTests {

	@Test
	void aMemberAsksTheNextTwoOfEachKindInACircle() {
		List<Member> members = IntStream.rangeClosed(1, 10)
			.mapToObj((port) -> Member.builder(new NodeId(new NodeAddress("host", port), 1))
				.roles((port % 2 == 0) ? "web" : "worker")
				.build())
			.toList();
		assertThat(UnlistedOnMembers.nextOfEachKind(members, members.get(8).id()))
			.extracting((member) -> member.address().port())
			.containsExactly(10, 1, 2, 3);
	}

}
