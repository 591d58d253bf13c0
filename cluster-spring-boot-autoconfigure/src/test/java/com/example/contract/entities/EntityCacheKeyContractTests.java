package com.example.contract.entities;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheConfig;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.interceptor.KeyGenerator;
import org.springframework.cache.support.CompositeCacheManager;
import org.springframework.context.annotation.Bean;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * No id gets the cached result of another, and an eviction finds its entry. Each computed
 * result is unique. The caches store copies and outlast a member, as remote ones do.
 */
@Tag("slow")
@Tag("patient")
class EntityCacheKeyContractTests {

	private final ConcurrentMapCacheManager caches = new ConcurrentMapCacheManager();

	EntityCacheKeyContractTests() {
		this.caches.setBeanClassLoader(getClass().getClassLoader());
		this.caches.setStoreByValue(true);
	}

	@Test
	void generatorWithoutTheIdSharesNoneOfManyResults() {
		as("ann", (ann) -> {
			List<String> first = offersOf(ann);
			assertThat(offersOf(ann)).isEqualTo(first);
			as("bob", (bob) -> assertThat(offersOf(bob)).allMatch((text) -> text.startsWith("bob")));
			assertThat(offersOf(ann)).allMatch((text) -> text.startsWith("ann"));
		});
	}

	@Test
	void parameterWhoseNameContainsTargetIsNoId() {
		as("ann", (ann) -> assertThat(ann.route("Oslo")).isEqualTo(ann.route("Oslo")));
		as("bob", (bob) -> assertThat(bob.route("Oslo")).startsWith("bob"));
	}

	@Test
	void keyWithTheIdFromInsideAnArgumentIsCachedUntilItsEviction() {
		as("ann", (ann) -> assertCachedUntilEvictionOf("ann:3", () -> ann.miles(new Month("ann", 3))));
	}

	@Test
	void generatorThatEncodesTheIdMissesNoEviction() {
		as("ann", (ann) -> {
			assertFreshAfterEvictionOf("ANN.card", () -> ann.card()[0]);
			assertFreshAfterEvictionOf("ANN.seat", () -> ann.seat().join());
			assertFreshAfterEvictionOf("ANN.meal", () -> ann.meal().join());
		});
	}

	@Test
	void generatedKeysOfOwnPutsAndEvictionsFindTheirEntries() {
		as("ann", (ann) -> {
			String put = ann.renew(1);
			assertThat(ann.offer(1)).isEqualTo(put);
			ann.withdraw(1);
			assertThat(ann.offer(1)).isNotEqualTo(put);
		});
	}

	@Test
	void keyThatBeginsWithTheIdIsTheOnlyOneAndFindsWhatOthersHavePut() {
		as("ann", (ann) -> {
			assertThat(Map.of("ann", ann.status(), "ann:bob", ann.gift("ann", "bob")).keySet())
				.isEqualTo(((Map<?, ?>) this.caches.getCache("trips").getNativeCache()).keySet());
			this.caches.getCache("trips").put("ann", "gold");
			assertThat(ann.status()).isEqualTo("gold");
		});
	}

	@Test
	void twoIdsInOneKeyShareNoResult() {
		as("ann", (ann) -> assertThat(ann.gift("ann", "bob")).startsWith("ann"));
		as("bob", (bob) -> assertThat(bob.gift("ann", "bob")).startsWith("bob"));
	}

	@Test
	void anIdThatContinuesAnotherSharesNoResult() {
		EntityApplications.local(Generators.class, FrequentTraveller.class)
			.withBean(CacheManager.class, () -> this.caches)
			.run((context) -> {
				ClusterEntities entities = context.getBean(ClusterEntities.class);
				String first = entities.get(Traveller.class, "ann").visa("lee-us");
				assertThat(entities.get(Traveller.class, "ann-lee").visa("us")).isNotEqualTo(first);
				Traveller unrelated = entities.get(Traveller.class, "bob");
				assertThat(unrelated.visa("us")).isEqualTo(unrelated.visa("us"));
			});
	}

	private void assertCachedUntilEvictionOf(String key, Supplier<String> read) {
		String first = read.get();
		assertThat(read.get()).isEqualTo(first);
		assertFreshAfterEvictionOf(key, read);
	}

	private void assertFreshAfterEvictionOf(String key, Supplier<String> read) {
		String first = read.get();
		this.caches.getCache("trips").evict(key);
		assertThat(read.get()).isNotEqualTo(first);
	}

	private static List<String> offersOf(Traveller traveller) {
		return IntStream.range(0, 1200).mapToObj(traveller::offer).toList();
	}

	/** Runs an id in an application of its own. */
	private void as(String id, Consumer<Traveller> calls) {
		EntityApplications.local(Generators.class, FrequentTraveller.class)
			.withBean(CacheManager.class, () -> new CompositeCacheManager(this.caches))
			.run((context) -> calls.accept(context.getBean(ClusterEntities.class).get(Traveller.class, id)));
	}

	public record Month(String traveller, int number) {
	}

	interface Traveller {

		String offer(int flight);

		String renew(int flight);

		void withdraw(int flight);

		String route(String targetCity);

		String miles(Month month);

		String status();

		String visa(String country);

		String gift(String from, String to);

		String[] card();

		CompletableFuture<String> seat();

		CompletableFuture<String> meal();

	}

	@ClusterEntity(Traveller.class)
	@CacheConfig(cacheNames = "trips")
	static class FrequentTraveller implements Traveller, EntityLifecycle {

		public Month joined;

		public String id;

		@Override
		public void activate(EntityContext context) {
			this.id = context.id();
			this.joined = new Month(this.id, 1);
		}

		@Override
		@Cacheable(key = "target.joined.traveller", sync = true)
		public String status() {
			return compute();
		}

		@Override
		@Cacheable(key = "#from + ':' + #to")
		public String gift(String from, String to) {
			return compute();
		}

		@Override
		@Cacheable(keyGenerator = "byArguments")
		public String offer(int flight) {
			return compute();
		}

		@Override
		@CachePut(keyGenerator = "byArguments")
		public String renew(int flight) {
			return compute();
		}

		@Override
		@CacheEvict(keyGenerator = "byArguments")
		public void withdraw(int flight) {
		}

		@Override
		@Cacheable(key = "#targetCity")
		public String route(String targetCity) {
			return compute();
		}

		@Override
		@Cacheable(key = "#month.traveller + ':' + #month.number")
		public String miles(Month month) {
			return compute();
		}

		@Override
		@Cacheable(keyGenerator = "byEncodedId", sync = true)
		public String[] card() {
			return new String[] { compute() };
		}

		@Override
		@Cacheable(keyGenerator = "byEncodedId")
		public CompletableFuture<String> seat() {
			return CompletableFuture.completedFuture(compute());
		}

		@Override
		@Cacheable(keyGenerator = "byEncodedId", sync = true)
		public CompletableFuture<String> meal() {
			return CompletableFuture.completedFuture(compute());
		}

		@Override
		@Cacheable(key = "target.id + '-' + #country")
		public String visa(String country) {
			return compute();
		}

		private String compute() {
			return this.id + UUID.randomUUID();
		}

	}

	@EnableCaching
	static class Generators {

		@Bean
		KeyGenerator byArguments() {
			return (target, method, arguments) -> Arrays.toString(arguments);
		}

		@Bean
		KeyGenerator byEncodedId() {
			return (target, method, arguments) -> ((FrequentTraveller) target).id.toUpperCase(Locale.ROOT) + "."
					+ method.getName();
		}

	}

}
