package com.example.contract.entities;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.cache.annotation.CacheRemoveAll;
import javax.cache.annotation.CacheResult;

import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.Caching;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * No id gets the cached result of another: an entity has no caching annotation, and
 * caches in another bean. Each computed result is unique.
 */
class EntityCacheKeyContractTests {

	static Stream<Arguments> annotatedEntities() {
		return Stream.of(Arguments.of(WithoutTheId.class, "@Cacheable on offer()"),
				Arguments.of(WithTheId.class, "@Cacheable on offer()"),
				Arguments.of(Putting.class, "@CachePut on offer()"),
				Arguments.of(Evicting.class, "@CacheEvict on withdraw()"),
				Arguments.of(Combining.class, "@Caching on withdraw()"),
				Arguments.of(WithJCache.class, "@CacheResult on offer()"),
				Arguments.of(RemovingWithJCache.class, "@CacheRemoveAll on withdraw()"),
				Arguments.of(WithAnAnnotationOfItsOwn.class, "@Remembered on offer()"),
				Arguments.of(WithAnAnnotatedClass.class, "@Cacheable, "),
				Arguments.of(WithAnAnnotatedInterface.class, "@Cacheable on offer()"));
	}

	@ParameterizedTest
	@MethodSource("annotatedEntities")
	void aCachingAnnotationOnAnEntityFailsTheStart(Class<?> entity, String annotation) {
		EntityApplications.local(Caches.class, Offers.class, entity)
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContainingAll(entity.getSimpleName(), "has " + annotation, "Keep the value in a field"));
	}

	@Test
	void anotherBeanCachesAndEvictsForEachId() {
		EntityApplications.local(Caches.class, Offers.class, FrequentTraveller.class).run((context) -> {
			Traveller ann = context.getBean(ClusterEntities.class).get(Traveller.class, "ann");
			Traveller lee = context.getBean(ClusterEntities.class).get(Traveller.class, "ann-lee");
			List<String> offers = offersOf(ann);
			assertThat(offersOf(ann)).isEqualTo(offers);
			assertThat(offersOf(lee)).allMatch((offer) -> offer.startsWith("ann-lee "));
			lee.withdraw(1);
			assertThat(ann.offer(1)).isEqualTo(offers.get(1));
			ann.withdraw(1);
			assertThat(ann.offer(1)).isNotEqualTo(offers.get(1));
		});
	}

	private static List<String> offersOf(Traveller traveller) {
		return IntStream.range(0, 1600).mapToObj(traveller::offer).toList();
	}

	interface Traveller {

		String offer(int flight);

		void withdraw(int flight);

	}

	@ClusterEntity(Traveller.class)
	static class FrequentTraveller implements Traveller, EntityLifecycle {

		public String id;

		@Autowired
		private Offers offers;

		@Override
		public void activate(EntityContext context) {
			this.id = context.id();
		}

		@Override
		public String offer(int flight) {
			return this.offers.find(this.id, flight);
		}

		@Override
		public void withdraw(int flight) {
			this.offers.withdraw(this.id, flight);
		}

	}

	static class Offers {

		@Cacheable("offers")
		String find(String traveller, int flight) {
			return traveller + " " + UUID.randomUUID();
		}

		@CacheEvict("offers")
		void withdraw(String traveller, int flight) {
		}

	}

	@ClusterEntity(Traveller.class)
	static class WithoutTheId extends FrequentTraveller {

		@Override
		@Cacheable("offers")
		public String offer(int flight) {
			return "offer";
		}

	}

	@ClusterEntity(Traveller.class)
	static class WithTheId extends FrequentTraveller {

		@Override
		@Cacheable(cacheNames = "offers", key = "target.id + '/' + #flight")
		public String offer(int flight) {
			return "offer";
		}

	}

	@ClusterEntity(Traveller.class)
	static class Putting extends FrequentTraveller {

		@Override
		@CachePut("offers")
		public String offer(int flight) {
			return "offer";
		}

	}

	@ClusterEntity(Traveller.class)
	static class Evicting extends FrequentTraveller {

		@Override
		@CacheEvict("offers")
		public void withdraw(int flight) {
		}

	}

	@ClusterEntity(Traveller.class)
	static class Combining extends FrequentTraveller {

		@Override
		@Caching(evict = @CacheEvict("offers"))
		public void withdraw(int flight) {
		}

	}

	@ClusterEntity(Traveller.class)
	static class WithJCache extends FrequentTraveller {

		@Override
		@CacheResult
		public String offer(int flight) {
			return "offer";
		}

	}

	@ClusterEntity(Traveller.class)
	static class RemovingWithJCache extends FrequentTraveller {

		@Override
		@CacheRemoveAll(cacheName = "offers")
		public void withdraw(int flight) {
		}

	}

	@ClusterEntity(Traveller.class)
	static class WithAnAnnotationOfItsOwn extends FrequentTraveller {

		@Override
		@Remembered
		public String offer(int flight) {
			return "offer";
		}

	}

	@Cacheable("offers")
	@Retention(RetentionPolicy.RUNTIME)
	@interface Remembered {

	}

	@Cacheable("offers")
	@ClusterEntity(Traveller.class)
	static class WithAnAnnotatedClass extends FrequentTraveller {

	}

	interface CachedTraveller extends Traveller {

		@Override
		@Cacheable("offers")
		String offer(int flight);

	}

	@ClusterEntity(CachedTraveller.class)
	static class WithAnAnnotatedInterface extends FrequentTraveller implements CachedTraveller {

	}

	@EnableCaching
	static class Caches {

		@Bean
		CacheManager cacheManager() {
			return new ConcurrentMapCacheManager();
		}

	}

}
