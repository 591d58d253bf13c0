package io.clusterboot.benchmarks.entities;

import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Samples the heap under loads that would fill it if a host had no limits. */
@Tag("long")
class EntityHeapTests {

	private static final int STEPS = 10;

	private static final int IDLE_ENTITIES = 100_000;

	/** These entities claim the shards, and create the threads and buffers of a pair. */
	private static final int WARMUP_ENTITIES = 10_000;

	private static final int FLOOD_CALLS = 50_000;

	/**
	 * An unanswered call takes about 3 KiB, and a caller has up to 10,000. This is twice
	 * their size, and less than half of that of the whole flood.
	 */
	private static final long FLOOD_KIB = 60_000;

	@Test
	void idleEntityCostsUpTo500BytesBeyondItsBean() throws InterruptedException {
		try (Pair pair = new Pair()) {
			long bytes = idle(pair);
			System.out.println("measured: " + bytes + " bytes for an idle entity");
			assertThat(bytes).isBetween(50L, 500L);
		}
	}

	@Test
	void heapStopsGrowingAtTheLimitOfInstances() throws InterruptedException {
		try (Pair pair = new Pair()) {
			List<Long> heap = distinctIds(pair, 50_000);
			System.out.println("measured: " + heap + " KiB with a new id for each call");
			assertThat(heap.get(9) - heap.get(2)).isLessThan(5 * 1024);
		}
	}

	@Test
	void floodedEntityRejectsCalls() throws InterruptedException {
		try (Pair pair = new Pair()) {
			Flood flood = flood(pair, FLOOD_CALLS / STEPS);
			System.out.println("measured: " + flood.heap() + " KiB with a flooded entity");
			assertThat(flood.rejected()).isPositive().isEqualTo(FLOOD_CALLS - flood.handled());
			assertThat(flood.heap()).hasSize(STEPS).allSatisfy((used) -> assertThat(used).isLessThan(FLOOD_KIB));
		}
	}

	private static long idle(Pair pair) throws InterruptedException {
		long beanBytes = Heap.sizeOf(Counter::new);
		Caller caller = new Caller(pair::call, IDLE_ENTITIES, Caller.IN_FLIGHT);
		caller.call(IntStream.range(0, WARMUP_ENTITIES));
		long before = Heap.used();
		caller.call(IntStream.range(WARMUP_ENTITIES, IDLE_ENTITIES));
		long bytes = (Heap.used() - before) / (IDLE_ENTITIES - WARMUP_ENTITIES);
		// the counts in these answers prove that all entities were in the heap
		caller.call(IntStream.range(0, IDLE_ENTITIES));
		return bytes - beanBytes;
	}

	/** Calls each id once. */
	private static List<Long> distinctIds(Pair pair, int step) throws InterruptedException {
		Caller caller = new Caller(pair::call, step * STEPS, Caller.IN_FLIGHT);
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
		return heap;
	}

	/** Calls one slow entity without waiting for answers. */
	private static Flood flood(Pair pair, int step) throws InterruptedException {
		CountDownLatch open = new CountDownLatch(step * STEPS);
		AtomicInteger rejected = new AtomicInteger();
		AtomicReference<@Nullable Throwable> unexpected = new AtomicReference<>();
		int first = count(pair);
		List<Long> heap = new ArrayList<>();
		long before = Heap.used();
		for (int i = 1; i <= step * STEPS; i++) {
			pair.callSlowly(Payload.id(0), Payload.of(0, 0)).whenComplete((answer, failure) -> {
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
		assertThat(unexpected.get()).isNull();
		return new Flood(handled, rejected.get(), heap);
	}

	private static int count(Pair pair) {
		return Payload.count(pair.call(Payload.id(0), Payload.of(0, 0)).toCompletableFuture().join());
	}

	/** What has become of the calls of a flood, and the heap in KiB after each step. */
	private record Flood(int handled, int rejected, List<Long> heap) {
	}

}
