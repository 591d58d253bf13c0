package io.clusterboot.internal.spring.bucket4j;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import io.clusterboot.internal.bucket4j.Buckets;
import io.clusterboot.internal.bucket4j.protocol.BucketProtocol.Served;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.health.Watchdog;
import io.clusterboot.testsupport.Patience;
import io.github.bucket4j.Bucket;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.TokensInheritanceStrategy;
import io.github.bucket4j.distributed.proxy.RecoveryStrategy;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

class ChangedLimitsTests {

	@AutoClose
	private final Buckets buckets = new Buckets("shop", 1 << 20, new Bucket4jRules(() -> 0),
			new NodeServices(new Watchdog()), Runnable::run);

	private final BucketProxies old = new BucketProxies(this.buckets, Runnable::run);

	private final BucketProxies updated = new BucketProxies(this.buckets, Runnable::run);

	@Test
	void warnsOfAChangedLimitAndKeepsTheOldOne() {
		joinAndUse("ann", 100);
		assertThat(this.updated.getProxy("ann", () -> limit(5)).tryConsume(10)).isTrue();
		assertThat(warnings()).isEqualTo(1);
	}

	@Test
	@Tag("slow")
	void warnsLaterIfTheFirstKeyIsNew() {
		joinAndUse("ann", 100);
		Supplier<BucketConfiguration> lowered = () -> limit(5);
		this.updated.getProxy("new", lowered);
		assertThat(warnings()).isZero();
		await().atMost(Patience.LIMIT).until(() -> this.updated.getProxy("ann", lowered) != null && warnings() == 1);
	}

	@Test
	void callsASupplierOnlyOnTheThreadOfItsCaller() {
		joinAndUse("ann", 100);
		List<Thread> threads = new CopyOnWriteArrayList<>();
		new BucketProxies(this.buckets, (task) -> new Thread(task).start()).getProxy("ann", () -> {
			threads.add(Thread.currentThread());
			return limit(5);
		});
		await().atMost(Patience.LIMIT).until(() -> warnings() == 1);
		assertThat(threads).containsExactly(Thread.currentThread());
	}

	@Test
	void noComparisonWaitsForAJoinWithoutACluster() {
		this.buckets.awaitAdmission();
		this.updated.getProxy("ann", () -> limit(5));
		assertThat(this.buckets.admission().getNumberOfDependents()).isZero();
	}

	@Test
	void warnsWithEachWayToBuildABucket() {
		joinAndUse("user:ann", 100);
		this.updated.builder().withRecoveryStrategy(RecoveryStrategy.RECONSTRUCT).build("user:ann", () -> limit(5));
		this.updated.<String>withMapper((user) -> "user:" + user).getProxy("ann", () -> limit(500));
		this.updated.asAsync().getProxy("user:ann", () -> CompletableFuture.completedFuture(limit(5)));
		assertThat(warnings()).isEqualTo(3);
	}

	@Test
	void comparesABucketOfAConstructorAfterTheJoin() {
		this.updated.getProxy("ann", () -> limit(5));
		this.old.builder()
			.withImplicitConfigurationReplacement(1, TokensInheritanceStrategy.AS_IS)
			.build("ann", () -> limit(100))
			.tryConsume(1);
		assertThat(warnings()).isZero();
		this.buckets.admission().complete(null);
		assertThat(warnings()).isEqualTo(1);
	}

	@Test
	void aVersionChangesTheLimitWithoutAWarning() {
		joinAndUse("ann", 100);
		Bucket bucket = this.updated.builder()
			.withImplicitConfigurationReplacement(1, TokensInheritanceStrategy.AS_IS)
			.build("ann", () -> limit(5));
		assertThat(bucket.tryConsumeAsMuchAsPossible()).isEqualTo(5);
		assertThat(warnings()).isZero();
	}

	@Test
	void aSupplierThatLoadsThePlanOfEachUserLoadsOnceMore() {
		joinAndUse("1", 1);
		joinAndUse("2", 2);
		AtomicInteger loads = new AtomicInteger();
		for (int request = 0; request < 100; request++) {
			int user = 1 + request % 2;
			this.updated.getProxy(String.valueOf(user), () -> {
				loads.incrementAndGet();
				return limit(user);
			}).tryConsume(1);
		}
		assertThat(loads).hasValue(1);
		assertThat(warnings()).isZero();
	}

	@Test
	void aSupplierMayFailIfItsBucketExists() {
		joinAndUse("ann", 100);
		Supplier<BucketConfiguration> none = () -> {
			throw new IllegalStateException("The bucket must exist");
		};
		assertThat(this.updated.getProxy("ann", none).getAvailableTokens()).isEqualTo(99);
	}

	@Test
	void looksUpOneOfManyNewKeys() {
		this.buckets.admission().complete(null);
		for (int key = 0; key < 1000; key++) {
			this.updated.getProxy("key" + key, () -> limit(5));
		}
		assertThat(this.buckets.commands(Served.LOCAL)).isEqualTo(1);
	}

	private void joinAndUse(String key, int capacity) {
		this.buckets.admission().complete(null);
		assertThat(this.old.getProxy(key, () -> limit(capacity)).tryConsume(1)).isTrue();
	}

	private long warnings() {
		return this.buckets.notices().count("messaging.rate-limit-differs");
	}

	private static BucketConfiguration limit(int capacity) {
		return BucketConfiguration.builder()
			.addLimit((limit) -> limit.capacity(capacity).refillGreedy(capacity, Duration.ofHours(1)))
			.build();
	}

}
