package io.clusterboot.internal.topics;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/**
 * The running figures of one topic. See {@link TopicStatistics}.
 */
final class TopicCounters {

	final LongAdder published = new LongAdder();

	final LongAdder received = new LongAdder();

	final LongAdder gaps = new LongAdder();

	final LongAdder skipped = new LongAdder();

	final LongAdder failed = new LongAdder();

	private final AtomicLong currentAsOfNanos = new AtomicLong(System.nanoTime());

	long currentAsOfNanos() {
		return this.currentAsOfNanos.get();
	}

	void advanceTo(long nanos) {
		this.currentAsOfNanos.accumulateAndGet(nanos, (known, next) -> (next - known > 0) ? next : known);
	}

}
