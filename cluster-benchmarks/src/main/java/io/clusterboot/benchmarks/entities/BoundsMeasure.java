package io.clusterboot.benchmarks.entities;

import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

import io.clusterboot.internal.entities.EntityKey;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.jspecify.annotations.Nullable;

/** Samples the heap under loads that would fill it if a host had no limits. */
final class BoundsMeasure {

	static final int STEPS = 10;

	private BoundsMeasure() {
	}

	/** Calls each id once. */
	static Result distinctIds(MeasuredSystem system, int calls, int inFlight) throws InterruptedException {
		int step = calls / STEPS;
		try (Pair pair = system.start()) {
			Caller caller = new Caller(pair::call, calls, inFlight);
			List<Long> heap = new ArrayList<>();
			long before = Heap.used();
			try {
				for (int i = 0; i < STEPS; i++) {
					caller.call(IntStream.range(i * step, (i + 1) * step));
					heap.add((Heap.used() - before) / 1024);
				}
			}
			finally {
				// its counts are part of the first sample
				Reference.reachabilityFence(caller);
			}
			return new Result("distinct_ids", system, step * STEPS, 0, heap);
		}
	}

	/** Calls one slow entity without waiting for answers. */
	static Result flood(int calls) throws InterruptedException {
		int step = calls / STEPS;
		EntityKey hot = new EntityKey(EnginePair.Entities.TYPE, Payload.id(0));
		CountDownLatch open = new CountDownLatch(step * STEPS);
		AtomicInteger rejected = new AtomicInteger();
		AtomicReference<@Nullable Throwable> unexpected = new AtomicReference<>();
		try (EnginePair.Entities pair = new EnginePair.Entities()) {
			int first = count(pair);
			List<Long> heap = new ArrayList<>();
			long before = Heap.used();
			for (int i = 1; i <= step * STEPS; i++) {
				pair.call(hot, EnginePair.Entities.COUNT_SLOWLY, Payload.of(0, 0)).whenComplete((answer, failure) -> {
					if (failure instanceof UndeliveredException ex && ex.reason() == Reason.QUEUE_FULL) {
						rejected.incrementAndGet();
					}
					else if (failure != null) {
						unexpected.compareAndSet(null, failure);
					}
					open.countDown();
				});
				if (i % step == 0) {
					heap.add((Heap.used() - before) / 1024);
				}
			}
			open.await();
			int handled = count(pair) - first - 1;
			if (unexpected.get() != null || handled + rejected.get() != step * STEPS) {
				throw new IllegalStateException(
						"Of " + step * STEPS + " calls, " + handled + " ran and " + rejected + " found a full queue",
						unexpected.get());
			}
			return new Result("flood", MeasuredSystem.engine, handled, rejected.get(), heap);
		}
	}

	private static int count(Pair pair) {
		return Payload.count(pair.call(Payload.id(0), Payload.of(0, 0)).toCompletableFuture().join());
	}

	record Result(String measure, MeasuredSystem system, int answered, int rejected, List<Long> addedHeapKib) {
	}

}
