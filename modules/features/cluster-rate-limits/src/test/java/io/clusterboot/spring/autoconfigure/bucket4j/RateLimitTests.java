package io.clusterboot.spring.autoconfigure.bucket4j;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import io.clusterboot.internal.bucket4j.Buckets;
import io.clusterboot.internal.bucket4j.protocol.BucketProtocol.Served;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.context.ApplicationContext;

import static io.clusterboot.spring.autoconfigure.bucket4j.LimitedMembers.bucket;
import static io.clusterboot.spring.autoconfigure.bucket4j.LimitedMembers.limit;
import static io.clusterboot.spring.autoconfigure.bucket4j.LimitedMembers.limits;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Rate limits on real members. The simulator and the history check add the faults.
 */
class RateLimitTests {

	private static final List<String> KEYS = IntStream.range(0, 40).mapToObj((i) -> "käufer \ud800" + i).toList();

	@AutoClose
	private final LimitedMembers members = new LimitedMembers();

	@Test
	void membersOfOneApplicationShareTheirBuckets() {
		ApplicationContext one = this.members.start();
		ApplicationContext two = this.members.start();
		ApplicationContext other = this.members.start("spring.application.name=other");
		assertThat(KEYS).allMatch((key) -> bucket(one, key, 5).tryConsume(3));
		assertThat(KEYS).allMatch((key) -> bucket(two, key, 5).tryConsumeAsMuchAsPossible() == 2);
		assertThat(KEYS).allMatch((key) -> bucket(other, key, 5).tryConsume(5));
		assertThat(two.getBean(Buckets.class).commands(Served.REMOTE)).isPositive();

		KEYS.forEach(limits(one)::removeProxy);
		List<String> threads = KEYS.stream()
			.map((key) -> limits(two).asAsync()
				.getProxy(key, () -> CompletableFuture.completedFuture(limit(5)))
				.tryConsume(5)
				.thenApply((admitted) -> admitted ? Thread.currentThread().getName() : "refused")
				.join())
			.toList();
		assertThat(threads).doesNotContain("refused")
			.noneMatch((name) -> name.startsWith("cluster-net") || name.equals("cluster-timer"));
	}

	@Test
	@Tag("slow")
	void manyEmptyBucketsStayEmptyThroughARollingUpdate() {
		ApplicationContext first = this.members.start();
		int keys = Integer.getInteger("buckets.keys", 10_000);
		assertThat(keys).as("buckets.keys").isPositive();
		assertThat(IntStream.range(0, keys)).allMatch((key) -> bucket(first, "key" + key, 5).tryConsume(5));
		this.members.start();
		for (int replaced = 0; replaced < 2; replaced++) {
			this.members.start();
			this.members.stopOldest();
		}
		assertThat(
				IntStream.range(0, keys).filter((key) -> bucket(this.members.get(key), "key" + key, 5).tryConsume(1)))
			.as("buckets that were full again")
			.isEmpty();
	}

}
