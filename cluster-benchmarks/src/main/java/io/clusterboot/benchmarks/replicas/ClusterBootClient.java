package io.clusterboot.benchmarks.replicas;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.clusterboot.Cluster;
import io.clusterboot.benchmarks.local.Members;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.ClusterExchange;
import io.clusterboot.spring.ClusterListener;
import io.clusterboot.spring.ClusterTemplate;
import io.clusterboot.spring.ImportClusterServices;
import io.clusterboot.spring.MemberTarget;
import io.github.bucket4j.distributed.proxy.ProxyManager;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;

/**
 * The beans of an application with Cluster Boot. All replicas have the same ones.
 */
@Configuration(proxyBeanMethods = false)
@Import({ ClusterBootClient.CatalogService.class, ClusterBootClient.CounterEntity.class })
@ImportClusterServices(ClusterBootClient.Catalog.class)
class ClusterBootClient implements Client {

	/** The role of the replica {@link Replica#HOST}. */
	static final String ROLE = "host";

	private final Replica replica;

	private final ApplicationContext context;

	private final Cluster cluster;

	private final ClusterLocks locks;

	private final Catalog catalog;

	private final ClusterEntities entities;

	private final MemberTarget host;

	ClusterBootClient(Replica replica, ApplicationContext context, Cluster cluster, ClusterLocks locks, Catalog catalog,
			ClusterEntities entities, ClusterTemplate template) {
		this.replica = replica;
		this.context = context;
		this.cluster = cluster;
		this.locks = locks;
		this.catalog = catalog;
		this.entities = entities;
		this.host = template.anyMember(ROLE);
	}

	@Override
	public void awaitReplicas() throws InterruptedException {
		Members.awaitFormation(this.cluster, 3);
	}

	@Override
	public void lock(String name) throws InterruptedException {
		if (this.cluster.self().equals(this.cluster.state().leader())) {
			throw new IllegalStateException("The caller leads, so its locks need no message");
		}
		this.locks.acquire(name, Members.TIMEOUT).close();
	}

	@Override
	public Item find(int key) {
		return this.catalog.find(key);
	}

	@Override
	public Item count(int id) {
		return this.entities.get(Counter.class, "counter-" + id).count(id);
	}

	@Override
	public CompletionStage<Item> countAsync(int id) {
		return this.entities.get(Counter.class, "counter-" + id).countAsync(id);
	}

	@Override
	public void publish(Item event) {
		this.context.publishEvent(event);
	}

	@EventListener
	void onEvent(Item event) {
		this.replica.onEvent(event);
	}

	@Override
	@SuppressWarnings("FutureReturnValueIgnored") // the scoreboard notices a loss
	public void send(Item message) {
		this.host.send("items", message);
	}

	@ClusterListener("items")
	void onMessage(Item message) {
		this.replica.scoreboard().onItem(Scoreboard.MESSAGES, message);
	}

	@Override
	@SuppressWarnings("unchecked")
	public ProxyManager<String> buckets() {
		return this.context.getBean(ProxyManager.class);
	}

	@Override
	public String remoteBucket() {
		MeterRegistry meters = this.context.getBean(MeterRegistry.class);
		FunctionCounter remote = meters.get("clusterboot.bucket4j.commands").tag("served", "remote").functionCounter();
		for (int key = 0; key < Loads.KEYS; key++) {
			double before = remote.count();
			buckets().getProxyConfiguration("busy-" + key);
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
