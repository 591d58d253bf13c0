package io.clusterboot.spring.autoconfigure.guest;

import java.lang.ref.WeakReference;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.ClusterWide;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.cache.ClusterCacheAutoConfiguration;
import io.clusterboot.spring.autoconfigure.entities.ClusterEntitiesAutoConfiguration;
import io.clusterboot.spring.autoconfigure.events.ClusterEventsAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterLocksAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import io.clusterboot.spring.autoconfigure.topics.ClusterTopicsAutoConfiguration;
import reactor.core.publisher.Mono;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.module.SimpleModule;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.reactive.AbstractReactiveTransactionManager;
import org.springframework.transaction.reactive.GenericReactiveTransaction;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;

import static io.clusterboot.spring.autoconfigure.guest.RandomProgram.cache;

/** An ordinary application with caches, transactions, events, locks and entities. */
@EnableCaching
@EnableTransactionManagement
@Import({ Market.RunningAuction.class, Customers.class })
@ImportAutoConfiguration({ SslAutoConfiguration.class, JacksonAutoConfiguration.class, ClusterAutoConfiguration.class,
		ClusterMessagingAutoConfiguration.class, ClusterTopicsAutoConfiguration.class,
		ClusterCacheAutoConfiguration.class, ClusterEventsAutoConfiguration.class,
		ClusterOwnershipAutoConfiguration.class, ClusterLocksAutoConfiguration.class,
		ClusterEntitiesAutoConfiguration.class })
class Market {

	final List<Sold> sales = new CopyOnWriteArrayList<>();

	private final List<Revised> revisions = new CopyOnWriteArrayList<>();

	int revisionsOf(String catalog) {
		return Collections.frequency(this.revisions, new Revised(catalog));
	}

	@EventListener
	void on(Revised event) {
		this.revisions.add(event);
	}

	@EventListener
	void on(Sold event) {
		this.sales.add(event);
	}

	@Bean
	CacheManager cacheManager(World world) {
		CaffeineCacheManager manager = new CaffeineCacheManager();
		manager.registerCustomCache("quotes", world.quotes.getNativeCache());
		manager.registerCustomCache("images", Caffeine.newBuilder().maximumSize(10).executor(Runnable::run).build());
		return manager;
	}

	@Bean
	@Primary
	PlatformTransactionManager transactionManager(World world) {
		return new DataSourceTransactionManager(world.jdbc.getDataSource());
	}

	@Bean
	ReactiveTransactionManager reactiveTransactionManager() {
		return new ReactiveTransactions();
	}

	@Bean
	Prices prices(World world) {
		return new Prices(world);
	}

	/** It is meant for the web. */
	@Bean
	JacksonModule amounts() {
		return new SimpleModule("amounts").addSerializer(BigDecimal.class, new ValueSerializer<BigDecimal>() {
			@Override
			public void serialize(BigDecimal amount, JsonGenerator json, SerializationContext context) {
				json.writeNumber(amount.setScale(2, RoundingMode.HALF_UP));
			}
		});
	}

	/** What the replicas share, and what they count. */
	static final class World {

		final JdbcTemplate jdbc = new JdbcTemplate(
				new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1"));

		final Map<String, AtomicInteger> loads = new ConcurrentHashMap<>();

		final List<WeakReference<Object>> images = new CopyOnWriteArrayList<>();

		final Map<String, Instant> ends = new ConcurrentHashMap<>();

		final Set<String> closed = ConcurrentHashMap.newKeySet();

		final Map<String, List<String>> baskets = new ConcurrentHashMap<>();

		final Map<String, Integer> discounts = new ConcurrentHashMap<>();

		/** Stands for a cache on a server. */
		final CaffeineCache quotes = new CaffeineCache("quotes", Caffeine.newBuilder().build());

		World(int items) {
			this.jdbc.execute("create table wallet (id varchar primary key, cents int)");
			this.jdbc
				.execute("create table price as select x as item, 100 as cents from system_range(0, " + items + ")");
		}

		AtomicInteger loadsOf(String cache) {
			return this.loads.computeIfAbsent(cache, (absent) -> new AtomicInteger());
		}

		int balanceOf(String customer) {
			return this.jdbc.queryForObject("select coalesce(max(cents), 0) from wallet where id = ?", Integer.class,
					customer);
		}

		String quote(String customer, int article) {
			return (100 + article - this.discounts.getOrDefault(customer, 0)) + " cents for " + customer;
		}

		int select(int item) {
			loadsOf("prices").incrementAndGet();
			return this.jdbc.queryForObject("select cents from price where item = ?", Integer.class, item);
		}

		int update(int item, int cents) {
			this.jdbc.update("update price set cents = ? where item = ?", cents, item);
			return cents;
		}

	}

	static class Prices {

		private final World world;

		Prices(World world) {
			this.world = world;
		}

		@Cacheable("prices")
		int get(int item) {
			return this.world.select(item);
		}

		@Cacheable(cacheNames = "prices", sync = true)
		int getOnce(int item) {
			return this.world.select(item);
		}

		@CacheEvict(cacheNames = "prices", key = "#item")
		int evict(int item, int cents) {
			return this.world.update(item, cents);
		}

		@CachePut(cacheNames = "prices", key = "#item")
		int put(int item, int cents) {
			return this.world.update(item, cents);
		}

		@CacheEvict(cacheNames = "prices", allEntries = true)
		int clear(int item, int cents) {
			return this.world.update(item, cents);
		}

	}

	@ClusterWide
	record Sold(String customer, BigDecimal price, Map<String, Object> details) {
	}

	@ClusterWide
	record Revised(String catalog) {
	}

	/** Its transactions have no resource. */
	@SuppressWarnings("serial")
	static class ReactiveTransactions extends AbstractReactiveTransactionManager {

		@Override
		protected Object doGetTransaction(TransactionSynchronizationManager manager) {
			return new Object();
		}

		@Override
		protected Mono<Void> doBegin(TransactionSynchronizationManager manager, Object transaction,
				TransactionDefinition definition) {
			return Mono.empty();
		}

		@Override
		protected Mono<Void> doCommit(TransactionSynchronizationManager manager, GenericReactiveTransaction status) {
			return Mono.empty();
		}

		@Override
		protected Mono<Void> doRollback(TransactionSynchronizationManager manager, GenericReactiveTransaction status) {
			return Mono.empty();
		}

	}

	/** A key as Lombok or Kotlin write it. */
	static final class Sku {

		private final int item;

		Sku(int item) {
			this.item = item;
		}

		@Override
		public boolean equals(Object other) {
			return other instanceof Sku sku && sku.item == this.item;
		}

		@Override
		public int hashCode() {
			return this.item;
		}

	}

	interface Auction {

		int bid(int cents) throws IllegalArgumentException;

	}

	/** It closes soon after its last bid. */
	@ClusterEntity(Auction.class)
	static class RunningAuction implements Auction, EntityLifecycle {

		private final World world;

		private EntityContext context;

		RunningAuction(World world) {
			this.world = world;
		}

		@Override
		public void activate(EntityContext context) {
			this.context = context;
			setTimer();
		}

		private void setTimer() {
			Instant end = this.world.ends.get(this.context.id());
			if (end != null) {
				this.context.schedule(Duration.between(Instant.now(), end),
						() -> this.world.closed.add(this.context.id()));
			}
		}

		@Override
		@Transactional
		public int bid(int cents) {
			if (cents < 100) {
				throw new IllegalArgumentException("too low");
			}
			this.world.ends.put(this.context.id(), Instant.now().plusMillis(500));
			setTimer();
			return cents;
		}

	}

}
