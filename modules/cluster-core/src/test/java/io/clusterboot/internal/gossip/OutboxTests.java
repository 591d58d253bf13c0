package io.clusterboot.internal.gossip;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

import io.clusterboot.Evidence;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.Limits;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.ObservationRow;
import io.clusterboot.internal.state.SeenSet;
import io.clusterboot.internal.state.Some;
import io.clusterboot.internal.state.Tables;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Outbox}.
 */
class OutboxTests {

	private static final long BATCH = 20;

	private static final long NEVER = Long.MAX_VALUE;

	private final Outbox outbox = new Outbox();

	private Tables tables = Writers.established(10);

	private SeenSet seen = Some.seen(this.tables.members(), 0);

	@Test
	void withoutChangesNothingIsDue() {
		assertThat(this.outbox.dueAt(BATCH)).isEqualTo(NEVER);
		assertThat(next(100)).isNull();
		assertThat(this.outbox.finalFrame(this.tables)).isNull();
	}

	@Test
	void anIncreasedRemovalsCounterIsSent() {
		this.outbox.add(Tables.Changes.NONE, 100);
		assertThat(this.outbox.dueAt(BATCH)).isEqualTo(100 + BATCH);
		assertThat(next(100 + BATCH).delta().removals()).isEqualTo(this.tables.members().removals());
	}

	@Test
	void changesAreSentAtOnceOnAnIdleLink() {
		change(Some.member(1, MemberStatus.DOWN), 100);
		assertThat(this.outbox.dueAt(BATCH)).isEqualTo(100);
		assertThat(next(100).delta().members()).containsExactly(Some.member(1, MemberStatus.DOWN));
		assertThat(this.outbox.dueAt(BATCH)).isEqualTo(NEVER);
	}

	@Test
	void changesSoonAfterAFrameAreBatched() {
		send(100);
		change(Some.member(2, MemberStatus.DOWN), 105);
		assertThat(next(105)).isNull();
		change(Some.member(3, MemberStatus.DOWN), 110);
		assertThat(this.outbox.dueAt(BATCH)).isEqualTo(120);
		assertThat(next(119)).isNull();
		assertThat(next(120).delta().members()).containsExactly(Some.member(2, MemberStatus.DOWN),
				Some.member(3, MemberStatus.DOWN));
	}

	@Test
	void changesAfterTheBatchTimeAreSentAtOnce() {
		send(100);
		change(Some.member(2, MemberStatus.DOWN), 125);
		assertThat(this.outbox.dueAt(BATCH)).isEqualTo(125);
		assertThat(next(125)).isNotNull();
	}

	@Test
	void allKindsOfRecordsAreSentInOneFrame() {
		Delta about = Writers.about(Some.node(3), 2);
		change(Some.delta(Some.member(1, MemberStatus.DOWN)), 100);
		change(new Delta(List.of(), Some.nodes(2), 1, List.of(), List.of()), 100);
		change(about, 100);
		assertThat(next(100).delta()).isEqualTo(
				new Delta(List.of(Some.member(1, MemberStatus.DOWN)), Some.nodes(2), 1, about.rows(), about.data()));
	}

	@Test
	void newerStateReplacesQueuedState() {
		send(100);
		change(Some.member(2, MemberStatus.LEAVING), 101);
		change(Writers.about(Some.node(2), 2), 102);
		change(Some.member(2, MemberStatus.DOWN), 103);
		change(Writers.about(Some.node(2), 3), 104);
		Delta delta = next(120).delta();
		assertThat(delta.members()).containsExactly(Some.member(2, MemberStatus.DOWN));
		assertThat(delta.rows()).isEqualTo(Writers.about(Some.node(2), 3).rows());
		assertThat(delta.data()).isEqualTo(Writers.about(Some.node(2), 3).data());
	}

	@Test
	void aRemovalReplacesAllQueuedRecordsOfTheMember() {
		send(100);
		change(Some.member(2, MemberStatus.DOWN), 101);
		change(Writers.about(Some.node(2), 2), 102);
		Tables.Merge removal = Some.remove(this.tables, Some.nodes(2));
		this.tables = removal.tables();
		this.outbox.add(removal.changes(), 103);
		assertThat(next(120).delta()).isEqualTo(new Delta(List.of(), Some.nodes(2), 1, List.of(), List.of()));
	}

	@Test
	void queuedRecordsOfRemovedMembersAreNotSent() {
		this.tables = Tables.EMPTY;
		Some.up(101).live().forEach((record) -> change(record, 100));
		List<NodeId> gone = IntStream.rangeClosed(1, 100).mapToObj(Some::node).toList();
		Tables.Merge removal = Some.remove(this.tables, gone);
		this.tables = removal.tables();
		this.outbox.add(removal.changes(), 100);
		assertThat(next(100).delta())
			.isEqualTo(new Delta(List.of(Some.member(101, MemberStatus.UP)), gone, 100, List.of(), List.of()));
	}

	@Test
	void aThousandChangesAreSentAsOneRecordOfEachKindPerMember() {
		send(100);
		for (int version = 2; version < 102; version++) {
			for (int number = 1; number <= 10; number++) {
				change(Writers.about(Some.node(number), version), 101);
			}
		}
		Delta delta = next(120).delta();
		assertThat(delta.rows()).hasSize(10).allMatch((row) -> row.version() == 101);
		assertThat(delta.data()).hasSize(10).allMatch((row) -> row.version() == 101);
		acknowledge(121);
		assertThat(this.outbox.finalFrame(this.tables)).isNull();
	}

	@Test
	void theNextFrameWaitsForTheAcknowledgementOfThePreviousOne() {
		Outbox.Content first = announce(1, 100);
		change(Some.member(2, MemberStatus.DOWN), 200);
		assertThat(next(200)).isNull();
		assertThat(this.outbox.dueAt(BATCH)).isEqualTo(NEVER);
		this.outbox.onAck(first.sequence());
		this.outbox.resume(this.seen, 300);
		assertThat(this.outbox.dueAt(BATCH)).isEqualTo(300);
		Outbox.Content second = next(300);
		assertThat(second.sequence()).isEqualTo(first.sequence() + 1);
		assertThat(second.delta().members()).containsExactly(Some.member(2, MemberStatus.DOWN));
	}

	@Test
	void changesDuringAnUnacknowledgedFrameAreNotLost() {
		announce(1, 100);
		change(Some.member(1, MemberStatus.DOWN), 110);
		acknowledge(115);
		assertThat(this.outbox.dueAt(BATCH)).isEqualTo(120);
		assertThat(next(120).delta().members()).containsExactly(Some.member(1, MemberStatus.DOWN));
	}

	@Test
	void anOldAcknowledgementDoesNotReleaseTheNextFrame() {
		send(100);
		announce(2, 200);
		change(Some.member(3, MemberStatus.DOWN), 300);
		this.outbox.onAck(1);
		this.outbox.resume(this.seen, 300);
		assertThat(next(300)).isNull();
		this.outbox.onAck(2);
		this.outbox.resume(this.seen, 310);
		assertThat(next(310)).isNotNull();
	}

	@Test
	void aFrameWithChangesCarriesAnAcknowledgement() {
		announce(1, 100);
		change(Some.member(2, MemberStatus.DOWN), 110);
		this.outbox.onGossip(7, 1, this.seen, 111);
		Outbox.Content content = next(120);
		assertThat(content.sequence()).isEqualTo(2);
		assertThat(content.acknowledged()).isEqualTo(7);
		assertThat(this.outbox.owesAcknowledgement()).isFalse();
	}

	@Test
	void anAcknowledgementIsOwedUntilItIsTaken() {
		assertThat(this.outbox.owesAcknowledgement()).isFalse();
		assertThat(this.outbox.acknowledge()).isZero();
		this.outbox.onGossip(1, 0, this.seen, 100);
		this.outbox.onGossip(2, 0, this.seen, 110);
		assertThat(this.outbox.owesAcknowledgement()).isTrue();
		assertThat(this.outbox.acknowledge()).isEqualTo(2);
		assertThat(this.outbox.owesAcknowledgement()).isFalse();
	}

	@Test
	void anAcknowledgementWaitsOneBatchTimeForChanges() {
		this.outbox.onGossip(1, 0, this.seen, 100);
		assertThat(this.outbox.dueAt(BATCH)).isEqualTo(120);
		assertThat(next(119)).isNull();
		assertThat(this.outbox.dueAt(BATCH)).isEqualTo(120);
		assertThat(next(120)).isNull();
		assertThat(this.outbox.dueAt(BATCH)).isEqualTo(NEVER);
		assertThat(this.outbox.owesAcknowledgement()).isTrue();
	}

	@Test
	void receivedChangesAreNotSentBack() {
		this.outbox.onGossip(1, 0, this.seen, 100);
		this.tables = this.tables.merge(Some.delta(Some.member(1, MemberStatus.DOWN))).tables();
		this.seen = Some.seen(this.tables.members(), 0, 1);
		this.outbox.resume(this.seen, 100);
		Outbox.Content content = next(120);
		assertThat(content.acknowledged()).isEqualTo(1);
		assertThat(content.delta()).isEqualTo(Delta.EMPTY);
	}

	@Test
	void theSeenSetIsBatchedEvenOnAnIdleLink() {
		this.outbox.touch(100);
		this.outbox.touch(110);
		assertThat(this.outbox.dueAt(BATCH)).isEqualTo(120);
		assertThat(next(120).delta()).isEqualTo(Delta.EMPTY);
	}

	@Test
	void anUnchangedSeenSetIsSentOnce() {
		send(100);
		this.outbox.touch(200);
		assertThat(next(220)).isNull();
		this.seen = Some.seen(this.tables.members(), 0, 1);
		this.outbox.touch(300);
		assertThat(next(320)).isNotNull();
	}

	@Test
	void aSeenSetThatThePeerKnowsIsNotSent() {
		SeenSet more = Some.seen(this.tables.members(), 0, 1);
		this.outbox.onGossip(1, 0, more, 100);
		assertThat(next(120)).isNull();
		this.seen = more;
		this.outbox.resume(this.seen, 130);
		assertThat(this.outbox.dueAt(BATCH)).isEqualTo(NEVER);
	}

	@Test
	void aThousandSmallRecordsFitIntoOneFrame() {
		this.tables = Tables.EMPTY;
		change(new Delta(Some.up(1000).live(), List.of(), 0, List.of(), List.of()), 100);
		assertThat(next(100).delta().members()).hasSize(1000);
		acknowledge(101);
		for (int number = 1; number <= 1000; number++) {
			change(Some.member(number, MemberStatus.LEAVING), 200);
		}
		assertThat(next(200).delta().members()).hasSize(1000);
		assertThat(this.outbox.dueAt(BATCH)).isEqualTo(NEVER);
	}

	@Test
	void recordsBeyondTheFrameSizeAreSentInFurtherFrames() {
		this.tables = Tables.EMPTY;
		change(new Delta(heavy(250), List.of(), 0, List.of(), List.of()), 100);
		Set<NodeId> sent = new TreeSet<>();
		long now = 100;
		while (sent.size() < 250) {
			assertThat(this.outbox.dueAt(BATCH)).isEqualTo(now);
			Delta delta = next(now).delta();
			assertThat(delta.members()).isNotEmpty();
			assertThat(delta.maxBytes()).isLessThan(Limits.FRAME_BYTES);
			delta.members().forEach((record) -> sent.add(record.id()));
			acknowledge(now + 1);
			now += BATCH;
		}
		assertThat(this.outbox.dueAt(BATCH)).isEqualTo(NEVER);
	}

	@Test
	void anOversizedRecordIsSentInAFrameOfItsOwn() {
		this.tables = Tables.EMPTY;
		change(new Delta(heavy(10), List.of(), 0, List.of(), List.of()), 100);
		send(100);
		acknowledge(101);
		NodeId first = this.tables.members().live().get(0).id();
		NodeId last = this.tables.members().live().get(9).id();
		change(new Delta(List.of(), List.of(), 0, List.of(new ObservationRow(first, 1, accusations())), List.of()),
				200);
		change(Writers.about(last, 1), 200);
		assertThat(next(200).delta().rows()).hasSize(1);
		acknowledge(201);
		assertThat(next(200 + BATCH).delta().rows()).isEqualTo(Writers.about(last, 1).rows());
	}

	private static SortedMap<NodeId, Evidence> accusations() {
		SortedMap<NodeId, Evidence> accusations = new TreeMap<>();
		IntStream.rangeClosed(1, 40_000).forEach((number) -> accusations.put(Some.node(number), Evidence.UNREACHABLE));
		return accusations;
	}

	@Test
	void rowsAreNotSentBeforeTheirMemberRecord() {
		this.tables = Tables.EMPTY;
		for (MemberRecord record : heavy(150)) {
			change(record, 100);
		}
		NodeId last = this.tables.members().live().get(149).id();
		change(Writers.about(last, 1), 100);
		assertThat(next(100).delta().data()).isEmpty();
		acknowledge(101);
		Delta second = next(100 + BATCH).delta();
		assertThat(second.members()).extracting(MemberRecord::id).contains(last);
		assertThat(second.data()).isNotEmpty();
	}

	@Test
	void theFinalChangesAreSentInAsManyFramesAsNeeded() {
		this.tables = Tables.EMPTY;
		for (MemberRecord record : heavy(150)) {
			change(record, 100);
		}
		int first = this.outbox.finalFrame(this.tables).delta().members().size();
		assertThat(first).isBetween(50, 149);
		assertThat(this.outbox.finalFrame(this.tables).delta().members()).hasSize(150 - first);
		assertThat(this.outbox.finalFrame(this.tables)).isNull();
	}

	/** Members with the maximum number and length of roles. */
	private static List<MemberRecord> heavy(int count) {
		Set<String> roles = new TreeSet<>();
		for (int role = 0; role < Limits.ROLES; role++) {
			roles.add("x".repeat(Limits.ROLE_BYTES - 2) + (10 + role));
		}
		return IntStream.rangeClosed(1, count)
			.mapToObj((number) -> MemberRecord.of(Some.node(number), MemberStatus.UP, number, roles, "1.0"))
			.toList();
	}

	@Test
	void theFinalChangesAreSentWithoutWaitingForAnAcknowledgement() {
		announce(1, 100);
		change(Some.member(2, MemberStatus.DOWN), 101);
		Outbox.Content last = this.outbox.finalFrame(this.tables);
		assertThat(last.sequence()).isEqualTo(2);
		assertThat(last.delta().members()).containsExactly(Some.member(2, MemberStatus.DOWN));
		assertThat(this.outbox.finalFrame(this.tables)).isNull();
	}

	private void change(MemberRecord record, long now) {
		change(Some.delta(record), now);
	}

	private void change(Delta delta, long now) {
		Tables.Merge merge = this.tables.merge(delta);
		this.tables = merge.tables();
		this.outbox.add(merge.changes(), now);
	}

	private Outbox.@Nullable Content next(long now) {
		return this.outbox.nextFrame(this.tables, this.seen, now, BATCH);
	}

	private Outbox.Content announce(int number, long now) {
		change(Some.member(number, MemberStatus.LEAVING), now);
		return next(now);
	}

	/** Sends a frame that is acknowledged at once. */
	private void send(long now) {
		announce(1, now);
		acknowledge(now);
	}

	private void acknowledge(long now) {
		this.outbox.onAck(Long.MAX_VALUE);
		this.outbox.resume(this.seen, now);
	}

}
