package io.clusterboot.spring.autoconfigure.cache;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.spring.report.ReplicaReporter;
import io.clusterboot.spring.autoconfigure.cache.Library.Book;
import io.clusterboot.spring.autoconfigure.cache.Library.Genre;
import io.clusterboot.testsupport.Patience;
import jakarta.persistence.Cacheable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.Cache;
import org.hibernate.annotations.CacheConcurrencyStrategy;
import org.hibernate.cache.jcache.internal.JCacheRegionFactory;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.hibernate.LocalSessionFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * Tests which regions of Hibernate are covered, and what the start reports.
 */
@ExtendWith(OutputCaptureExtension.class)
class HibernateCoverageTests {

	private static final String ENABLED = "clusterboot.hibernate.enabled=true";

	@SuppressWarnings("UnnecessaryLambda") // the name says that it changes nothing
	private static final Consumer<LocalContainerEntityManagerFactoryBean> PLAIN = (factory) -> {
	};

	private final Library library = new Library();

	private final CacheMembers members = new CacheMembers();

	@AfterEach
	void stopMembers() {
		this.members.close();
	}

	@Test
	void coversListedRegionsAndReportsTheOthers(CapturedOutput log) {
		ApplicationContext member = start(PLAIN, "clusterboot.cache.names=prices,books,co*,counts*");
		assertThat(log).contains("Changes reach all members: Hibernate's regions [books, codes, contents].");
		member.getBean(SessionFactory.class).getCache().evictQueryRegion("counts");
		assertThat(report(member))
			.startsWith("- region:counts, region:default-query-results-region, region:genres, "
					+ "region:shelves, region:tags. ")
			.endsWith("`clusterboot.hibernate.enabled=true`");
	}

	@Test
	@Tag("slow")
	void warnsOfAMemberWhoseRegionsAreNotCovered(CapturedOutput output) {
		Consumer<AnnotationConfigApplicationContext> beans = this.library.beans((factory) -> factory.getJpaPropertyMap()
			.put("hibernate.cache.region_prefix", "unlike-the-caches-of-spring"));
		ApplicationContext covered = this.members.start(beans, "clusterboot.hibernate.enabled=true",
				"clusterboot.cache.max-staleness=2s");
		this.members.start(beans, "clusterboot.cache.names=");
		await().atMost(Patience.LIMIT).untilAsserted(() -> {
			assertThat(covered.getBean(CacheManager.class).getCache("prices").get("a")).isNull();
			assertThat(output).contains("Another member does not list a cache: 'books'");
		});
	}

	@Test
	@Tag("slow")
	void queryInARegionThatIsNotListedEndsWithTheAgeLimit() {
		SessionFactory factory = start(PLAIN, "clusterboot.cache.names=default-query-results-region",
				"clusterboot.cache.max-staleness=2s", "clusterboot.cache.max-age=4s")
			.getBean(SessionFactory.class);
		Callable<Long> count = () -> factory
			.fromSession((session) -> session.createSelectionQuery("select count(*) from Genre", Long.class)
				.setCacheable(true)
				.setCacheRegion("counts")
				.getSingleResult());
		// the clearing at the start could end the first one
		for (long genres = 0; genres < 3; genres++) {
			await().atMost(Patience.LIMIT).until(count, Long.valueOf(genres)::equals);
			new JdbcTemplate(this.library.database).update("insert into Genre (id) values (?)", genres);
		}
	}

	@Test
	@Tag("slow")
	void reportNamesARegionOnceAlthoughSpringHasItAsACache() {
		Consumer<LocalContainerEntityManagerFactoryBean> prefixed = (factory) -> factory.getJpaPropertyMap()
			.put("hibernate.cache.region_prefix", "library");
		ApplicationContext member = start(prefixed, "clusterboot.cache.names=");
		assertThat(member.getBean(CacheManager.class).getCache("library.books")).isNotNull();
		assertThat(report(member)).contains("region:books", "`clusterboot.cache.names=prices`", "`" + ENABLED + "`")
			.hasLineCount(2);
		assertThat(report(start(prefixed, ENABLED))).isEmpty();
	}

	private static String report(ApplicationContext member) {
		return member.getBean(ReplicaReporter.class).report().describe();
	}

	@Test
	@Tag("slow")
	void changesNothingWithoutNamesOrTheProperty(CapturedOutput log) {
		ApplicationContext member = start(PLAIN, "clusterboot.cache.names=");
		assertThat(member.getBean(SessionFactory.class)
			.unwrap(SessionFactoryImplementor.class)
			.getCache()
			.getRegionFactory()).isExactlyInstanceOf(JCacheRegionFactory.class);
		assertThat(log).doesNotContain("Hibernate's");
	}

	@Test
	@Tag("slow")
	void coversSeveralFactoriesThatStartInTheBackground(CapturedOutput log) {
		LocalSessionFactoryBean second = new LocalSessionFactoryBean();
		second.setDataSource(new Library().database);
		second.setAnnotatedClasses(Loan.class);
		second.getHibernateProperties().putAll(Library.settings(Library.provider()));
		second.getHibernateProperties().put("hibernate.cache.default_cache_concurrency_strategy", "read-write");
		second.setBootstrapExecutor(new SimpleAsyncTaskExecutor());
		Consumer<AnnotationConfigApplicationContext> first = this.library
			.beans((factory) -> factory.setBootstrapExecutor(new SimpleAsyncTaskExecutor()));
		this.members.start(first.andThen((member) -> member.registerBean(LocalSessionFactoryBean.class, () -> second)),
				"clusterboot.cache.names=*");
		assertThat(log).contains("Hibernate's regions [books, codes, contents, default-query-results-region, genres, "
				+ Loan.class.getName() + ", shelves, tags].");
	}

	@Test
	@Tag("slow")
	void regionThatCannotBeCoveredFailsTheStartUnlessItIsLeftOut() {
		assertObstacle((factory) -> factory.setManagedTypes(PersistenceManagedTypes.of(Fine.class.getName())),
				"have the strategy TRANSACTIONAL");
		assertObstacle(
				(factory) -> factory.getJpaPropertyMap().put("hibernate.cache.region.factory_class", OwnFactory.class),
				"belong to a " + OwnFactory.class.getName());
	}

	private void assertObstacle(Consumer<LocalContainerEntityManagerFactoryBean> cause, String text) {
		try (CacheMembers failing = new CacheMembers()) {
			assertThatExceptionOfType(InvalidSettingException.class)
				.isThrownBy(() -> failing.start(this.library.beans(cause), ENABLED))
				.withMessageContaining("clusterboot.hibernate.enabled")
				.withMessageContaining(text);
		}
		try (CacheMembers failing = new CacheMembers()) {
			assertThatExceptionOfType(InvalidSettingException.class)
				.isThrownBy(() -> failing.start(this.library.beans(cause), "clusterboot.cache.names=*"))
				.withMessageContainingAll("clusterboot.cache.names", text, "replace '*'");
		}
		assertThat(report(start(cause, "clusterboot.cache.names=prices"))).contains("the regions that " + text);
	}

	@Test
	@Tag("slow")
	void propertyFailsTheStartIfNothingIsCachedUnlessTheCacheIsSwitchedOff(CapturedOutput log) {
		start((factory) -> {
			factory.getJpaPropertyMap().remove("hibernate.cache.use_query_cache");
			factory.getJpaPropertyMap().put("hibernate.cache.use_second_level_cache", false);
		}, ENABLED);
		assertThat(log).doesNotContain("Hibernate's");
		assertThatExceptionOfType(InvalidSettingException.class).isThrownBy(() -> start((factory) -> {
			factory.getJpaPropertyMap().remove("hibernate.cache.use_query_cache");
			factory.getJpaPropertyMap().put("jakarta.persistence.sharedCache.mode", "NONE");
			factory.setManagedTypes(PersistenceManagedTypes.of(Loan.class.getName()));
		}, ENABLED)).withMessageContaining("Hibernate caches nothing");
	}

	@Test
	@Tag("slow")
	void memberThatIsCutOffKeepsTheBound() {
		String[] properties = { "clusterboot.cache.names=*", "clusterboot.cache.max-staleness=2s" };
		SessionFactory writer = start(PLAIN, properties).getBean(SessionFactory.class);
		ApplicationContext second = start(PLAIN, properties);
		new JdbcTemplate(this.library.database).execute("insert into Book (id, code, pages) values (1, 'a', 1)");
		Supplier<List<Object>> read = () -> second.getBean(SessionFactory.class)
			.fromTransaction((session) -> List.of(session.find(Book.class, 1L).pages,
					session.createSelectionQuery("from Genre", Genre.class).setCacheable(true).list().size()));
		this.members.cutOff(second);
		assertThat(read.get()).containsExactly(1, 0);
		writer.inTransaction((session) -> {
			session.find(Book.class, 1L).pages = 2;
			session.persist(new Genre());
		});
		long end = System.nanoTime() + Duration.ofSeconds(2).toNanos();
		await().atMost(Duration.ofSeconds(30)).until(() -> {
			boolean late = System.nanoTime() - end > 0;
			boolean current = read.get().equals(List.of(2, 1));
			assertThat(current || !late).as("current after the bound").isTrue();
			return current;
		});
	}

	private ApplicationContext start(Consumer<LocalContainerEntityManagerFactoryBean> factory, String... properties) {
		return this.members.start(this.library.beans(factory), properties);
	}

	@Entity(name = "Loan")
	@Cacheable
	static class Loan {

		@Id
		long id;

	}

	@Entity(name = "Fine")
	@Cache(usage = CacheConcurrencyStrategy.TRANSACTIONAL)
	static class Fine {

		@Id
		long id;

	}

	@SuppressWarnings("serial")
	public static class OwnFactory extends JCacheRegionFactory {

	}

}
