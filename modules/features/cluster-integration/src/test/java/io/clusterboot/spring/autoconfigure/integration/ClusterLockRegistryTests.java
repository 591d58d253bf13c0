package io.clusterboot.spring.autoconfigure.integration;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.ownership.DefaultClusterLocks;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.spring.integration.ClusterLockRegistry;
import io.clusterboot.ownership.OwnedKey;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.standalone.ClusterNode;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * Tests that {@link ClusterLockRegistry} behaves like the registries of Spring
 * Integration.
 */
@Timeout(2 * Patience.SECONDS)
@SuppressWarnings("LockNotBeforeTry") // the locks end with the node of each test
class ClusterLockRegistryTests {

	private final ClusterNode node = ClusterNode.start(ClusterSettings.builder()
		.name("registry")
		.address(new NodeAddress("127.0.0.1", 0))
		.shutdownTimeout(Duration.ZERO)
		.build());

	private final ClusterLockRegistry registry = new ClusterLockRegistry((DefaultClusterLocks) this.node.locks());

	private final Lock lock = this.registry.obtain("order");

	@BeforeEach
	void awaitLeader() {
		this.lock.lock();
		this.lock.unlock();
	}

	@AfterEach
	void stop() {
		this.node.close();
	}

	@Test
	void acceptsAnyKeyAndKeepsKeysApart() {
		String path = "folder/".repeat(10_000);
		List<Object> keys = List.of("", " ", "\n", path + "a", path + "b", 42, UUID.randomUUID());
		assertThat(keys).allMatch((key) -> this.registry.obtain(key).tryLock());
		assertThat(this.node.ownership().owners().join()).extracting(OwnedKey::key).hasSameSizeAs(keys);
		assertThat(keys).noneMatch(this::isFree);
		keys.forEach((key) -> this.registry.obtain(key).unlock());
		assertThat(keys).allMatch(this::isFree);
	}

	@Test
	void acceptsAnyTime() throws InterruptedException {
		for (TimeUnit unit : TimeUnit.values()) {
			for (long time : new long[] { Long.MIN_VALUE, -1, 0, 1, Long.MAX_VALUE }) {
				assertThat(this.lock.tryLock(time, unit)).as("%d %s", time, unit).isTrue();
				this.lock.unlock();
			}
		}
	}

	@Test
	void anyThreadUnlocksAfterTheHolderHasEnded() throws InterruptedException {
		Thread holder = new Thread(this.lock::lock);
		holder.start();
		holder.join();
		assertThat(this.lock.tryLock()).isFalse();
		this.lock.unlock();
		assertThat(isFree("order")).isTrue();
	}

	@Test
	void anInterruptionStopsNeitherLockNorUnlock() throws Exception {
		this.lock.lock();
		FutureTask<Boolean> interrupted = new FutureTask<>(() -> {
			this.lock.lock();
			this.lock.unlock();
			return Thread.interrupted();
		});
		Thread waiting = new Thread(interrupted);
		waiting.start();
		await().until(() -> waiting.getState() == Thread.State.TIMED_WAITING);
		waiting.interrupt();
		await().until(() -> !waiting.isInterrupted() && waiting.getState() == Thread.State.TIMED_WAITING);
		this.lock.unlock();
		assertThat(interrupted.get()).isTrue();
		assertThat(isFree("order")).isTrue();
	}

	@Test
	@Tag("slow")
	void unlockReportsALossAlthoughTheLockWasAcquiredAgain() throws Exception {
		List<NodeAddress> seeds = List.of(freeAddress(), freeAddress());
		try (ClusterNode first = startSeed(seeds, 0); ClusterNode second = startSeed(seeds, 1)) {
			await().atMost(Duration.ofSeconds(30))
				.until(() -> first.cluster().isLeader() || second.cluster().isLeader());
			boolean firstLeads = first.cluster().isLeader();
			ClusterRuntime leader = (ClusterRuntime) (firstLeads ? first : second).cluster();
			Lock lost = new ClusterLockRegistry((DefaultClusterLocks) (firstLeads ? second : first).locks())
				.obtain("order");
			lost.lock();
			leader.suspend();
			try {
				assertThatExceptionOfType(InterruptedException.class).isThrownBy(new CompletableFuture<>()::get);
			}
			finally {
				leader.resume();
			}
			assertThat(lost.tryLock(20, TimeUnit.SECONDS)).isTrue();
			lost.unlock();
			CompletableFuture.runAsync(() -> {
				lost.lock();
				lost.unlock();
			}).get();
			assertThatExceptionOfType(ConcurrentModificationException.class).isThrownBy(lost::unlock);
			assertThatExceptionOfType(IllegalMonitorStateException.class).isThrownBy(lost::unlock);
		}
	}

	private static ClusterNode startSeed(List<NodeAddress> seeds, int index) {
		return ClusterNode.start(ClusterSettings.builder()
			.name("voters")
			.address(seeds.get(index))
			.seedNodes(seeds)
			.shutdownTimeout(Duration.ZERO)
			.build());
	}

	private static NodeAddress freeAddress() throws IOException {
		try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			return new NodeAddress("127.0.0.1", socket.getLocalPort());
		}
	}

	private boolean isFree(Object key) {
		return CompletableFuture.supplyAsync(() -> {
			Lock other = this.registry.obtain(key);
			boolean free = other.tryLock();
			if (free) {
				other.unlock();
			}
			return free;
		}).join();
	}

}
