package io.clusterboot.internal.health;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Watchdog}.
 */
class WatchdogTests {

	private final BlockingQueue<String> steps = new LinkedBlockingQueue<>();

	@Test
	@Tag("slow")
	@Tag("patient")
	void checksOnlyTheThreadsUntilAFeatureHasWork() throws InterruptedException {
		try (Watchdog watchdog = new Watchdog()) {
			watchdog.watchThread("timer", () -> !this.steps.add("thread"));
			watchdog.afterEachCheck(() -> this.steps.add("action"));
			watchdog.configure(WatchdogSettings.DEFAULT, (problems) -> this.steps.add("end"));
			watchdog.start();
			watchdog.onWork();
			assertThat(nextCheck()).containsExactly("thread");

			Supplier<Stream<? extends WatchedWork>> running = () -> {
				this.steps.add("work");
				return Stream.empty();
			};
			watchdog.watchWork(running);
			watchdog.watchWork(running);
			while (!nextCheck().contains("work")) {
				// a check may have begun before
			}
			watchdog.onWork();
			assertThat(nextCheck()).containsExactly("thread", "work", "action");
		}
	}

	@Test
	@Tag("slow")
	void restsWithoutWork() throws InterruptedException {
		try (Watchdog watchdog = new Watchdog()) {
			watchdog.configure(WatchdogSettings.DEFAULT, (problems) -> this.steps.add("end"));
			watchdog.watchWork(Stream::empty);
			long start = System.nanoTime();
			watchdog.start();
			nextCheck();
			String further = this.steps.poll(600, TimeUnit.MILLISECONDS);
			// a busy machine may have used up the rest
			assertThat(further == null || System.nanoTime() - start > TimeUnit.SECONDS.toNanos(5)).isTrue();
			watchdog.onWork();
			assertThat(nextCheck()).isEmpty();
		}
	}

	private List<String> nextCheck() throws InterruptedException {
		List<String> check = new ArrayList<>();
		for (String step = this.steps.take(); !step.equals("end"); step = this.steps.take()) {
			check.add(step);
		}
		return check;
	}

}
