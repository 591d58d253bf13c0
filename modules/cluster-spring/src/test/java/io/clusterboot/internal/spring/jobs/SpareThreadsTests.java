package io.clusterboot.internal.spring.jobs;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

import io.clusterboot.Cluster;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;

/** Tests for {@link SpareThreads}. */
class SpareThreadsTests {

	private final SpareThreads spare = new SpareThreads(NodeServices.of(mock(Cluster.class)));

	@AfterEach
	void close() {
		this.spare.close();
	}

	@Test
	void thousandsOfTriggersThatBlockShareAFewThreadsWhichThenEnd() {
		CompletableFuture<Void> database = new CompletableFuture<>();
		Set<Thread> threads = ConcurrentHashMap.newKeySet();
		AtomicInteger answers = new AtomicInteger();
		for (int i = 0; i < 5000; i++) {
			this.spare.backUp(() -> {
				threads.add(Thread.currentThread());
				database.join();
				answers.incrementAndGet();
			}, Duration.ZERO);
		}
		await().atMost(Patience.LIMIT).until(() -> threads.size() >= SpareThreads.MAX_THREADS);
		database.complete(null);
		await().atMost(Patience.LIMIT).until(() -> answers.get() == 5000);
		assertThat(threads).hasSize(SpareThreads.MAX_THREADS);
		await().atMost(Patience.LIMIT).until(() -> threads.stream().noneMatch(Thread::isAlive));
	}

	@Test
	void aTriggerSeesNoValueOfTheThreadThatHasPlannedIt() {
		ThreadLocal<String> tenant = new InheritableThreadLocal<>();
		CompletableFuture<String> seen = new CompletableFuture<>();
		tenant.set("ann");
		this.spare.backUp(() -> seen.complete(tenant.get()), Duration.ZERO);
		tenant.remove();
		assertThat(seen).succeedsWithin(Patience.LIMIT).isNull();
	}

}
