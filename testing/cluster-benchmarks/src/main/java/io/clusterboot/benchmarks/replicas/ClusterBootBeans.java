package io.clusterboot.benchmarks.replicas;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

import io.clusterboot.Cluster;
import io.clusterboot.benchmarks.local.Members;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.ClusterExchange;
import io.clusterboot.spring.ClusterListener;
import io.clusterboot.spring.ClusterTemplate;
import io.clusterboot.spring.ImportClusterServices;
import io.github.bucket4j.distributed.proxy.ProxyManager;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import reactor.core.publisher.Flux;

import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.util.Assert;

/**
 * The beans of an application with Cluster Boot. All replicas have the same ones.
 */
@Configuration(proxyBeanMethods = false)
@Import({ ClusterBootBeans.CatalogService.class, ClusterBootBeans.CounterEntity.class, CacheBeans.class })
@ImportClusterServices(ClusterBootBeans.Catalog.class)
class ClusterBootBeans {

	/** The role of the replica {@link Replica#HOST}. */
	static final String ROLE = "host";

	private final Replica replica;

	ClusterBootBeans(Replica replica) {
		this.replica = replica;
	}

	@Bean
	@SuppressWarnings("FutureReturnValueIgnored") // the scoreboard notices a lost message
	ApplicationRunner operations(Loads loads, Cluster cluster, ClusterLocks locks, Catalog catalog,
			ClusterEntities entities, ApplicationEventPublisher events, ClusterTemplate template) {
		loads.addLocks((name) -> {
			Assert.state(!cluster.self().equals(cluster.state().leader()), "The caller leads, so it sends no message");
			locks.acquire(name, Members.TIMEOUT).close();
		});
		loads.addCalls(Measure.call, catalog::find);
		loads.addEntities((id) -> entities.get(Counter.class, "counter-" + id).count(id),
				(id) -> entities.get(Counter.class, "counter-" + id).countAsync(id));
		loads.addEvents(events::publishEvent, (batch) -> batch.forEach(events::publishEvent), events::publishEvent);
		loads.addUploads(catalog::upload);
		loads.addStreams((size, receiver) -> catalog.all(size).doOnNext(receiver).blockLast());
		loads.addMessages((message) -> template.anyMember(ROLE).send("items", message));
		return (arguments) -> Members.awaitFormation(cluster, 3);
	}

	/** A burst has arrived when the host has dropped a key that is evicted after it. */
	@Bean
	ApplicationRunner writes(Loads loads, CacheManager caches, Catalog catalog) {
		AtomicLong markers = new AtomicLong();
		return (arguments) -> loads.addWrites(CacheBeans.writtenIn(caches), (burst) -> {
			String marker = "marker-" + markers.incrementAndGet();
			catalog.loadIntoCache(marker);
			burst.run();
			CacheBeans.writtenIn(caches).evict(marker);
			while (catalog.hasInCache(marker)) {
				LockSupport.parkNanos(1_000_000);
			}
		});
	}

	@Bean
	@ConditionalOnBooleanProperty("clusterboot.bucket4j.enabled")
	ApplicationRunner limits(Loads loads, ProxyManager<String> buckets, MeterRegistry meters) {
		return (arguments) -> loads.addLimits(buckets, () -> remoteKey(buckets, meters));
	}

	@EventListener
	void onEvent(Item event) {
		this.replica.onEvent(event);
	}

	@EventListener
	void onOrder(Order event) {
		this.replica.onEvent(event.item());
	}

	@ClusterListener("items")
	void onMessage(Item message) {
		this.replica.scoreboard().onItem(Scoreboard.MESSAGES, message);
	}

	private static String remoteKey(ProxyManager<String> buckets, MeterRegistry meters) {
		FunctionCounter remote = meters.get("clusterboot.bucket4j.commands").tag("served", "remote").functionCounter();
		for (int key = 0; key < Loads.KEYS; key++) {
			double before = remote.count();
			buckets.getProxyConfiguration("busy-" + key);
			if (remote.count() > before) {
				return "busy-" + key;
			}
		}
		throw new IllegalStateException("No other member serves a bucket");
	}

	@ClusterExchange(role = ROLE)
	interface Catalog {

		Item find(int key);

		int upload(byte[] bytes);

		Flux<Item> all(int size);

		void loadIntoCache(String key);

		boolean hasInCache(String key);

	}

	record CatalogService(Replica replica, CacheManager caches) implements Catalog {

		@Override
		public Item find(int key) {
			return new Item(key, 0, this.replica.number());
		}

		@Override
		public int upload(byte[] bytes) {
			return bytes.length;
		}

		@Override
		public Flux<Item> all(int size) {
			return Flux.range(0, size).map(this::find);
		}

		@Override
		public void loadIntoCache(String key) {
			CacheBeans.writtenIn(this.caches).get(key, () -> key);
		}

		@Override
		public boolean hasInCache(String key) {
			return CacheBeans.writtenIn(this.caches).get(key) != null;
		}

	}

	interface Counter {

		Item count(int id);

		CompletableFuture<Item> countAsync(int id);

	}

	@ClusterEntity(value = Counter.class, role = ROLE, idleTimeout = "1h")
	static class CounterEntity implements Counter {

		private final Replica replica;

		private long calls;

		CounterEntity(Replica replica) {
			this.replica = replica;
		}

		@Override
		public Item count(int id) {
			return new Item(id, ++this.calls, this.replica.number());
		}

		@Override
		public CompletableFuture<Item> countAsync(int id) {
			return CompletableFuture.completedFuture(count(id));
		}

	}

}
