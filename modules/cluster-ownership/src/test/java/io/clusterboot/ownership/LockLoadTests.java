package io.clusterboot.ownership;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

import io.clusterboot.ownership.LockNotAcquiredException.Reason;
import io.clusterboot.standalone.ClusterNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests the locks of real nodes with many claims and many threads. */
@Tag("slow")
class LockLoadTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final int LIMIT = 25_000;

	private final TestNodes nodes = new TestNodes();

	private final ClusterNode leader = this.nodes.start(Duration.ofSeconds(1));

	private final ClusterNode member = this.nodes.start(Duration.ofSeconds(1));

	@AfterEach
	void stop() {
		this.nodes.close();
	}

	@Test
	void aBurstUpToTheLimitIsHeldAcrossAChangeOfTheLeaderAndTheNextLockIsRefused() throws Exception {
		ClusterNode third = this.nodes.start(Duration.ofSeconds(1));
		String prefix = "x".repeat(244);
		List<AsyncClusterLock> locks = IntStream.range(0, LIMIT)
			.mapToObj((i) -> third.locks().acquireAsync(prefix + i, TIMEOUT))
			.toList()
			.stream()
			.map(CompletableFuture::join)
			.toList();
		assertThatExceptionOfType(LockNotAcquiredException.class)
			.isThrownBy(() -> third.locks().acquire("one more", TIMEOUT))
			.withMessageContaining("25000")
			.satisfies((ex) -> assertThat(ex.reason()).isEqualTo(Reason.TOO_MANY));
		this.leader.close();
		this.member.locks().acquire("under the next leader", TIMEOUT).close();
		assertThat(this.member.locks().tryAcquire(prefix + (LIMIT - 1), Duration.ZERO)).isNull();
		assertThat(owners(third)).hasSize(LIMIT);
		TestNodes.await("all are held", () -> locks.stream().allMatch(AsyncClusterLock::isHeld));
		locks.forEach(AsyncClusterLock::close);
		third.locks().acquire(prefix + (LIMIT - 1), TIMEOUT).close();
		assertThat(owners(third)).hasSizeLessThanOrEqualTo(1);
	}

	/** The query is refused until the node has seen the present leader. */
	private static List<OwnedKey> owners(ClusterNode node) {
		AtomicReference<List<OwnedKey>> owners = new AtomicReference<>();
		TestNodes.await("the leader knows all owners",
				() -> node.ownership()
					.owners()
					.thenAccept(owners::set)
					.handle((done, failure) -> failure == null)
					.join());
		return owners.get();
	}

	@Test
	void threadsOfTwoMembersHoldEachLockInTurnWithRisingTokens() throws Exception {
		AtomicLongArray tokens = new AtomicLongArray(4);
		Set<Integer> held = ConcurrentHashMap.newKeySet();
		List<Callable<Integer>> threads = IntStream.range(0, 16).<Callable<Integer>>mapToObj((thread) -> () -> {
			ClusterLocks locks = ((thread % 2 == 0) ? this.leader : this.member).locks();
			Random random = new Random(thread);
			int acquired = 0;
			for (int i = 0; i < 500; i++) {
				int key = random.nextInt(tokens.length());
				try (ClusterLock lock = locks.tryAcquire("key-" + key, (i % 5 == 0) ? Duration.ZERO : TIMEOUT)) {
					if (lock != null) {
						assertThat(held.add(key)).as("the only holder").isTrue();
						assertThat(tokens.getAndSet(key, lock.token())).isLessThan(lock.token());
						held.remove(key);
						acquired++;
					}
				}
			}
			return acquired;
		}).toList();
		ExecutorService executor = Executors.newFixedThreadPool(threads.size());
		try {
			for (Future<Integer> acquired : executor.invokeAll(threads)) {
				assertThat(acquired.get()).isGreaterThanOrEqualTo(400);
			}
		}
		finally {
			executor.shutdownNow();
		}
		TestNodes.await("no lock remains", () -> this.member.ownership().owners().join().isEmpty());
	}

}
