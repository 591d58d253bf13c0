package com.example.contract.entities;

import java.time.Duration;
import java.util.UUID;

import javax.cache.annotation.CacheResult;

import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.autoconfigure.entities.ClusterEntitiesAutoConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.interceptor.KeyGenerator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Each computed result is unique, so an equal one comes from the cache. */
@SpringJUnitConfig
@TestPropertySource(properties = "clusterboot.enabled=false")
@ExtendWith(OutputCaptureExtension.class)
class EntityAnnotationContractTests {

	@Autowired
	private ClusterEntities entities;

	@Autowired
	private CacheManager caches;

	private Book book(String id) {
		return this.entities.get(Book.class, id);
	}

	@Test
	void eachIdReadsPutsAndEvictsItsOwnEntry() {
		String first = book("1").page(12);
		String second = book("2").page(12);
		assertThat(book("1").page(12)).isEqualTo(first).isNotEqualTo(second);
		String written = book("1").write(12);
		assertThat(book("1").page(12)).isEqualTo(written);
		book("1").erase(12);
		assertThat(book("1").page(12)).isNotIn(first, second, written);
		assertThat(book("2").page(12)).isEqualTo(second);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void expressionWithoutTheIdGetsItWithAWarning(CapturedOutput output) {
		assertThat(book("1").title()).isNotEqualTo(book("2").title()).isEqualTo(book("1").title());
		assertThat(output).containsOnlyOnce("title() gets the id added");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void keyThatIsTheIdCanBeEvictedByAnotherId() {
		String page = book("7").page(7);
		assertThat(this.caches.getCache("pages").get(7, String.class)).isEqualTo(page);
		book("8").erase(7);
		assertThat(book("7").page(7)).isNotEqualTo(page);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void generatedKeyWithTheIdStaysForOtherBeans(@Autowired Editor editor) {
		String cover = book("1").cover();
		assertThat(book("1").cover()).isEqualTo(cover);
		editor.evict("cover of 1");
		assertThat(book("1").cover()).isNotEqualTo(cover);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void keyWithoutTheIdThatAnotherBeanEvictsIsNotCached(CapturedOutput output) {
		assertThat(book("1").picture("map")).isNotEqualTo(book("1").picture("map"));
		assertThat(output).containsOnlyOnce("is not cached");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void idsThatOccurInAKeyByChanceShareNoEntry() {
		assertThat(book("12").reader("2026-12-24")).isNotEqualTo(book("24").reader("2026-12-24"));
		assertThat(book("4").reader("today")).isNotEqualTo(book("5").reader("today"))
			.isEqualTo(book("4").reader("today"));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void keyWithTheIdFromAnArgumentIsCachedAndMissesNoEviction() {
		String reader = book("9").author("9");
		assertThat(book("9").author("9")).isEqualTo(reader);
		this.caches.getCache("authors").evict("of/9");
		assertThat(book("9").author("9")).isNotEqualTo(reader);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void idThatReadsDoesNotGetWhatAnotherHasPutUnderTheSameKey() {
		assertThat(book("1").review(2024)).isNotEqualTo(book("2").rating(2024));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void keyWithTheIdFromAFieldStays() {
		String sales = book("9").sales(9);
		assertThat(book("9").sales(9)).isEqualTo(sales);
		assertThat(this.caches.getCache("sales").get("9/9", String.class)).isEqualTo(sales);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void putIntoTheCacheOfOtherBeansKeepsItsKey() {
		assertThat(book("1").advertise("sale")).isEqualTo(this.caches.getCache("adverts").get("sale", String.class));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void timerThatMissesItsTransactionWarns(CapturedOutput output) {
		book("1").lend();
		await().untilAsserted(() -> assertThat(output).contains("Timers run without a transaction"));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void cacheResultFailsTheStartOnlyIfItsKeyCannotHaveTheId(CapturedOutput output) {
		EntityApplications.local(Caches.class, ConstantKey.class)
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("the same for all ids"));
		EntityApplications.local(Caches.class, ArgumentKey.class).run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).contains("Risky annotation on an entity: @CacheResult");
	}

	interface Book {

		String page(int number);

		String write(int number);

		void erase(int number);

		String title();

		String reader(String day);

		String author(String book);

		String rating(int year);

		String review(int year);

		String sales(int month);

		String cover();

		String picture(String name);

		String advertise(String name);

		void lend();

	}

	@ClusterEntity(Book.class)
	static class OpenBook implements Book, EntityLifecycle {

		public String shelf = "a4b5";

		public long id;

		private EntityContext context;

		@Override
		public void activate(EntityContext context) {
			this.context = context;
			this.id = Long.parseLong(context.id());
		}

		@Override
		@Cacheable(cacheNames = "readers", key = "target.shelf + '/' + #p0")
		public String reader(String day) {
			return UUID.randomUUID().toString();
		}

		@Override
		@Cacheable(cacheNames = "authors", key = "'of/' + #p0")
		public String author(String book) {
			return UUID.randomUUID().toString();
		}

		@Override
		@Cacheable(cacheNames = "sales", key = "target.id + '/' + #p0")
		public String sales(int month) {
			return UUID.randomUUID().toString();
		}

		@Override
		@Cacheable(cacheNames = "ratings", key = "target.shelf + '/' + #p0")
		public String rating(int year) {
			return UUID.randomUUID().toString();
		}

		@Override
		@CachePut(cacheNames = "ratings", key = "target.shelf + '/' + #p0")
		public String review(int year) {
			return UUID.randomUUID().toString();
		}

		@Override
		@Cacheable("pages")
		public String page(int number) {
			return UUID.randomUUID().toString();
		}

		@Override
		@CachePut(cacheNames = "pages", key = "#p0")
		public String write(int number) {
			return UUID.randomUUID().toString();
		}

		@Override
		@Cacheable(cacheNames = "titles", key = "methodName", sync = true)
		public String title() {
			return UUID.randomUUID().toString();
		}

		@Override
		@Cacheable(cacheNames = "images", keyGenerator = "byId")
		public String cover() {
			return UUID.randomUUID().toString();
		}

		@Override
		@Cacheable(cacheNames = "images", sync = true)
		public String picture(String name) {
			return UUID.randomUUID().toString();
		}

		@Override
		@CachePut("adverts")
		public String advertise(String name) {
			return UUID.randomUUID().toString();
		}

		@Override
		@CacheEvict("pages")
		public void erase(int number) {
		}

		@Override
		public void lend() {
			this.context.schedule(Duration.ZERO, this::remind);
		}

		@Transactional
		void remind() {
		}

	}

	@ClusterEntity(Book.class)
	static class ConstantKey extends OpenBook {

		@Override
		@CacheResult
		public String title() {
			return "title";
		}

	}

	@ClusterEntity(Book.class)
	static class ArgumentKey extends OpenBook {

		@Override
		@CacheResult
		public String page(int number) {
			return "page";
		}

	}

	static class Editor {

		@CacheEvict("images")
		void evict(String key) {
		}

	}

	@EnableCaching
	static class Caches {

		@Bean
		CacheManager cacheManager() {
			return new ConcurrentMapCacheManager();
		}

		@Bean
		KeyGenerator byId() {
			return (target, method, arguments) -> method.getName() + " of " + ((OpenBook) target).context.id();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(ClusterEntitiesAutoConfiguration.class)
	@Import({ Caches.class, Editor.class, OpenBook.class })
	static class Application {

	}

}
