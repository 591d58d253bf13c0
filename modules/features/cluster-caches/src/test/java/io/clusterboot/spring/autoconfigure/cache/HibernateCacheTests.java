package io.clusterboot.spring.autoconfigure.cache;

import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;

import io.clusterboot.internal.spring.cache.CacheManagerPostProcessor;
import io.clusterboot.internal.spring.cache.ClusterCaches;
import io.clusterboot.spring.autoconfigure.cache.Library.Book;
import io.clusterboot.spring.autoconfigure.cache.Library.Genre;
import io.clusterboot.spring.autoconfigure.cache.Library.Shelf;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.resource.jdbc.spi.StatementInspector;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests that each kind of change reaches Hibernate's caches on another member. The bound
 * is an hour, so only a message can invalidate them.
 */
@Tag("slow")
class HibernateCacheTests {

	private static final Library LIBRARY = new Library();

	private static final JdbcTemplate JDBC = new JdbcTemplate(LIBRARY.database);

	private static final CacheMembers MEMBERS = new CacheMembers();

	private static final AtomicLong IDS = new AtomicLong();

	private static final AtomicInteger STATEMENTS = new AtomicInteger();

	private static final AtomicInteger MARKERS = new AtomicInteger();

	private static final AtomicInteger INVALIDATIONS_OF_BOOKS = new AtomicInteger();

	private static ApplicationContext first;

	private static ApplicationContext second;

	private static SessionFactory writer;

	private static SessionFactory reader;

	private final long id = IDS.incrementAndGet();

	@BeforeAll
	static void startMembers() {
		first = start("v1", "clusterboot.cache.names=v1.shelves");
		second = start("v2", "clusterboot.cache.names=");
		writer = first.getBean(SessionFactory.class);
		reader = second.getBean(SessionFactory.class);
		cachesOf(second).region("marker", MARKERS::incrementAndGet);
		cachesOf(second).region("books", INVALIDATIONS_OF_BOOKS::incrementAndGet);
	}

	/** The prefixes differ, as they may in a rolling update. */
	private static ApplicationContext start(String prefix, String names) {
		StatementInspector counter = (statement) -> {
			STATEMENTS.incrementAndGet();
			return statement;
		};
		return MEMBERS.start(LIBRARY.beans((factory) -> {
			factory.getJpaPropertyMap().put("hibernate.cache.region_prefix", prefix);
			factory.getJpaPropertyMap().put("hibernate.session_factory.statement_inspector", counter);
		})
			.andThen((member) -> member.registerBean(JdbcTransactionManager.class,
					() -> new JdbcTransactionManager(LIBRARY.database))),
				names, "clusterboot.hibernate.enabled=true", "clusterboot.cache.max-staleness=1h");
	}

	private static ClusterCaches cachesOf(ApplicationContext member) {
		return member.getBean(CacheManagerPostProcessor.class).caches();
	}

	@AfterAll
	static void stopMembers() {
		MEMBERS.close();
	}

	@BeforeEach
	void addRows() {
		JDBC.update("insert into Shelf (id, width) values (?, 1)", this.id);
		JDBC.update("insert into Genre (id) values (?)", this.id);
		JDBC.update("insert into Book (id, code, pages, shelf_id) values (?, ?, 1, ?)", this.id, code(), this.id);
	}

	@Test
	void updateOfAReadWriteEntity() {
		assertFollows(this::pages, (session) -> book(session).pages = 2, 2);
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void changeOfAnotherMemberLeavesTheLockOfARunningUpdate(CapturedOutput output) {
		reader.inTransaction((session) -> {
			book(session).pages = 2;
			session.flush();
			int before = INVALIDATIONS_OF_BOOKS.get();
			writer.getCache().evictEntityData(Book.class);
			await().until(() -> INVALIDATIONS_OF_BOOKS.get() > before);
		});
		assertThat(output).doesNotContain("HHH90001005");
	}

	@Test
	void longTransactionLoadsOnceAfterAChange() {
		reader.inTransaction((session) -> {
			reader.getCache().evictEntityData(Shelf.class);
			int before = STATEMENTS.get();
			for (int row = 0; row < 100; row++) {
				session.clear();
				assertThat(shelf(session).width).isOne();
			}
			assertThat(STATEMENTS.get() - before).isOne();
		});
	}

	@Test
	void updateOfANonstrictEntity() {
		assertFollows((session) -> shelf(session).width, (session) -> shelf(session).width = 2, 2);
	}

	@Test
	void removalOfAReadOnlyEntity() {
		assertFollows((session) -> session.find(Genre.class, this.id) != null,
				(session) -> session.remove(session.find(Genre.class, this.id)), false);
	}

	@Test
	void changeOfANonstrictCollection() {
		assertFollows((session) -> List.copyOf(book(session).tags), (session) -> book(session).tags.add("new"),
				List.of("new"));
	}

	@Test
	void insertIntoAnInverseCollection() {
		assertFollows((session) -> shelf(session).books.size(), (session) -> shelf(session).books.add(insert(session)),
				2);
	}

	@Test
	void naturalIdThatPassesToAnotherEntity() {
		assertFollows((session) -> session.bySimpleNaturalId(Book.class).load(code()).id, (session) -> {
			book(session).code = "former " + code();
			session.flush();
			insert(session).code = code();
		}, -this.id);
	}

	@Test
	void insertThatChangesTheResultOfAQuery() {
		assertFollows((session) -> count(session, null), this::insert, 2L);
	}

	@Test
	void queryRegionThatOnlyTheReaderHas() {
		assertFollows((session) -> count(session, "counts"), this::insert, 2L);
	}

	@Test
	void bulkStatement() {
		assertFollows(this::pages,
				(session) -> session.createMutationQuery("update Book set pages = 2").executeUpdate(), 2);
	}

	@Test
	void nativeStatement() {
		assertFollows(this::pages,
				(session) -> session.createNativeMutationQuery("update Book set pages = 2").executeUpdate(), 2);
	}

	@Test
	void updateInAStatelessSession() {
		assertFollows(this::pages, (unused) -> writer.inStatelessTransaction((session) -> {
			Book book = session.get(Book.class, this.id);
			book.pages = 2;
			session.update(book);
		}), 2);
	}

	@Test
	void clearingOfSpringsCacheOfTheSameName() {
		assertThat(writer.<Integer>fromTransaction((session) -> shelf(session).width)).isOne();
		JDBC.update("update Shelf set width = 2 where id = ?", this.id);
		first.getBean(CacheManager.class).getCache("v1.shelves").clear();
		assertThat(writer.<Integer>fromTransaction((session) -> shelf(session).width)).isEqualTo(2);
	}

	@Test
	void evictionInATransactionOfSpringCountsAtItsEnd() {
		new TransactionTemplate(first.getBean(JdbcTransactionManager.class)).executeWithoutResult((status) -> {
			JDBC.update("update Book set pages = 2 where id = ?", this.id);
			writer.getCache().evict(Book.class, this.id);
			awaitMessages();
			// Another thread, to stay outside the transaction
			await().untilAsserted(() -> assertThat(readCached(this::pages)).isOne());
		});
		awaitMessages();
		assertThat(readCached(this::pages)).isEqualTo(2);
	}

	@Test
	void changeThatIsFlushedCountsAtItsCommit() {
		assertFollows(this::pages, (session) -> {
			book(session).pages = 2;
			session.flush();
			assertThat(readCached(this::pages)).isOne();
		}, 2);
	}

	@Test
	void refreshedChangeThatIsRolledBackIsNotCached() {
		writer.inSession((session) -> {
			session.beginTransaction();
			Book book = book(session);
			book.pages = 2;
			session.flush();
			session.refresh(book);
			session.getTransaction().rollback();
		});
		assertThat(writer.fromTransaction(this::pages)).isOne();
		assertThat(readCached(this::pages)).isOne();
	}

	@Test
	void transactionThatBeganBeforeAChangeCachesNothing() {
		reader.inSession((old) -> {
			old.doWork((connection) -> connection.createStatement()
				.execute("set session characteristics as transaction isolation level snapshot"));
			old.beginTransaction();
			old.find(Genre.class, this.id);
			writer.inTransaction((session) -> {
				book(session).pages = 2;
				insert(session);
			});
			awaitMessages();
			assertThat(pages(old)).isOne();
			assertThat(count(old, null)).isOne();
			old.getTransaction().commit();
		});
		assertThat(readCached(this::pages)).isEqualTo(2);
		assertThat(readCached((session) -> count(session, null)).longValue()).isEqualTo(2);
	}

	@Test
	void sessionThatJoinsAnOlderTransactionCachesNothing() {
		new TransactionTemplate(second.getBean(JdbcTransactionManager.class)).executeWithoutResult((status) -> {
			JDBC.execute("set session characteristics as transaction isolation level snapshot");
			JDBC.queryForList("select * from Book");
			writer.inTransaction((session) -> book(session).pages = 2);
			awaitMessages();
			Connection joined = DataSourceUtils.getConnection(LIBRARY.database);
			try (Session late = reader.withOptions().connection(joined).openSession()) {
				assertThat(pages(late)).isOne();
			}
		});
		assertThat(readCached(this::pages)).isEqualTo(2);
	}

	@Test
	void readsSendNothingAndATransactionSendsARegionOnce() {
		JDBC.update("insert into Book (id, code, pages) select x, x, 7 from system_range(100000, 100500)");
		awaitMessages();
		int before = INVALIDATIONS_OF_BOOKS.get();
		writer.inTransaction(this::pages);
		writer.inTransaction((session) -> session.createSelectionQuery("from Book where pages = 7", Book.class)
			.list()
			.forEach((book) -> book.pages = 8));
		awaitMessages();
		JDBC.update("delete from Book where id >= 100000");
		assertThat(INVALIDATIONS_OF_BOOKS).hasValue(before + 1);
	}

	private <T> void assertFollows(Function<Session, T> read, Consumer<Session> change, T expected) {
		assertThat(readCached(read)).isNotEqualTo(expected);
		writer.inTransaction(change);
		assertThat(writer.fromTransaction(read)).as("on the writer").isEqualTo(expected);
		awaitMessages();
		assertThat(reader.fromTransaction(read)).as("on the reader").isEqualTo(expected);
		if (!expected.equals(false)) {
			assertThat(readCached(read)).as("cached again").isEqualTo(expected);
		}
	}

	/** Reads twice, and proves that the second result is from the cache. */
	private static <T> T readCached(Function<Session, T> read) {
		awaitMessages();
		reader.fromTransaction(read);
		int before = STATEMENTS.get();
		T result = reader.fromTransaction(read);
		assertThat(STATEMENTS).as("statements").hasValue(before);
		return result;
	}

	/** The messages of a member arrive in order. */
	private static void awaitMessages() {
		int before = MARKERS.get();
		cachesOf(first).region("marker", () -> {
		}).announce();
		await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(5)).until(() -> MARKERS.get() > before);
	}

	private String code() {
		return "code " + this.id;
	}

	private Book book(Session session) {
		return session.find(Book.class, this.id);
	}

	private int pages(Session session) {
		return book(session).pages;
	}

	private Shelf shelf(Session session) {
		return session.find(Shelf.class, this.id);
	}

	private Book insert(Session session) {
		Book book = new Book();
		book.id = -this.id;
		book.code = "second " + code();
		book.shelf = shelf(session);
		session.persist(book);
		return book;
	}

	private long count(Session session, String region) {
		return session.createSelectionQuery("select count(*) from Book where shelf.id = " + this.id, Long.class)
			.setCacheable(true)
			.setCacheRegion(region)
			.getSingleResult();
	}

}
