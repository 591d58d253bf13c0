package io.clusterboot.benchmarks.entities;

import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

import io.clusterboot.benchmarks.local.BenchmarkCommand;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Samples the heap under loads that would fill it if a host had no limits. */
@Command(name = "entity-heap", description = "Measures the memory of entities.", mixinStandardHelpOptions = true,
		showDefaultValues = true)
public final class EntityHeapCommand extends BenchmarkCommand {

	private static final int STEPS = 10;

	private static final int IDLE_ENTITIES = 100_000;

	/** These entities claim the shards, and create the threads and buffers of a pair. */
	private static final int WARMUP_ENTITIES = 10_000;

	@Option(names = "--part", split = ",", defaultValue = "idle,ids,flood", description = "The measurements.")
	private Set<Part> parts = new LinkedHashSet<>();

	@Option(names = "--calls", description = "The number of calls in the parts ids and flood.")
	private int calls = 1_000_000;

	EntityHeapCommand() {
	}

	@Override
	public Integer call() throws InterruptedException {
		require(this.calls >= STEPS, "--calls must be at least " + STEPS);
		for (Part part : this.parts) {
			try (SpringPair.Entities pair = new SpringPair.Entities()) {
				printJson(switch (part) {
					case idle -> idle(pair);
					case ids -> distinctIds(pair, this.calls / STEPS);
					case flood -> flood(pair, this.calls / STEPS);
				});
			}
		}
		return 0;
	}

	private static Idle idle(Pair pair) throws InterruptedException {
		long beanBytes = Heap.sizeOf(Counter::new);
		Caller caller = new Caller(pair::call, IDLE_ENTITIES, Caller.IN_FLIGHT);
		caller.call(IntStream.range(0, WARMUP_ENTITIES));
		long before = Heap.used();
		caller.call(IntStream.range(WARMUP_ENTITIES, IDLE_ENTITIES));
		long bytes = (Heap.used() - before) / (IDLE_ENTITIES - WARMUP_ENTITIES);
		// the counts in these answers prove that all entities were in the heap
		caller.call(IntStream.range(0, IDLE_ENTITIES));
		return new Idle(bytes - beanBytes);
	}

	/** Calls each id once. */
	private static Growth distinctIds(Pair pair, int step) throws InterruptedException {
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
		return new Growth(Part.ids, step * STEPS, 0, heap);
	}

	/** Calls one slow entity without waiting for answers. */
	private static Growth flood(SpringPair.Entities pair, int step) throws InterruptedException {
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
		if (unexpected.get() != null || handled + rejected.get() != step * STEPS) {
			throw new IllegalStateException(
					"Of " + step * STEPS + " calls, " + handled + " ran and " + rejected + " found a full queue",
					unexpected.get());
		}
		return new Growth(Part.flood, handled, rejected.get(), heap);
	}

	private static int count(Pair pair) {
		return Payload.count(pair.call(Payload.id(0), Payload.of(0, 0)).toCompletableFuture().join());
	}

	/** What can be measured. */
	enum Part {

		idle, ids, flood

	}

	record Idle(long idleBytesBeyondBean) {
	}

	record Growth(Part part, int answered, int rejected, List<Long> addedHeapKib) {
	}

}
