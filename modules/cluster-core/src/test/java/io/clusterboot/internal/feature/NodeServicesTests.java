package io.clusterboot.internal.feature;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import io.clusterboot.internal.health.Problem;
import io.clusterboot.internal.health.Watchdog;
import io.clusterboot.internal.health.WatchdogSettings;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for the timers of {@link NodeServices}. */
class NodeServicesTests {

	private final Watchdog watchdog = new Watchdog();

	private final NodeServices node = new NodeServices(this.watchdog);

	@Test
	void timersShareOneThreadButLeasesHaveTheirOwn() {
		try (Timer topics = this.node.newTimer();
				Timer jobs = this.node.newTimer();
				Timer leases = this.node.newTimerWithThread("leases")) {
			assertThat(threadOf(topics)).isSameAs(threadOf(jobs)).isNotSameAs(threadOf(leases));
		}
	}

	@Test
	void aClosedTimerDropsItsTasksAndLeavesThoseOfOthers() {
		List<String> ran = new CopyOnWriteArrayList<>();
		try (Timer open = this.node.newTimer()) {
			Timer closed = this.node.newTimer();
			open.execute(() -> {
				closed.execute(() -> ran.add("closed"));
				open.execute(() -> ran.add("open"));
				closed.close();
				closed.close();
			});
			threadOf(open);
			threadOf(open);
			assertThat(ran).containsExactly("open");
		}
	}

	@Test
	void theThreadEndsWithTheLastTimerAndBeginsAgainWithTheNext() throws InterruptedException {
		Timer last = this.node.newTimer();
		last.after(Duration.ofDays(1).toMillis(), last::close);
		Thread thread = threadOf(last);
		last.close();
		thread.join(Patience.LIMIT.toMillis());
		assertThat(thread.isAlive()).isFalse();
		try (Timer next = this.node.newTimer()) {
			assertThat(threadOf(next).getName()).isEqualTo("cluster-timer");
		}
	}

	@Test
	void aTaskThatThrowsFailsTheLivenessAndStopsNoOtherFeature() {
		CompletableFuture<Problem> found = new CompletableFuture<>();
		this.watchdog.configure(WatchdogSettings.DEFAULT, (problems) -> problems.forEach(found::complete));
		this.watchdog.start();
		try (Timer failing = this.node.newTimer(); Timer other = this.node.newTimer()) {
			failing.execute(() -> {
				throw new IllegalStateException("lost step");
			});
			assertThat(found.thenApply(Problem::type)).succeedsWithin(Patience.LIMIT)
				.isEqualTo(Problem.Type.DEAD_THREAD);
			assertThat(threadOf(other).isAlive()).isTrue();
		}
		finally {
			this.watchdog.close();
		}
	}

	@Test
	void anAlarmRingsAtTheEarliestOfItsTimes() {
		CompletableFuture<Void> rung = new CompletableFuture<>();
		try (Timer timer = this.node.newTimer()) {
			Alarm alarm = new Alarm(timer, () -> rung.complete(null));
			alarm.setFor(Timer.now() + Duration.ofDays(1).toMillis());
			alarm.setFor(Timer.now() + 20);
			alarm.setFor(Timer.now() + Duration.ofDays(2).toMillis());
			assertThat(rung).succeedsWithin(Patience.LIMIT);
		}
	}

	private static Thread threadOf(Timer timer) {
		return CompletableFuture.supplyAsync(Thread::currentThread, timer)
			.orTimeout(Patience.SECONDS, TimeUnit.SECONDS)
			.join();
	}

}
