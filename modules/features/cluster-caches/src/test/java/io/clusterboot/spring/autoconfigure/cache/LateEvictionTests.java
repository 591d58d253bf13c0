package io.clusterboot.spring.autoconfigure.cache;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

import io.clusterboot.Cluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests the evictions of a node that has left.
 */
@Tag("slow")
class LateEvictionTests {

	/** Ends before the time of a notice does. */
	private static final Duration LIMIT = Duration.ofSeconds(25);

	private final AtomicInteger price = new AtomicInteger();

	private final CacheMembers members = new CacheMembers();

	@AfterEach
	void stop() {
		this.members.close();
	}

	@Test
	void ordinaryStopClearsNothingAndAnEvictionOfABeanThatIsDestroyedDoes() {
		CacheManager reader = start("1h").getBean(CacheManager.class);
		AnnotationConfigApplicationContext idle = start("1h");
		AnnotationConfigApplicationContext writing = start("1h");
		CacheManager writer = writing.getBean(CacheManager.class);
		DisposableBean lastWrite = () -> change(writer);
		writing.getDefaultListableBeanFactory().registerDisposableBean("lastWrite", lastWrite);
		assertThat(read(reader)).isZero();
		this.price.incrementAndGet();
		idle.close();
		assertThat(read(reader)).isZero();
		writing.close();
		await().atMost(LIMIT).until(() -> read(reader) == 2);
	}

	@Test
	void eachWriteOfANodeThatContinuesAfterItsLeaveReachesTheOthers() {
		CacheManager reader = start("2s").getBean(CacheManager.class);
		AnnotationConfigApplicationContext left = start("2s");
		CacheManager writer = left.getBean(CacheManager.class);
		Cluster cluster = left.getBean(Cluster.class);
		assertThat(cluster.leave()).succeedsWithin(LIMIT);
		await().atMost(LIMIT).until(() -> cluster.state().selfMember().isEmpty());
		for (int write = 0; write < 2; write++) {
			int old = read(reader);
			change(writer);
			await().atMost(LIMIT).until(() -> read(reader) > old);
		}
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void evictionOfANodeThatContinuesAfterItsRemovalReachesTheOthers(CapturedOutput output) {
		Cluster remaining = start("1h").getBean(Cluster.class);
		AnnotationConfigApplicationContext removed = this.members.start(
				(beans) -> beans.registerBean(ConcurrentMapCacheManager.class), "clusterboot.host=127.0.0.1",
				"clusterboot.on-removed=stop-cluster");
		Cluster cluster = removed.getBean(Cluster.class);
		await().atMost(LIMIT).until(() -> remaining.state().leader() != null);
		assertThat(remaining.down(cluster.self().address())).succeedsWithin(LIMIT);
		await().atMost(LIMIT).until(() -> cluster.state().selfMember().isEmpty());
		change(removed.getBean(CacheManager.class));
		await().atMost(LIMIT).untilAsserted(() -> assertThat(output).contains("A node may write after it has left"));
	}

	private AnnotationConfigApplicationContext start(String bound) {
		return this.members.start((beans) -> beans.registerBean(ConcurrentMapCacheManager.class),
				"clusterboot.host=127.0.0.1", "clusterboot.cache.max-staleness=" + bound);
	}

	private int read(CacheManager manager) {
		return manager.getCache("prices").get("a", this.price::get);
	}

	private void change(CacheManager manager) {
		this.price.incrementAndGet();
		manager.getCache("prices").evict("a");
	}

}
