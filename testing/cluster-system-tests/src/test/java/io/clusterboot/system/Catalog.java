package io.clusterboot.system;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.clusterboot.Cluster;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.Assert;
import org.springframework.util.function.ThrowingSupplier;

/**
 * The part of a {@link Replica} that caches the versions of articles. It changes a few
 * and reads all of them several times a second, and records both in the
 * {@link CatalogJournal}.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty(Catalog.JOURNAL)
@EnableCaching
@Import({ Catalog.Articles.class, Catalog.Clerk.class })
class Catalog {

	/** The property with the file of the {@link CatalogJournal}. */
	static final String JOURNAL = "catalog.journal";

	static final String CACHE = "articles";

	/**
	 * With so many, an article rarely changes twice within the bound, which would hide a
	 * lost eviction.
	 */
	static final int COUNT = 200;

	@Bean
	CacheManager cacheManager() {
		return new ConcurrentMapCacheManager(CACHE);
	}

	static class Articles {

		private final JdbcTemplate jdbc;

		private final AtomicInteger loads = new AtomicInteger();

		Articles(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		@Cacheable(CACHE)
		public long version(int id) {
			this.loads.incrementAndGet();
			return this.jdbc.queryForObject("SELECT version FROM article WHERE id = ?", Long.class, id);
		}

		/** Returns the new version. */
		@CacheEvict(CACHE)
		public long change(int id) {
			return this.jdbc.queryForObject("UPDATE article SET version = version + 1 WHERE id = ? RETURNING version",
					Long.class, id);
		}

		/** Returns the number of loads since the last call. */
		public int takeLoads() {
			return this.loads.getAndSet(0);
		}

	}

	/** Uses the articles for as long as a web server would serve requests. */
	static class Clerk implements SmartLifecycle {

		private static final Logger logger = LoggerFactory.getLogger(Clerk.class);

		private static final long INTERVAL_MILLIS = 200;

		private final ScheduledExecutorService executor = Executors.newScheduledThreadPool(2);

		private final Articles articles;

		private final Cluster cluster;

		private final CatalogJournal.Recorder recorder;

		private volatile boolean running;

		Clerk(Articles articles, Cluster cluster, Environment environment) throws IOException {
			this.articles = articles;
			this.cluster = cluster;
			this.recorder = new CatalogJournal.Recorder(environment.getRequiredProperty(JOURNAL));
		}

		@Override
		public void start() {
			this.running = true;
			repeat(this::changeOne);
			repeat(this::readAll);
		}

		private void repeat(Runnable task) {
			var unused = this.executor.scheduleWithFixedDelay(() -> {
				try {
					task.run();
				}
				catch (DataAccessException ex) {
					logger.info("The database is away: {}", ex.getMessage());
				}
				catch (RuntimeException ex) {
					this.recorder.onFailed(ex);
				}
			}, 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
		}

		private void changeOne() {
			int id = ThreadLocalRandom.current().nextInt(COUNT);
			long version = this.articles.change(id);
			this.recorder.onEvicted(this.cluster.state().self().address(), id, version);
		}

		private void readAll() {
			Instant start = Instant.now();
			List<Long> versions = new ArrayList<>();
			for (int id = 0; id < COUNT; id++) {
				versions.add(this.articles.version(id));
			}
			this.recorder.onRead(start, this.articles.takeLoads(), versions);
		}

		@Override
		public void stop() {
			this.running = false;
			this.executor.shutdown();
			Assert.state(ThrowingSupplier.of(() -> this.executor.awaitTermination(1, TimeUnit.MINUTES)).get(),
					"The use of the catalog has not ended");
		}

		@Override
		public boolean isRunning() {
			return this.running;
		}

		@Override
		public int getPhase() {
			return Teller.PHASE;
		}

	}

}
