package io.clusterboot.internal.node;

import java.util.ArrayList;
import java.util.List;

import io.clusterboot.MemberStatus;
import io.clusterboot.internal.election.Election;
import io.clusterboot.internal.joining.PreviousIncarnation;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.Some;
import io.clusterboot.settings.ClusterSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Termination}: when a membership ends, with which cause, and which
 * contacts the next incarnation has.
 */
class TerminationTests {

	private final Membership membership = SomeMembership.of(ClusterSettings.builder().name("shop").build(),
			new ArrayList<Output>()::add);

	private final Termination end = new Termination(this.membership,
			new Election(this.membership, new Links(this.membership, 1), PreviousIncarnation.NONE, (millis) -> 0));

	@Test
	void anUpMemberDoesNotTerminate() {
		know(Some.member(1, MemberStatus.UP), Some.member(2, MemberStatus.DOWN));
		assertThat(this.end.cause()).isNull();
		assertThat(this.end.deadline()).isEqualTo(Long.MAX_VALUE);
	}

	@Test
	void aMemberOfAGroupThatIsNotPrimaryDoesNotTerminate() {
		know(Some.member(1, MemberStatus.UP), Some.member(2, MemberStatus.UP));
		this.end.check(false, 0);
		this.end.check(false, 3_600_000);
		assertThat(this.end.cause()).isNull();
	}

	@Test
	void aDownedMemberTerminatesAndKeepsItsContacts() {
		know(Some.member(1, MemberStatus.DOWN), Some.member(2, MemberStatus.UP));
		assertEnd(Output.Cause.REMOVED, "this node was declared DOWN", 2);
	}

	@Test
	void aMemberThatIsNoLongerListedTerminatesAsRemoved() {
		know(Some.member(1, MemberStatus.UP), Some.member(2, MemberStatus.UP));
		remove();
		assertEnd(Output.Cause.REMOVED, "this node was removed from the cluster", 2);
	}

	@Test
	void aLeavingMemberDoesNotRejoinWhateverTheCause() {
		for (MemberStatus status : List.of(MemberStatus.LEAVING, MemberStatus.EXITING)) {
			TerminationTests removed = new TerminationTests();
			removed.know(Some.member(1, status), Some.member(2, MemberStatus.UP));
			removed.remove();
			removed.assertEnd(Output.Cause.LEFT, "this node left the cluster");
			TerminationTests refused = new TerminationTests();
			refused.know(Some.member(1, status), Some.member(2, MemberStatus.UP));
			refused.end.onRemoved("another member refuses this node", Some.address(2));
			refused.assertEnd(Output.Cause.LEFT, "this node left the cluster");
			TerminationTests dissolved = new TerminationTests();
			dissolved.know(Some.member(1, status), Some.member(2, MemberStatus.UP));
			dissolved.end.onDissolved("its cluster gave way", Some.address(3));
			dissolved.assertEnd(Output.Cause.LEFT, "this node left the cluster");
			TerminationTests down = new TerminationTests();
			down.know(Some.member(1, status), Some.member(2, MemberStatus.UP));
			down.know(Some.member(1, MemberStatus.DOWN));
			down.assertEnd(Output.Cause.LEFT, "this node left the cluster");
		}
	}

	@Test
	void aLeavingMemberThatIsDeclaredDownEndsAsDown() {
		know(Some.member(1, MemberStatus.LEAVING), Some.member(2, MemberStatus.UP));
		know(Some.member(1, MemberStatus.DOWN));
		assertThat(this.end.cause().lastStatus()).isEqualTo(MemberStatus.DOWN);
	}

	@ParameterizedTest
	@CsvSource({ "UP, DOWN", "LEAVING, EXITING", "EXITING, EXITING" })
	void aRemovalImpliesTheLastStatus(MemberStatus known, MemberStatus last) {
		know(Some.member(1, known), Some.member(2, MemberStatus.UP));
		remove();
		assertThat(this.end.cause().lastStatus()).isEqualTo(last);
	}

	@Test
	void aMemberLeavesAGroupThatIsNotPrimaryAfterFiveSeconds() {
		know(Some.member(1, MemberStatus.LEAVING), Some.member(2, MemberStatus.UP));
		this.end.check(false, 1000);
		assertThat(this.end.deadline()).isEqualTo(6000);
		this.end.check(false, 5999);
		assertThat(this.end.cause()).isNull();
		this.end.check(false, 6000);
		assertThat(this.end.cause()).isNotNull();
		assertThat(this.end.cause().cause()).isEqualTo(Output.Cause.LEFT);
		assertThat(this.end.cause().message()).contains("without a confirmation", "not primary");
		assertThat(this.end.cause().lastStatus()).isEqualTo(MemberStatus.LEAVING);
		assertThat(this.end.cause().previous().contacts()).isEmpty();
	}

	@Test
	void theLastMemberOfAGroupLeavesAtOnce() {
		know(Some.member(1, MemberStatus.LEAVING), Some.member(2, MemberStatus.DOWN));
		this.end.check(false, 1000);
		assertThat(this.end.cause()).isNotNull();
		assertThat(this.end.cause().cause()).isEqualTo(Output.Cause.LEFT);
	}

	@Test
	void aMemberThatLeavesThePrimaryGroupWaitsForTheConfirmation() {
		know(Some.member(1, MemberStatus.LEAVING), Some.member(2, MemberStatus.UP));
		this.end.check(false, 1000);
		this.end.check(true, 2000);
		assertThat(this.end.deadline()).isEqualTo(Long.MAX_VALUE);
		this.end.check(true, 3_600_000);
		assertThat(this.end.cause()).isNull();
		this.end.check(false, 3_600_000);
		assertThat(this.end.deadline()).as("the timeout starts again").isEqualTo(3_605_000);
	}

	@Test
	void aRemovedNodeFirstContactsTheMemberThatRejectedIt() {
		know(Some.member(1, MemberStatus.UP), Some.member(2, MemberStatus.UP), Some.member(3, MemberStatus.UP));
		this.end.onRemoved("another member refuses this node", Some.address(3));
		assertEnd(Output.Cause.REMOVED, "another member refuses this node", 3, 2);
	}

	@Test
	void onlyTheFirstCauseOfTerminationCounts() {
		know(Some.member(1, MemberStatus.UP), Some.member(2, MemberStatus.UP));
		this.end.onDissolved("elsewhere", Some.address(3));
		remove();
		this.end.onRemoved("too late", Some.address(2));
		assertEnd(Output.Cause.DISSOLVED, "elsewhere", 3, 2);
	}

	@Test
	void theContactsOfTheNextIncarnationIncludeMembersThatWereRemovedWithIt() {
		know(Some.up(30).live().toArray(MemberRecord[]::new));
		this.membership.merge(new Delta(List.of(), Some.nodes(2, 3), 2, List.of(), List.of()), null);
		this.end.onRemoved("gone", Some.address(30));
		assertThat(this.end.cause().previous().contacts()).startsWith(Some.address(30))
			.hasSize(29)
			.doesNotHaveDuplicates()
			.contains(Some.address(2), Some.address(3))
			.doesNotContain(Some.address(1));
	}

	private void know(MemberRecord... members) {
		this.membership.update(List.of(members));
		this.end.onOwnRecordChanged();
		this.end.check(true, 0);
	}

	private void remove() {
		this.membership.merge(new Delta(List.of(), Some.nodes(1), 1, List.of(), List.of()), null);
		this.end.onOwnRecordChanged();
		this.end.check(true, 0);
	}

	private void assertEnd(Output.Cause cause, String message, int... contacts) {
		assertThat(this.end.cause()).isNotNull();
		assertThat(this.end.cause().cause()).isEqualTo(cause);
		assertThat(this.end.cause().message()).isEqualTo(message);
		assertThat(this.end.cause().previous().contacts())
			.containsExactlyElementsOf(Some.nodes(contacts).stream().map((id) -> id.address()).toList());
	}

}
