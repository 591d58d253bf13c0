package io.clusterboot.spring.autoconfigure.cache;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import io.clusterboot.spring.autoconfigure.cache.Shop.Article;
import io.clusterboot.spring.autoconfigure.cache.Shop.Priced;
import org.hibernate.jpa.HibernateHints;
import org.hibernate.query.NativeQuery;

import org.springframework.cache.Cache;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * A row with a price, and the ways in which applications read and write it through
 * caches. Each way is one constant of an enum.
 */
record PriceRow(Class<? extends Priced> type, long id, PriceHistory history) {

	/** A row that never changes. Reading it fixes the snapshot of a transaction. */
	static final long CONSTANT_ID = 0;

	static <T> T anyOf(List<T> choices, SplittableRandom random) {
		return choices.get(random.nextInt(choices.size()));
	}

	void insert(Shop shop) {
		shop.jdbc().update("insert into " + table() + " (id, price) values (?, 0)", this.id);
		this.history.note("row " + this.id + " of " + table() + " has the price 0");
	}

	/** Returns the caches that can hold the price. */
	List<Place> places() {
		return isCachedByHibernate() ? List.of(Place.values()) : List.of(Place.SPRING);
	}

	private boolean isCachedByHibernate() {
		return Article.class.isAssignableFrom(this.type);
	}

	private String table() {
		return this.type.getSimpleName();
	}

	/** Chooses a call. The same random numbers give the same call. */
	Call call(Shop shop, SplittableRandom random) {
		return new Call(this, shop, random);
	}

	enum Place {

		SPRING, ENTITY, COLLECTION, QUERY

	}

	/** Where a call can be held up. */
	enum Point {

		BEGUN, DATABASE_USED, CACHE_USED

	}

	enum Scope {

		NO_TRANSACTION, WEB_REQUEST, READ_UNCOMMITTED, READ_COMMITTED, REPEATABLE_READ, SERIALIZABLE

	}

	enum Load {

		CACHEABLE, CACHEABLE_SYNC, GET_WITH_LOADER, GET_THEN_PUT, GET_THEN_PUT_ON_FIELD, FUTURE, FUTURE_SYNC

	}

	enum Announcement {

		CACHE_EVICT, CACHE_PUT, SAVE_THEN_EVICT, SAVE_THEN_PUT, GET_SAVE_PUT_ON_FIELD

	}

	enum Update {

		SETTER, BULK, NATIVE

	}

	/** How a transaction around a write ends. */
	enum End {

		COMMIT, ROLLBACK_ONLY, EXCEPTION_AFTER_SAVE

	}

	@SuppressWarnings("serial")
	private static final class RefusedPriceException extends RuntimeException {

	}

	/** One call of an application, which runs on one thread. */
	static final class Call {

		private final PriceRow row;

		private final Shop shop;

		private final Load load;

		private final Announcement announcement;

		private final Update update;

		private final boolean findsFirst;

		private final boolean usesJpa;

		private final boolean readsAfterWrite;

		private final End end;

		private Scope scope;

		private Consumer<Point> pause = (point) -> {
		};

		private long begunNanos;

		private long price;

		private boolean committed;

		private volatile boolean loaded;

		private Call(PriceRow row, Shop shop, SplittableRandom random) {
			this.row = row;
			this.shop = shop;
			this.scope = anyOf(List.of(Scope.values()), random);
			Load load = anyOf(List.of(Load.values()), random);
			this.load = (load.compareTo(Load.FUTURE) < 0 || shop.supportsFutures()) ? load : Load.CACHEABLE;
			this.announcement = anyOf(List.of(Announcement.values()), random);
			this.update = anyOf(List.of(Update.values()), random);
			this.findsFirst = random.nextBoolean();
			this.usesJpa = random.nextInt(3) > 0;
			this.readsAfterWrite = random.nextInt(3) == 0;
			this.end = random.nextBoolean() ? End.COMMIT : anyOf(List.of(End.values()), random);
		}

		/** A task does not run in a web request. */
		Call inTask() {
			if (this.scope == Scope.WEB_REQUEST) {
				this.scope = Scope.NO_TRANSACTION;
			}
			return this;
		}

		Call pausing(Consumer<Point> pause) {
			this.pause = pause;
			return this;
		}

		/** Returns whether the cache of Spring has called the loader, on any thread. */
		boolean hasLoaded() {
			return this.loaded;
		}

		/** Reads one cache outside any transaction. */
		void readOnce(Place place) {
			read(place, System.nanoTime());
		}

		void read() {
			note("begins to read: " + this.scope + ", " + describeLoad());
			inScope(this::readAll, false);
			note("has read");
		}

		void write() {
			note("begins to write: " + this.scope + ", " + this.announcement + ", " + this.update
					+ (this.readsAfterWrite ? ", then reads " + describeLoad() : ""));
			inScope(() -> {
				announce();
				if (this.readsAfterWrite) {
					readAll();
				}
			}, this.end == End.ROLLBACK_ONLY);
			if (this.price > 0) {
				this.row.history.onWriteReturned(this.price, this.committed);
			}
			note((this.committed ? "has written " : "has rolled back ") + this.price);
		}

		private void readAll() {
			this.row.places().forEach((place) -> note(place + " is " + read(place, this.begunNanos)));
		}

		private String describeLoad() {
			return this.load + (this.usesJpa ? " from JPA" : " from JDBC");
		}

		private void inScope(Runnable work, boolean rollsBack) {
			this.begunNanos = System.nanoTime();
			Runnable body = () -> {
				this.shop.jdbc().queryForObject("select price from Uncached where id = ?", Long.class, CONSTANT_ID);
				if (this.findsFirst) {
					note("finds the entity with " + find().price);
				}
				this.pause.accept(Point.BEGUN);
				work.run();
				this.pause.accept(Point.CACHE_USED);
			};
			try {
				switch (this.scope) {
					case NO_TRANSACTION -> body.run();
					case WEB_REQUEST -> CompletableFuture.runAsync(body, this.shop::runInRequest).join();
					default -> inTransaction(body, rollsBack);
				}
			}
			catch (RefusedPriceException ex) {
				note("has thrown an exception before it could evict or put");
			}
			catch (RuntimeException ex) {
				// The class 40 of SQL states, and the conflict of MariaDB with a snapshot
				if (!(NestedExceptionUtils.getMostSpecificCause(ex) instanceof SQLException cause
						&& (String.valueOf(cause.getSQLState()).startsWith("40") || cause.getErrorCode() == 1020))) {
					throw ex;
				}
				note("has lost a conflict in the database");
			}
		}

		private void inTransaction(Runnable body, boolean rollsBack) {
			TransactionTemplate transaction = transaction();
			transaction.setIsolationLevelName("ISOLATION_" + this.scope);
			transaction.executeWithoutResult((status) -> {
				body.run();
				if (rollsBack) {
					status.setRollbackOnly();
				}
			});
		}

		private TransactionTemplate transaction() {
			return new TransactionTemplate(this.shop.context().getBean(PlatformTransactionManager.class));
		}

		private long read(Place place, long askedNanos) {
			long found = switch (place) {
				case SPRING -> load();
				case ENTITY -> find().price;
				case COLLECTION -> ((Article) find()).prices.stream().reduce(0L, Math::max);
				case QUERY -> this.shop.entities()
					.createQuery("select price from " + this.row.table() + " where id = :id", Long.class)
					.setParameter("id", this.row.id)
					.setHint(HibernateHints.HINT_CACHEABLE, true)
					.getSingleResult();
			};
			this.row.history.check(place + " on " + this.shop.name(), askedNanos, found);
			return found;
		}

		private long load() {
			long id = this.row.id;
			LongSupplier select = this::select;
			return switch (this.load) {
				case CACHEABLE -> this.shop.prices().get(id, select);
				case CACHEABLE_SYNC -> this.shop.prices().getOnce(id, select);
				case GET_WITH_LOADER -> cache().get(id, this::select);
				case GET_THEN_PUT -> getThenPut(cache());
				case GET_THEN_PUT_ON_FIELD -> getThenPut(this.shop.keptCache());
				case FUTURE -> this.shop.prices().getLater(id, select).join();
				case FUTURE_SYNC -> this.shop.prices().getLaterOnce(id, select).join();
			};
		}

		private long getThenPut(Cache cache) {
			Long found = cache.get(this.row.id, Long.class);
			if (found == null) {
				found = select();
				cache.put(this.row.id, found);
			}
			return found;
		}

		private long select() {
			long found = this.usesJpa ? find().price : Objects.requireNonNull(this.shop.jdbc()
				.queryForObject("select price from " + this.row.table() + " where id = ?", Long.class, this.row.id));
			this.loaded = true;
			note("loads " + found + " for " + describeLoad());
			this.pause.accept(Point.DATABASE_USED);
			return found;
		}

		private void announce() {
			long id = this.row.id;
			switch (this.announcement) {
				case CACHE_EVICT -> this.shop.prices().evict(id, this::save);
				case CACHE_PUT -> this.shop.prices().put(id, this::save);
				case SAVE_THEN_EVICT -> {
					save();
					cache().evict(id);
				}
				case SAVE_THEN_PUT -> {
					long saved = save();
					cache().put(id, saved);
				}
				case GET_SAVE_PUT_ON_FIELD -> {
					note((this.shop.keptCache().get(id) != null) ? "has a hit" : "has a miss");
					this.shop.keptCache().put(id, save());
				}
			}
		}

		/** Joins the transaction of the call, or commits one of its own. */
		private long save() {
			transaction().executeWithoutResult((status) -> {
				this.shop.jdbc()
					.queryForObject("select id from " + this.row.table() + " where id = ? for update", Long.class,
							this.row.id);
				this.price = this.row.history.nextPrice();
				TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

					@Override
					public void afterCommit() {
						Call.this.committed = true;
					}

				});
				update();
				this.shop.entities().flush();
			});
			note("has saved " + this.price);
			this.pause.accept(Point.DATABASE_USED);
			if (this.end == End.EXCEPTION_AFTER_SAVE && TransactionSynchronizationManager.isActualTransactionActive()) {
				if (this.readsAfterWrite) {
					readAll();
				}
				throw new RefusedPriceException();
			}
			return this.price;
		}

		private void update() {
			if (this.row.isCachedByHibernate()) {
				((Article) find()).prices.add(this.price);
			}
			String statement = "update " + this.row.table() + " set price = " + this.price + " where id = "
					+ this.row.id;
			switch (this.update) {
				case SETTER -> find().price = this.price;
				case BULK -> this.shop.entities().createQuery(statement).executeUpdate();
				// Without the class, Hibernate would empty the regions of all other races
				case NATIVE -> this.shop.entities()
					.createNativeQuery(statement)
					.unwrap(NativeQuery.class)
					.addSynchronizedEntityClass(this.row.type)
					.executeUpdate();
			}
		}

		private Priced find() {
			return this.shop.entities().find(this.row.type, this.row.id);
		}

		private Cache cache() {
			return this.shop.manager().getCache("prices");
		}

		private void note(String text) {
			this.row.history.note(this.shop.name() + " [" + Thread.currentThread().getName() + "] " + text);
		}

	}

}
