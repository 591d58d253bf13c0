package io.clusterboot.internal.stores.jdbc;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;

import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link KeptConnections}.
 */
class KeptConnectionsTests {

	private final AtomicLong nanoTime = new AtomicLong();

	private final List<String> discarded = new ArrayList<>();

	private final KeptConnections<String> kept = new KeptConnections<>(this.discarded::add, this.nanoTime::get);

	@Test
	void aCallWaitsForTheConnectionInUse() throws InterruptedException {
		assertThat(this.kept.begin(Duration.ofDays(1))).isNull();
		FutureTask<String> second = new FutureTask<>(() -> this.kept.begin(Duration.ofDays(1)));
		Thread thread = new Thread(second);
		thread.start();
		await().atMost(Patience.LIMIT).until(() -> thread.getState() == Thread.State.TIMED_WAITING);
		this.kept.end("first");
		assertThat(second).succeedsWithin(Patience.LIMIT).isEqualTo("first");
	}

	@Test
	void aSecondConnectionStaysWhileCallsOverlap() throws InterruptedException {
		openTwo();
		this.nanoTime.addAndGet(KeptConnections.SPARE_TIME.toNanos() - 1);
		assertThat(List.of(this.kept.begin(Duration.ZERO), this.kept.begin(Duration.ZERO))).containsExactly("b", "a");
		this.kept.end("a");
		this.kept.end("b");
		assertThat(this.discarded).isEmpty();
		this.nanoTime.addAndGet(KeptConnections.SPARE_TIME.toNanos());
		this.kept.end(this.kept.begin(Duration.ZERO));
		assertThat(this.discarded).containsExactly("a");
	}

	@Test
	void keepsNoneAfterItIsClosed() throws InterruptedException {
		openTwo();
		String inUse = this.kept.begin(Duration.ZERO);
		this.kept.close();
		this.kept.end(inUse);
		assertThat(this.discarded).containsExactly("a", "b");
	}

	private void openTwo() throws InterruptedException {
		assertThat(this.kept.begin(Duration.ZERO)).isNull();
		assertThat(this.kept.begin(Duration.ZERO)).isNull();
		this.kept.end("a");
		this.kept.end("b");
	}

}
