package io.clusterboot.benchmarks.replicas;

import java.util.concurrent.CompletableFuture;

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
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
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
		loads.addEvents(events::publishEvent, (batch) -> batch.forEach(events::publishEvent));
		loads.addMessages((message) -> template.anyMember(ROLE).send("items", message));
		return (arguments) -> Members.awaitFormation(cluster, 3);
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

	}

	record CatalogService(Replica replica) implements Catalog {

		@Override
		public Item find(int key) {
			return new Item(key, 0, this.replica.number());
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
