package io.clusterboot.spring.autoconfigure.cache;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import javax.cache.configuration.MutableConfiguration;
import javax.sql.DataSource;

import com.github.benmanes.caffeine.jcache.spi.CaffeineCachingProvider;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.FetchType;
import jakarta.persistence.Id;
import jakarta.persistence.MappedSuperclass;
import org.hibernate.annotations.Fetch;
import org.hibernate.annotations.FetchMode;
import org.hibernate.resource.jdbc.spi.StatementInspector;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheConfig;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.http.client.SimpleClientHttpRequestFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.support.OpenEntityManagerInViewInterceptor;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * One member of the application that {@link RandomStalenessTests} runs. It keeps prices
 * in a database, in the cache {@code prices} and in the caches of Hibernate.
 */
record Shop(String name, boolean supportsFutures, ConfigurableApplicationContext context, Prices prices, Tasks tasks,
		CacheManager manager, Cache keptCache, JdbcTemplate jdbc, EntityManager entities) {

	/**
	 * The tables that Hibernate caches. A change empties a whole region and would hide
	 * the stale entry of another row, so each table serves one race at a time.
	 */
	static final List<Class<? extends Article>> CACHED_TABLES = List.of(Book.class, Film.class, Game.class, Lamp.class,
			Shoe.class, Tool.class, Vase.class, Wine.class, Coin.class);

	/** A cached table in which no row changes. */
	static final Class<? extends Article> UNTOUCHED_TABLE = Coin.class;

	private static final ThreadLocal<Boolean> STATEMENT_SENT = new ThreadLocal<>();

	static Shop of(String name, boolean supportsFutures, ConfigurableApplicationContext context) {
		CacheManager manager = context.getBean(CacheManager.class);
		return new Shop(name, supportsFutures, context, context.getBean(Prices.class), context.getBean(Tasks.class),
				manager, manager.getCache("prices"), new JdbcTemplate(context.getBean(DataSource.class)),
				SharedEntityManagerCreator.createSharedEntityManager(context.getBean(EntityManagerFactory.class)));
	}

	/** Runs work in a web request, with a persistence context that is open in view. */
	void runInRequest(Runnable work) {
		String id = UUID.randomUUID().toString();
		this.context.getBean(Requests.class).waiting.put(id, work);
		RestClient.builder()
			.requestFactory(new SimpleClientHttpRequestFactory())
			.build()
			.post()
			.uri("http://127.0.0.1:{port}/{id}", ((WebServerApplicationContext) this.context).getWebServer().getPort(),
					id)
			.retrieve()
			.toBodilessEntity();
	}

	/** Returns whether Hibernate sends a statement to the database during a read. */
	static boolean sendsStatement(Runnable read) {
		STATEMENT_SENT.set(false);
		read.run();
		return STATEMENT_SENT.get();
	}

	@EnableAutoConfiguration
	@EnableAsync
	@EnableCaching
	@EnableScheduling
	@Import({ Prices.class, Requests.class, Tasks.class })
	static class Application {

		@Bean
		LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource dataSource,
				@Value("${schema:none}") String schema) {
			LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
			factory.setDataSource(dataSource);
			factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
			factory.setManagedTypes(
					PersistenceManagedTypes.of(CACHED_TABLES.stream().map(Class::getName).toList(), List.of()));
			factory.setPersistenceUnitPostProcessors((unit) -> unit.addManagedClassName(Uncached.class.getName()));
			factory.setJpaPropertyMap(secondLevelCache());
			StatementInspector inspector = (statement) -> {
				STATEMENT_SENT.set(true);
				return statement;
			};
			factory.setJpaPropertyMap(Map.of("hibernate.session_factory.statement_inspector", inspector,
					"hibernate.hbm2ddl.auto", schema, "jakarta.persistence.validation.mode", "none"));
			return factory;
		}

		/** Each table and each collection has a region of its own. */
		private static Map<String, Object> secondLevelCache() {
			// A provider for each member, as in separate processes
			javax.cache.CacheManager provider = new CaffeineCachingProvider().getCacheManager();
			Map<String, Object> properties = new HashMap<>(
					Map.of("hibernate.javax.cache.cache_manager", provider, "hibernate.cache.use_query_cache", true));
			List<String> regions = new ArrayList<>(
					List.of("default-query-results-region", "default-update-timestamps-region"));
			for (Class<?> table : CACHED_TABLES) {
				String strategy = (CACHED_TABLES.indexOf(table) % 3 == 0) ? "nonstrict-read-write," : "read-write,";
				String region = table.getSimpleName();
				properties.put("hibernate.classcache." + table.getName(), strategy + region);
				properties.put("hibernate.collectioncache." + table.getName() + ".prices",
						strategy + region + "Prices");
				regions.addAll(List.of(region, region + "Prices"));
			}
			regions.forEach((name) -> provider.createCache(name, new MutableConfiguration<>().setStoreByValue(false)));
			return properties;
		}

		@Bean
		JpaTransactionManager transactionManager(EntityManagerFactory factory) {
			return new JpaTransactionManager(factory);
		}

		/** The default of Spring Boot with JPA. */
		@Bean
		WebMvcConfigurer openInView(EntityManagerFactory factory) {
			OpenEntityManagerInViewInterceptor interceptor = new OpenEntityManagerInViewInterceptor();
			interceptor.setEntityManagerFactory(factory);
			return new WebMvcConfigurer() {

				@Override
				public void addInterceptors(InterceptorRegistry registry) {
					registry.addWebRequestInterceptor(interceptor);
				}

			};
		}

	}

	@CacheConfig("prices")
	static class Prices {

		@Cacheable(key = "#id")
		public long get(long id, LongSupplier load) {
			return load.getAsLong();
		}

		@Cacheable(key = "#id", sync = true)
		public long getOnce(long id, LongSupplier load) {
			return load.getAsLong();
		}

		@Cacheable(key = "#id")
		public CompletableFuture<Long> getLater(long id, LongSupplier load) {
			return new CompletableFuture<Long>().completeOnTimeout(load.getAsLong(), 2, TimeUnit.MILLISECONDS);
		}

		@Cacheable(key = "#id", sync = true)
		public CompletableFuture<Long> getLaterOnce(long id, LongSupplier load) {
			return getLater(id, load);
		}

		@CachePut(key = "#id")
		public long put(long id, LongSupplier save) {
			return save.getAsLong();
		}

		@CacheEvict(key = "#id")
		public long evict(long id, LongSupplier save) {
			return save.getAsLong();
		}

	}

	@RestController
	static class Requests {

		private final Map<String, Runnable> waiting = new ConcurrentHashMap<>();

		@PostMapping("/{id}")
		void run(@PathVariable String id) {
			this.waiting.remove(id).run();
		}

	}

	static class Tasks {

		private final Queue<Runnable> due = new ConcurrentLinkedQueue<>();

		@Async
		public void runAsync(Runnable task) {
			task.run();
		}

		public void schedule(Runnable task) {
			this.due.add(task);
		}

		@Scheduled(fixedDelay = 50)
		public void runDue() {
			Runnable task = this.due.poll();
			if (task != null) {
				task.run();
			}
		}

	}

	@MappedSuperclass
	abstract static class Priced {

		@Id
		long id;

		long price;

	}

	@Entity(name = "Uncached")
	static class Uncached extends Priced {

	}

	@MappedSuperclass
	abstract static class Article extends Priced {

		/** All prices so far. */
		@ElementCollection(fetch = FetchType.EAGER)
		@Fetch(FetchMode.SELECT)
		Set<Long> prices = new HashSet<>();

	}

	@Entity(name = "Book")
	static class Book extends Article {

	}

	@Entity(name = "Coin")
	static class Coin extends Article {

	}

	@Entity(name = "Film")
	static class Film extends Article {

	}

	@Entity(name = "Game")
	static class Game extends Article {

	}

	@Entity(name = "Lamp")
	static class Lamp extends Article {

	}

	@Entity(name = "Shoe")
	static class Shoe extends Article {

	}

	@Entity(name = "Tool")
	static class Tool extends Article {

	}

	@Entity(name = "Vase")
	static class Vase extends Article {

	}

	@Entity(name = "Wine")
	static class Wine extends Article {

	}

}
