package io.clusterboot.benchmarks.hotpath;

import java.lang.management.ManagementFactory;
import java.util.function.Supplier;

import com.sun.management.ThreadMXBean;
import io.clusterboot.internal.agreement.Agreement;
import io.clusterboot.internal.agreement.Leader;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.SeenSet;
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

	private final Tables tables = SampleCluster.of(MEMBERS);

	@Test
	void mergingKnownRecordsAllocatesNothing() {
		Delta known = SampleCluster.of(MEMBERS).toDelta();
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
