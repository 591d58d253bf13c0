package io.clusterboot.benchmarks.cache;

import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

import org.springframework.boot.Banner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Measures a hit through {@link Cacheable} in an application with Caffeine that forms a
 * cluster of one node.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class CacheHitBenchmark {

	private static final String CACHE = "prices";

	private static final int KEYS = 1024;

	/** Allows for the clearing of the cache when the node has joined. */
	private static final int MAX_LOADS = 4 * KEYS;

	/** Whether {@code clusterboot.cache.names} lists the cache. */
	@Param({ "false", "true" })
	private boolean listed;

	private final String[] keys = IntStream.range(0, KEYS).mapToObj((i) -> "article-" + i).toArray(String[]::new);

	private @Nullable ConfigurableApplicationContext context;

	private Prices prices = new Prices();

	private int next;

	/**
	 * Starts the application, and checks that the property has its effect.
	 */
	@Setup
	public void start() {
		SpringApplicationBuilder application = new SpringApplicationBuilder(Application.class)
			.bannerMode(Banner.Mode.OFF)
			.properties("clusterboot.host=127.0.0.1", "clusterboot.port=0");
		if (this.listed) {
			application.properties("clusterboot.cache.names=" + CACHE);
		}
		this.context = application.run();
		this.prices = this.context.getBean(Prices.class);
		Class<?> type = Objects.requireNonNull(this.context.getBean(CacheManager.class).getCache(CACHE)).getClass();
		if (this.listed == (type == CaffeineCache.class)) {
			throw new IllegalStateException("The cache is a " + type.getName() + ", although listed is " + this.listed);
		}
	}

	/**
	 * Stops the application, and checks that the calls were hits.
	 */
	@TearDown
	public void stop() {
		int loads = this.prices.loads();
		Objects.requireNonNull(this.context).close();
		if (loads > MAX_LOADS) {
			throw new IllegalStateException(KEYS + " keys were loaded " + loads + " times");
		}
	}

	/**
	 * Reads the next key.
	 * @return the cached value
	 */
	@Benchmark
	public String hit() {
		return this.prices.of(this.keys[this.next++ & (KEYS - 1)]);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableCaching
	static class Application {

		@Bean
		CaffeineCacheManager cacheManager() {
			return new CaffeineCacheManager(CACHE);
		}

		@Bean
		Prices prices() {
			return new Prices();
		}

	}

	static class Prices {

		private int loads;

		@Cacheable(CACHE)
		public String of(String article) {
			this.loads++;
			return "price of " + article;
		}

		public int loads() {
			return this.loads;
		}

	}

}
