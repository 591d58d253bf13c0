package io.clusterboot.internal.messaging;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests how many threads the tasks get. The test itself plays each thread. */
class BoundedExecutorTests {

	private final Queue<Runnable> starting = new ArrayDeque<>();

	private final List<Integer> ran = new ArrayList<>();

	@Test
	void batchOfQuickTasksWakesOneThreadAndOneInReserve() {
		BoundedExecutor executor = new BoundedExecutor(this.starting::add, 100);
		List<Integer> numbers = List.of(1, 2, 3, 4, 5, 6);
		numbers.forEach((number) -> executor.execute(() -> this.ran.add(number)));
		assertThat(this.starting).hasSize(1);
		this.starting.remove().run();
		assertThat(this.ran).isEqualTo(numbers);
		assertThat(this.starting).hasSize(1);
	}

	@Test
	void tasksThatBlockGetThreadsUpToTheLimit() {
		BoundedExecutor executor = new BoundedExecutor(this.starting::add, 3);
		AtomicInteger blocked = new AtomicInteger();
		for (int i = 0; i < 5; i++) {
			executor.execute(() -> {
				this.ran.add(blocked.incrementAndGet());
				if (!this.starting.isEmpty()) {
					this.starting.remove().run();
				}
				blocked.decrementAndGet();
			});
		}
		this.starting.remove().run();
		assertThat(this.ran).containsExactly(1, 2, 3, 3, 3);
	}

	@Test
	void runningThreadContinuesIfNoFurtherOneCanBeCreated() {
		BoundedExecutor executor = new BoundedExecutor((thread) -> {
			if (!this.starting.isEmpty()) {
				throw new OutOfMemoryError("unable to create native thread");
			}
			this.starting.add(thread);
		}, 100);
		executor.execute(() -> this.ran.add(1));
		executor.execute(() -> this.ran.add(2));
		this.starting.element().run();
		assertThat(this.ran).containsExactly(1, 2);
	}

}
