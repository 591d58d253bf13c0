package com.example.contract.deployment;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.example.contract.Members;
import io.clusterboot.Cluster;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.ClusterWide;
import io.clusterboot.spring.OnOneMember;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.util.TestSocketUtils;

import static org.assertj.core.api.Assertions.assertThat;

/** Seed nodes stop together, or begin to use features that the oldest one lacks. */
@Tag("slow")
class DeploymentContractTests {

	private static final Executor NEW_THREAD = (task) -> new Thread(task).start();

	@RegisterExtension
	final Members members = new Members();

	@ParameterizedTest
	@ValueSource(ints = { 2, 5 })
	void aLeaderThatStopsTogetherWithOthersWaitsForNoTimeout(int stopping) throws InterruptedException {
		List<ConfigurableApplicationContext> all = startSeedNodes(Collections.nCopies(5, Object.class));
		for (ApplicationContext member : all) {
			takeLock(member);
		}
		all.sort(Comparator.comparing((member) -> !member.getBean(Cluster.class).isLeader()));
		CompletableFuture<?>[] stops = all.stream()
			.limit(stopping)
			.map((member) -> CompletableFuture.runAsync(member::close, NEW_THREAD))
			.toArray(CompletableFuture[]::new);
		assertThat(CompletableFuture.allOf(stops)).succeedsWithin(Duration.ofSeconds(8));
		for (ApplicationContext member : all.subList(stopping, all.size())) {
			takeLock(member);
		}
	}

	@Test
	void featuresWorkWhileTheOldestMemberHasNoneAndAfterItHasLeft() {
		List<ConfigurableApplicationContext> all = startSeedNodes(List.of(Object.class, Updated.class, Updated.class));
		Updated one = all.get(1).getBean(Updated.class);
		Updated other = all.get(2).getBean(Updated.class);
		// No member joins after the last one
		Cache cache = all.get(2).getBean(CacheManager.class).getCache("prices");
		AtomicInteger loads = new AtomicInteger();
		// Twenty rounds last longer than a cache may go without news from a member
		for (int round = 1; round <= 25; round++) {
			if (round == 21) {
				all.get(0).close();
			}
			int runs = one.runs.get() + other.runs.get();
			Members.await(() -> one.runs.get() + other.runs.get() > runs);
			assertThat(cache.get("tea", loads::incrementAndGet)).as("loads in round %d", round).isOne();
			assertThat(all.get(1 + round % 2).getBean(ClusterEntities.class).get(Queueing.class, "desk").nextTicket())
				.isEqualTo(round);
			all.get(2).publishEvent(new Called(round));
		}
		Members.await(() -> one.tickets.contains(25));
		assertThat(one.tickets).isEqualTo(IntStream.rangeClosed(1, 25).boxed().toList());
		assertThat(List.of(one.runs.get(), other.runs.get())).as("runs on each member").containsOnlyOnce(0);
	}

	private List<ConfigurableApplicationContext> startSeedNodes(List<Class<?>> applications) {
		List<Integer> ports = Stream.generate(TestSocketUtils::findAvailableTcpPort)
			.distinct()
			.limit(applications.size())
			.sorted()
			.toList();
		String seedNodes = ports.stream().map((port) -> "127.0.0.1:" + port).collect(Collectors.joining(","));
		List<ConfigurableApplicationContext> all = new ArrayList<>();
		for (Class<?> application : applications) {
			List<String> properties = new ArrayList<>(
					List.of("clusterboot.seed-nodes=" + seedNodes, "clusterboot.port=" + ports.get(all.size())));
			if (application == Updated.class) {
				properties.addAll(List.of("clusterboot.cache.names=prices", "clusterboot.cache.max-staleness=3s"));
				// This start waits for the join, which clears the caches
				all.add(this.members.start(application, properties.toArray(String[]::new)));
			}
			else {
				all.add(this.members.startWithoutWaiting((context) -> context.register(application),
						properties.toArray(String[]::new)));
			}
		}
		all.forEach(Members::awaitUp);
		return all;
	}

	private static void takeLock(ApplicationContext member) throws InterruptedException {
		member.getBean(ClusterLocks.class).acquire("stock", Patience.LIMIT).close();
	}

	@ClusterWide
	record Called(int ticket) {
	}

	interface Queueing {

		int nextTicket();

	}

	@ClusterEntity(Queueing.class)
	static class Desk implements Queueing {

		private int ticket;

		@Override
		public int nextTicket() {
			return ++this.ticket;
		}

	}

	@EnableCaching
	@EnableScheduling
	@Import({ Desk.class, CaffeineCacheManager.class })
	static class Updated {

		final AtomicInteger runs = new AtomicInteger();

		final List<Integer> tickets = new CopyOnWriteArrayList<>();

		@OnOneMember("tidy")
		@Scheduled(fixedDelay = 200)
		void tidy() {
			this.runs.incrementAndGet();
		}

		@EventListener
		void on(Called event) {
			this.tickets.add(event.ticket());
		}

	}

}
