package io.clusterboot.internal.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;

import io.clusterboot.Evidence;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.GroupState;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.Some;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.settings.DowningSettings;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SplitBrainResolver}. Node 1 leads five members, of which nodes 1 to 3
 * vote. Members are downed after ten seconds.
 */
class SplitBrainResolverTests {

	private VotedMember member;

	private SplitBrainResolver resolver;

	private final List<Output.MembersDowned> decisions = new ArrayList<>();

	private boolean cutOff;

	private long version;

	@Test
	void thePrimaryGroupDownsUnreachableMembersWithAReason() {
		start(false, 2, 3);
		this.member.unreachable(4, 5);
		run(0, 9500);
		assertThat(down()).isEmpty();
		run(9501, 10_500);
		assertThat(down()).isEqualTo(Some.nodes(4, 5));
		assertThat(this.decisions).singleElement().satisfies((decision) -> {
			assertThat(decision.down()).isEqualTo(Some.nodes(4, 5));
			assertThat(decision.reachable()).isEqualTo(3);
			assertThat(decision.reason()).startsWith("unreachable for 10");
		});
		run(10_501, 60_000);
		assertThat(this.resolver.deadline()).isEqualTo(Long.MAX_VALUE);
	}

	@Test
	void aGroupThatIsNotPrimaryDownsNoMember() {
		start(false);
		this.member.unreachable(2, 3);
		run(0, 590_000);
		assertThat(down()).isEmpty();
	}

	@Test
	void aMemberThatIsNotTheLeaderDownsNoMember() {
		start(false, Some.group(2, 1, 2, 3), 2, 3);
		this.member.unreachable(4, 5);
		run(0, 60_000);
		assertThat(this.member.leadership.primarySince()).as("the group is primary").isZero();
		assertThat(down()).isEmpty();
	}

	@Test
	void aGroupThatBecomesPrimaryWaitsAgainBeforeItDownsMembers() {
		start(false);
		this.member.unreachable(3, 4);
		run(0, 60_000);
		assertThat(down()).isEmpty();
		this.member.votedBy(2);
		run(60_500, 69_000);
		assertThat(this.member.leadership.leads()).isTrue();
		assertThat(down()).isEmpty();
		run(69_500, 72_000);
		assertThat(down()).isEqualTo(Some.nodes(3, 4));
	}

	@Test
	void aMemberThatReturnsInTimeIsNotDowned() {
		start(false, 2, 3);
		this.member.unreachable(4, 5);
		run(0, 6000);
		this.member.unreachable(5);
		run(6001, 60_000);
		assertThat(down()).isEqualTo(Some.nodes(5));
	}

	@Test
	void aCrashedMemberIsDownedSooner() {
		start(false, 2, 3);
		report(2, Evidence.CRASHED, 5);
		this.member.unreachable(5);
		run(0, 1900);
		assertThat(down()).isEmpty();
		run(1901, 2600);
		assertThat(down()).isEqualTo(Some.nodes(5));
	}

	@Test
	void aLeaderThatIsCutOffDownsOnlyMembersThatOthersAccuseToo() {
		start(false, 2, 3);
		this.cutOff = true;
		this.member.unreachable(4);
		run(0, 60_000);
		assertThat(down()).isEmpty();
		for (int observer : new int[] { 2, 3, 5 }) {
			report(observer, Evidence.UNREACHABLE, 4);
		}
		run(60_001, 61_000);
		assertThat(down()).isEqualTo(Some.nodes(4));
	}

	@Test
	void aBadLinkDownsNoMemberByDefault() {
		start(false, 2, 3);
		report(2, Evidence.LINK, 3);
		run(0, 600_000);
		assertThat(down()).isEmpty();
		assertThat(this.resolver.deadline()).isEqualTo(Long.MAX_VALUE);
	}

	@Test
	void badLinksDownTheFewestMembersIfConfigured() {
		start(true, 2, 3);
		report(2, Evidence.LINK, 4, 5);
		run(0, 9500);
		assertThat(down()).isEmpty();
		run(9501, 10_500);
		assertThat(down()).isEqualTo(Some.nodes(2));
		assertThat(this.decisions).singleElement()
			.satisfies((decision) -> assertThat(decision.reason()).contains("2 links", "down-indirectly-connected"));
	}

	private void start(boolean downIndirectlyConnected, Integer... voters) {
		start(downIndirectlyConnected, Some.group(1, 1, 2, 3), voters);
	}

	private void start(boolean downIndirectlyConnected, GroupState group, Integer... voters) {
		ClusterSettings settings = ClusterSettings.builder()
			.name("shop")
			.downing(DowningSettings.builder()
				.stableAfter(Duration.ofSeconds(10))
				.downIndirectlyConnected(downIndirectlyConnected)
				.build())
			.build();
		this.member = new VotedMember(settings, group, Some.up(5).live().toArray(MemberRecord[]::new)).votedBy(voters);
		this.resolver = new SplitBrainResolver(this.member.membership, this.member.leadership, () -> this.cutOff,
				LongUnaryOperator.identity());
		this.decisions.clear();
	}

	/** Another member publishes evidence against some subjects. */
	private void report(int observer, Evidence evidence, int... subjects) {
		this.member.membership.merge(new Delta(List.of(), List.of(), 0,
				List.of(Some.row(Some.node(observer), ++this.version, Some.nodes(subjects), evidence)), List.of()),
				null);
	}

	/**
	 * Resolves twice a second. Downed members stay in the table, so that they can be
	 * verified.
	 */
	private void run(long from, long until) {
		for (long now = from; now <= until; now += 500) {
			this.member.seenByAll();
			if (down().isEmpty()) {
				this.member.act(now);
			}
			this.member.outputs.clear();
			this.resolver.resolve(now);
			assertThat(this.resolver.deadline()).isGreaterThan(now);
			this.member.outputs.stream()
				.filter(Output.MembersDowned.class::isInstance)
				.map(Output.MembersDowned.class::cast)
				.forEach(this.decisions::add);
		}
	}

	private List<NodeId> down() {
		return this.member.membership.live()
			.stream()
			.filter((record) -> record.status() == MemberStatus.DOWN)
			.map(MemberRecord::id)
			.toList();
	}

}
