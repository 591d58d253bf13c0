package io.clusterboot.internal.spring.entities;

import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicLong;

import io.clusterboot.internal.spring.transactions.Transaction;
import io.clusterboot.internal.spring.transactions.Transaction.Outcome;
import io.clusterboot.internal.spring.transactions.Transaction.Stage;
import io.clusterboot.internal.spring.transactions.TransactionObserver;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.transaction.ReactiveTransaction;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.TransactionManager;
import org.springframework.web.context.request.RequestContextHolder;

/**
 * Tells the entities of one application of its rollbacks. It needs spring-tx.
 * <p>
 * A transaction that begins on the thread of a turn belongs to that turn. Any other one
 * that writes may be work that a turn has handed over, so it counts for each turn that
 * lasts from its beginning to its rollback. Such transactions are numbered, and a turn
 * only compares two numbers.
 */
final class Rollbacks {

	private static final boolean WEB = EntityClass
		.isPresent("org.springframework.web.context.request.RequestContextHolder");

	private static final ThreadLocal<@Nullable EntityTransactions> IN_TURN = new ThreadLocal<>();

	private final Listener listener = new Listener();

	private final AtomicLong begun = new AtomicLong();

	private final AtomicLong lastUndone = new AtomicLong();

	private final AtomicLong lastUndoneOutsideRequests = new AtomicLong();

	Rollbacks(BeanFactory beans) {
		beans.getBeanProvider(TransactionManager.class).forEach(this::observe);
	}

	/** Observes an object if it is a transaction manager. */
	void observe(@Nullable Object candidate) {
		TransactionObserver.appendListener(candidate, this.listener);
	}

	/**
	 * Gives the current thread to a turn, and returns the number that marks its start.
	 */
	long enter(EntityTransactions entity) {
		IN_TURN.set(entity);
		return this.begun.get();
	}

	void leave() {
		IN_TURN.set(null);
	}

	/**
	 * Returns whether a transaction outside all turns has begun and rolled back since
	 * {@link #enter}.
	 * @param asynchronous whether the turn continues on the thread that completes its
	 * result. Otherwise the thread of a web request never works for it.
	 */
	boolean anySince(long start, boolean asynchronous) {
		return (asynchronous ? this.lastUndone : this.lastUndoneOutsideRequests).get() > start;
	}

	/** Separate, so that a bean can refer to the outer class without spring-tx. */
	private final class Listener implements TransactionExecutionListener {

		/** The keys are weak, because a transaction may be abandoned without an end. */
		private final Map<TransactionExecution, Runnable> onRollback = Collections.synchronizedMap(new WeakHashMap<>());

		/** A reactive transaction may have left its thread when it has begun. */
		@Override
		public void beforeBegin(TransactionExecution execution) {
			EntityTransactions entity = IN_TURN.get();
			if (entity != null) {
				this.onRollback.put(execution, entity.onBegin(execution));
			}
			else if (!execution.isReadOnly()) {
				long number = Rollbacks.this.begun.incrementAndGet();
				boolean ofRequest = WEB && RequestContextHolder.getRequestAttributes() != null;
				this.onRollback.put(execution, () -> {
					Rollbacks.this.lastUndone.accumulateAndGet(number, Math::max);
					Rollbacks.this.lastUndoneOutsideRequests.accumulateAndGet(ofRequest ? 0 : number, Math::max);
				});
			}
		}

		@Override
		public void afterBegin(TransactionExecution execution, @Nullable Throwable failure) {
			Runnable action = this.onRollback.get(execution);
			Transaction transaction = (action != null && failure == null && !(execution instanceof ReactiveTransaction))
					? Transaction.ofThread() : null;
			if (action != null && transaction != null) {
				transaction.join(Stage.ENTITIES, this, () -> new Savepoints(action));
			}
		}

		@Override
		public void afterCommit(TransactionExecution execution, @Nullable Throwable failure) {
			Runnable action = this.onRollback.remove(execution);
			if (action != null && failure != null) {
				action.run();
			}
		}

		/** A call that cancels its transaction ends without waiting for the rollback. */
		@Override
		public void beforeRollback(TransactionExecution execution) {
			afterRollback(execution, null);
		}

		@Override
		public void afterRollback(TransactionExecution execution, @Nullable Throwable failure) {
			Runnable action = this.onRollback.remove(execution);
			if (action != null) {
				action.run();
			}
		}

	}

	/** A listener is not notified of a rollback to a savepoint that code has created. */
	private record Savepoints(Runnable onRollback) implements Transaction.Participant {

		@Override
		public void onRollbackTo(Object savepoint) {
			this.onRollback.run();
		}

		@Override
		public void afterCompletion(Outcome outcome) {
			// the listener reports the end
		}

	}

}
