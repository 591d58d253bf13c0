package io.clusterboot.internal.agreement;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import com.sun.management.ThreadMXBean;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.MemberTable;
import io.clusterboot.internal.state.NodeData;
import io.clusterboot.internal.state.ObservationRow;
import io.clusterboot.internal.state.SeenSet;
import io.clusterboot.internal.state.Some;
import io.clusterboot.internal.state.Tables;
import org.junit.jupiter.api.Test;

import static java.util.Collections.emptySortedSet;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that operations that change nothing allocate no objects.
 */
class AllocationTests {

	private static final int MEMBERS = 200;

	private static final int ROUNDS = 1000;

	private final Tables tables = stableCluster();

	@Test
	void mergingKnownRecordsAllocatesNothing() {
		Delta known = stableCluster().toDelta();
		assertThat(bytes(() -> this.tables.merge(known))).isZero();
	}

	@Test
	void comparingDigestsAllocatesNothing() {
		assertThat(bytes(this.tables::digest)).isZero();
	}

	@Test
	void mergingAKnownSeenSetAllocatesNothing() {
		SeenSet some = SeenSet.single(this.tables.members().fingerprint(), MEMBERS, 3);
		SeenSet same = SeenSet.single(this.tables.members().fingerprint(), MEMBERS, 3);
		assertThat(bytes(() -> some.merge(same, MEMBERS))).isZero();
	}

	@Test
	void findingAgreementAndLeaderAllocatesNothing() {
		SeenSet all = SeenSet.complete(this.tables.members().fingerprint());
		assertThat(bytes(() -> Agreement.of(this.tables.members(), all, emptySortedSet(), emptySortedSet(), true)))
			.isZero();
		assertThat(Leader.of(this.tables.members(), emptySortedSet())).isNotNull();
		assertThat(bytes(() -> Leader.of(this.tables.members(), emptySortedSet()))).isZero();
		assertThat(bytes(() -> Leader.candidate(this.tables.members(), emptySortedSet()))).isZero();
	}

	/** Calls share no objects, just like received frames. */
	private static Tables stableCluster() {
		MemberTable members = Some.table(Some.group(1, 1), Some.up(MEMBERS).live().toArray(MemberRecord[]::new));
		ObservationRow[] rows = IntStream.rangeClosed(1, MEMBERS / 10)
			.mapToObj((i) -> Some.accuses(Some.node(10 * i)))
			.toArray(ObservationRow[]::new);
		List<NodeData> data = IntStream.rangeClosed(1, MEMBERS).mapToObj((i) -> Some.data(Some.node(i), 1)).toList();
		return Some.tables(members, rows).merge(new Delta(List.of(), List.of(), 0, List.of(), data)).tables();
	}

	/** Returns the bytes that a call allocates after a warm-up. */
	@SuppressWarnings("ReturnValueIgnored")
	private static long bytes(Supplier<?> call) {
		ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
		for (int i = 0; i < ROUNDS; i++) {
			call.get();
		}
		long before = threads.getCurrentThreadAllocatedBytes();
		for (int i = 0; i < ROUNDS; i++) {
			call.get();
		}
		return (threads.getCurrentThreadAllocatedBytes() - before) / ROUNDS;
	}

}
