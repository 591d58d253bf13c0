package io.clusterboot.spring.autoconfigure.guest;

import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import io.clusterboot.spring.autoconfigure.guest.Market.Revised;
import io.clusterboot.spring.autoconfigure.guest.Market.Sku;
import reactor.core.publisher.Mono;

import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.reactive.TransactionalOperator;

import static io.clusterboot.spring.autoconfigure.guest.RandomProgram.cache;

/**
 * A cached value of any size and key, which one replica revises in any way. In the end,
 * each replica must read the committed edition, and know only of a committed revision. It
 * has a cache of its own, so that no other step hides a stale value by a clearing.
 */
final class RandomCatalog {

	private final String name;

	private final List<ApplicationContext> replicas;

	private final ApplicationContext writer;

	private final Object key;

	private final int rows;

	private final Write write;

	private final Scope scope;

	private final boolean loadsByHand;

	/** Stands for the row in the database. */
	private int edition = 1;

	private int loads;

	RandomCatalog(Choices any, String name, List<ApplicationContext> replicas) {
		this.name = name;
		this.replicas = replicas;
		this.writer = any.among(replicas);
		this.key = any.<Object>of(7, "spring", new SimpleKey("spring", 7L), Locale.ITALY, new Sku(7));
		this.rows = any.of(1, 50, 800, 5000);
		this.write = any.of(Write.values());
		this.scope = any.of(Scope.values());
		this.loadsByHand = any.of(true, false, false);
	}

	void revise() {
		boolean misses = this.write == Write.PUT_AFTER_MISS || this.write == Write.PUT_IF_ABSENT;
		(misses ? others() : this.replicas).forEach(this::read);
		this.scope.run(this.writer, () -> {
			write(cache(this.writer, this.name));
			this.writer.publishEvent(new Revised(this.name));
		});
		if (!this.scope.commits()) {
			this.edition = 1;
		}
	}

	private void write(Cache cache) {
		this.edition += (this.write != Write.NONE) ? 1 : 0;
		switch (this.write) {
			case NONE -> read(this.writer);
			case EVICT -> cache.evict(this.key);
			case PUT -> cache.put(this.key, content());
			case PUT_AFTER_HIT, PUT_AFTER_MISS -> {
				cache.get(this.key);
				cache.put(this.key, content());
			}
			case PUT_IF_ABSENT -> cache.putIfAbsent(this.key, content());
		}
	}

	/** Looks without a load, which could evict the stale value of another replica. */
	boolean isStale() {
		return this.replicas.stream()
			.map((replica) -> cache(replica, this.name).get(this.key, Content.class))
			.anyMatch((cached) -> cached != null && cached.edition() != this.edition);
	}

	void check(Deviations deviations) {
		String check = "stale catalog after " + (this.scope.commits() ? this.write : this.scope);
		deviations.expect(check, this, isStale(), false);
		for (int round = 0; round < 10; round++) {
			this.replicas
				.forEach((replica) -> deviations.expect(check, this, read(replica).edition() != this.edition, false));
		}
		int writes = (this.write != Write.NONE) ? 1 : 0;
		int bound = this.replicas.size() * (1 + writes * RandomProgram.LOADS_FOR_A_WRITE);
		deviations.expect("excess loads of a catalog", this, Math.max(this.loads - bound, 0), 0);
		for (ApplicationContext other : others()) {
			deviations.expect("events after " + this.scope, this, other.getBean(Market.class).revisionsOf(this.name),
					this.scope.commits() ? 1 : 0);
		}
	}

	private List<ApplicationContext> others() {
		return this.replicas.stream().filter((replica) -> !replica.equals(this.writer)).toList();
	}

	private Content read(ApplicationContext replica) {
		return this.loadsByHand ? RandomProgram.getThenPut(replica, this.name, this.key, this::load)
				: cache(replica, this.name).get(this.key, this::load);
	}

	private Content load() {
		this.loads++;
		return content();
	}

	private Content content() {
		return new Content(IntStream.range(0, this.rows).mapToObj((row) -> new Row(row, "item " + row)).toList(),
				this.edition);
	}

	@Override
	public String toString() {
		return "%s of %d rows in %s, a key of type %s, and loads by %s".formatted(this.write, this.rows, this.scope,
				this.key.getClass().getSimpleName(), this.loadsByHand ? "hand" : "a loader");
	}

	/** Editions differ only at the end, which a partial comparison misses. */
	record Content(List<Row> rows, int edition) {
	}

	record Row(int item, String name) {
	}

	enum Write {

		NONE, EVICT, PUT, PUT_AFTER_HIT, PUT_AFTER_MISS, PUT_IF_ABSENT

	}

	enum Scope {

		NO_TRANSACTION, COMMIT, ROLLBACK, REACTIVE_COMMIT, REACTIVE_ROLLBACK;

		boolean commits() {
			return this != ROLLBACK && this != REACTIVE_ROLLBACK;
		}

		void run(ApplicationContext replica, Runnable work) {
			Consumer<TransactionExecution> body = (transaction) -> {
				work.run();
				if (!commits()) {
					transaction.setRollbackOnly();
				}
			};
			switch (this) {
				case NO_TRANSACTION -> work.run();
				case COMMIT, ROLLBACK -> RandomProgram.template(replica).executeWithoutResult(body::accept);
				case REACTIVE_COMMIT, REACTIVE_ROLLBACK ->
					TransactionalOperator.create(replica.getBean(ReactiveTransactionManager.class))
						.execute((transaction) -> Mono.fromRunnable(() -> body.accept(transaction)))
						.blockLast();
			}
		}

	}

}
