package io.clusterboot.benchmarks.entities;

import java.util.PrimitiveIterator;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiFunction;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

/** Calls entities from one thread, and checks their answers. */
final class Caller {

	/** The number of calls that wait for an answer. */
	static final int IN_FLIGHT = 64;

	private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

	/** Counts are compared as a sum, because overlapping calls may change places. */
	private final LongAdder countError = new LongAdder();

	private final BiFunction<String, byte[], CompletionStage<byte[]>> target;

	private final int[] counts;

	private final int inFlight;

	private final Semaphore permits;

	Caller(BiFunction<String, byte[], CompletionStage<byte[]>> target, int entities, int inFlight) {
		this.target = target;
		this.counts = new int[entities];
		this.inFlight = inFlight;
		this.permits = new Semaphore(inFlight);
	}

	/** Calls the given entities, and waits for their answers. */
	void call(IntStream entities) throws InterruptedException {
		PrimitiveIterator.OfInt numbers = entities.iterator();
		while (numbers.hasNext()) {
			send(numbers.nextInt());
		}
		awaitAnswers();
	}

	private void send(int entity) throws InterruptedException {
		acquire(1);
		int count = ++this.counts[entity];
		this.target.apply(Payload.id(entity), Payload.of(entity, count)).whenComplete((answer, failure) -> {
			if (answer != null && answer.length == Payload.BYTES && Payload.entity(answer) == entity) {
				this.countError.add((long) Payload.count(answer) - count);
			}
			else {
				this.failure.compareAndSet(null, (failure != null) ? failure
						: new IllegalStateException("Wrong answer from " + Payload.id(entity)));
			}
			this.permits.release();
		});
	}

	private void awaitAnswers() throws InterruptedException {
		acquire(this.inFlight);
		this.permits.release(this.inFlight);
		if (this.countError.sum() != 0) {
			throw new IllegalStateException("An entity has lost its state or repeated a call");
		}
	}

	private void acquire(int calls) throws InterruptedException {
		this.permits.acquire(calls);
		Throwable failure = this.failure.get();
		if (failure != null) {
			throw new IllegalStateException("A call failed, so the measurement is invalid", failure);
		}
	}

}
