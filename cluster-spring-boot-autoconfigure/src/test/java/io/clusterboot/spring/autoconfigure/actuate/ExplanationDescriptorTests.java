package io.clusterboot.spring.autoconfigure.actuate;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import io.clusterboot.ClusterState;
import io.clusterboot.HistoryEntry;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.health.UncallableMember;
import io.clusterboot.spring.FakeCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ExplanationDescriptor}.
 */
class ExplanationDescriptorTests {

	private static final NodeAddress GONE = FakeCluster.SELF.withPort(7947);

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			joined up unreachable downed removed | unreachable. downed. removed
			unreachable reachable command removed | command. removed
			command command downed removed | command. downed. removed
			downed removed rejected | rejected
			up of-a-later-version removed | removed
			removed of-a-later-version | of-a-later-version
			""")
	void namesTheLastEntryWithItsCausesAndListsAllEntries(String types, String causes) {
		List<HistoryEntry> history = Stream.of(types.split(" "))
			.map((type) -> new HistoryEntry(Instant.EPOCH, type, GONE.toString(), type, FakeCluster.SELF))
			.toList();
		ExplanationDescriptor explanation = ExplanationDescriptor.of(GONE,
				FakeCluster.state(1, FakeCluster.member(7946, MemberStatus.UP)), history, List.of());
		assertThat(explanation.answer()).isEqualTo("127.0.0.1:7947 is not a member. " + causes);
		assertThat(explanation.history()).extracting(HistoryDescriptor.Entry::type).containsExactly(types.split(" "));
	}

	@ParameterizedTest
	@CsvSource({ "localhost:7947, 127.0.0.1:7947, true", "127.0.0.1:7947, localhost:7947, true",
			"localhost:7948, 127.0.0.1:7947, false", "127.0.0.2:7947, 127.0.0.1:7947, false" })
	void findsAMemberUnderAnotherNameOfItsHost(String asked, String address, boolean found) {
		Member member = Member.builder(FakeCluster.id(NodeAddress.parse(address))).status(MemberStatus.UP).build();
		ExplanationDescriptor explanation = ExplanationDescriptor.of(NodeAddress.parse(asked),
				FakeCluster.state(1, member), List.of(), List.of());
		assertThat(explanation.member()).isEqualTo(found);
		assertThat(explanation.answer()).contains(found ? address + " is a member" : asked + " is not a member");
	}

	@Test
	void namesAFailedConnectionForTheMemberAndForThisNodeIfTheMemberLeads() {
		Member other = FakeCluster.member(7947, MemberStatus.UP);
		ClusterState state = FakeCluster.state(1, FakeCluster.member(7946, MemberStatus.UP), other);
		List<UncallableMember> uncallable = List.of(new UncallableMember(other.id(), Instant.EPOCH, "timed out"));
		assertThat(ExplanationDescriptor.of(other.address(), state, List.of(), uncallable).answer())
			.contains("with status UP. This member cannot connect to 127.0.0.1:7947", "timed out");
		assertThat(ExplanationDescriptor.of(FakeCluster.SELF, state, List.of(), uncallable).answer())
			.doesNotContain("cannot connect");
		assertThat(ExplanationDescriptor
			.of(FakeCluster.SELF, state.toBuilder().leader(other.id()).build(), List.of(), uncallable)
			.answer()).contains("cannot connect to 127.0.0.1:7947");
	}

}
