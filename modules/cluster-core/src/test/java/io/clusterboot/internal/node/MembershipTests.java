package io.clusterboot.internal.node;

import java.util.ArrayList;
import java.util.List;

import io.clusterboot.GroupSettings;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.agreement.TombstoneCollector;
import io.clusterboot.internal.joining.GroupSummary;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.NodeData;
import io.clusterboot.internal.state.Some;
import io.clusterboot.settings.ClusterSettings;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Membership}.
 */
class MembershipTests {

	private static final Link LINK = new Link(1, Some.node(2), true, 0);

	private final Membership membership = SomeMembership.of(ClusterSettings.builder().name("shop").build(),
			new ArrayList<Output>()::add);

	@Test
	void aNewcomerHasAcknowledgedOnceItHasSeenAnyStateInWhichItIsAMember() {
		this.membership.update(Some.up(1).live());
		this.membership.update(List.of(Some.member(2, MemberStatus.JOINING)));
		assertThat(this.membership.acknowledged()).isEmpty();
		this.membership.mergeSeen(Some.seen(this.membership.tables().members(), 1));
		assertThat(this.membership.acknowledged()).containsExactly(Some.node(2));
		this.membership.update(List.of(Some.member(3, MemberStatus.JOINING)));
		assertThat(this.membership.acknowledged()).as("acknowledged an earlier state").containsExactly(Some.node(2));
		this.membership.merge(new Delta(List.of(), Some.nodes(2), 1, List.of(), List.of()), LINK);
		assertThat(this.membership.acknowledged()).as("node 2 was removed").isEmpty();
	}

	@Test
	void ownSettingsAreAnnouncedWhileOtherOnesAreInForce() {
		this.membership.update(Some.up(1).live());
		GroupSettings own = this.membership.settings.groupSettings();
		GroupSettings other = new GroupSettings(own.observers() + 1, own.quorum(), own.seedNodes());
		this.membership.update(Some.group(1, 1).withSettings(other));
		this.membership.announceWantedSettings();
		NodeData announced = this.membership.tables().data(this.membership.self);
		assertThat(announced.wanted()).isEqualTo(own);
		this.membership.announceWantedSettings();
		assertThat(this.membership.tables().data(this.membership.self)).as("nothing has changed").isSameAs(announced);
		this.membership.update(this.membership.tables().members().group().withSettings(own));
		this.membership.announceWantedSettings();
		assertThat(this.membership.tables().data(this.membership.self).wanted()).isNull();
	}

	@Test
	void theGroupSummaryCountsReachableMembers() {
		this.membership.update(Some.up(3).live());
		this.membership.update(Some.group(2, 1, 2, 3));
		assertThat(this.membership.summary())
			.isEqualTo(new GroupSummary(SomeMembership.CLUSTER, true, true, 3, Some.node(1)));
		SomeMembership.unreachable(this.membership, Some.nodes(2, 3));
		assertThat(this.membership.summary())
			.isEqualTo(new GroupSummary(SomeMembership.CLUSTER, false, true, 1, Some.node(1)));
	}

	@Test
	void aMemberIsOrphanedOnceFourFifthsOfItsObserversAreUnreachable() {
		this.membership.update(Some.up(200).live());
		MemberRecord member = this.membership.live()
			.stream()
			.filter((record) -> this.membership.overlay().observersOf(record).size() == 10
					&& !this.membership.overlay().observersOf(record).contains(this.membership.self))
			.findFirst()
			.orElseThrow();
		assertThat(this.membership.isOrphaned(member.id())).isFalse();
		List<NodeId> observers = List.copyOf(this.membership.overlay().observersOf(member));
		SomeMembership.unreachable(this.membership, observers.subList(0, 7));
		assertThat(this.membership.isOrphaned(member.id())).isFalse();
		SomeMembership.unreachable(this.membership, observers.subList(0, 8));
		assertThat(this.membership.isOrphaned(member.id())).isTrue();
		assertThat(this.membership.isOrphaned(Some.node(201))).as("node 201 is no member").isFalse();
	}

	@Test
	void aDeltaFromBeforeAForgottenRemovalDoesNotRestoreTheMember() {
		this.membership.update(Some.up(2).live());
		this.membership.merge(new Delta(List.of(), Some.nodes(3), 1, List.of(), List.of()), LINK);
		this.membership.forget(new TombstoneCollector.Forgettable(Some.nodes(3), 1));
		this.membership.merge(delta(0, Some.member(3, MemberStatus.LEAVING), Some.member(2, MemberStatus.LEAVING)),
				LINK);
		assertThat(this.membership.isLive(Some.node(3))).isFalse();
		assertThat(this.membership.get(Some.node(2)).status()).isEqualTo(MemberStatus.LEAVING);
	}

	@Test
	void aDeltaThatIncludesTheRemovalAddsMembers() {
		this.membership.update(Some.up(2).live());
		this.membership.merge(new Delta(List.of(), Some.nodes(3), 1, List.of(), List.of()), LINK);
		this.membership.forget(new TombstoneCollector.Forgettable(Some.nodes(3), 1));
		this.membership.merge(delta(1, Some.member(4, MemberStatus.JOINING)), LINK);
		assertThat(this.membership.isLive(Some.node(4))).isTrue();
	}

	@Test
	void anEarlierIncarnationCannotJoinAfterALaterOneWasRemoved() {
		removeLaterIncarnation();
		this.membership.merge(delta(1, Some.member(3, MemberStatus.JOINING)), LINK);
		assertThat(this.membership.isLive(Some.node(3))).isFalse();
	}

	@Test
	void aForgottenLaterIncarnationNoLongerPreventsAnEarlierOne() {
		removeLaterIncarnation();
		SomeMembership.seenByAll(this.membership);
		this.membership.merge(delta(1, Some.member(3, MemberStatus.JOINING)), LINK);
		assertThat(this.membership.isLive(Some.node(3))).isTrue();
	}

	@Test
	void aDeltaFromBeforeTheRemovalDoesNotRestoreAnEarlierIncarnation() {
		removeLaterIncarnation();
		SomeMembership.seenByAll(this.membership);
		this.membership.merge(delta(0, Some.member(3, MemberStatus.JOINING)), LINK);
		assertThat(this.membership.isLive(Some.node(3))).isFalse();
	}

	private void removeLaterIncarnation() {
		this.membership.update(Some.up(2).live());
		NodeId later = new NodeId(Some.address(3), 1000);
		this.membership.merge(new Delta(List.of(), List.of(later), 1, List.of(), List.of()), LINK);
	}

	private static Delta delta(long removals, MemberRecord... records) {
		return new Delta(List.of(records), List.of(), removals, List.of(), List.of());
	}

}
