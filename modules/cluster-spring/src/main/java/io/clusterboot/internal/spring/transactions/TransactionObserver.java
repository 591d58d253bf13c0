package io.clusterboot.internal.spring.transactions;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import org.jspecify.annotations.Nullable;

import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.ReactiveTransaction;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The one listener of transaction managers, and the one synchronization of a thread's
 * transaction. Only an application with {@code spring-tx} loads this class.
 */
public final class TransactionObserver implements TransactionExecutionListener {

	private static final TransactionObserver INSTANCE = new TransactionObserver();

	/** A search among the synchronizations would slow a transaction that has many. */
	private static final ThreadLocal<@Nullable Synchronization> CURRENT = new ThreadLocal<>();

	private static final ThreadLocal<@Nullable Transaction> COMPLETING = new ThreadLocal<>();

	private TransactionObserver() {
	}

	/** Observes the transactions of an object from their start, if it is a manager. */
	public static void observe(@Nullable Object candidate) {
		addListener(candidate, INSTANCE);
	}

	static void addListener(@Nullable Object candidate, TransactionExecutionListener listener) {
		addListener(candidate, listener, true);
	}

	/**
	 * Adds a listener that uses the {@link Transaction}, and so must follow the observer.
	 */
	public static void appendListener(@Nullable Object candidate, TransactionExecutionListener listener) {
		addListener(candidate, listener, false);
	}

	private static void addListener(@Nullable Object candidate, TransactionExecutionListener listener, boolean first) {
		if (candidate instanceof ConfigurableTransactionManager manager) {
			synchronized (manager) {
				// Other threads iterate over the present listeners, which may be
				// immutable
				List<TransactionExecutionListener> listeners = new CopyOnWriteArrayList<>(
						manager.getTransactionExecutionListeners());
				if (!listeners.contains(listener)) {
					listeners.add(first ? 0 : listeners.size(), listener);
					manager.setTransactionExecutionListeners(listeners);
				}
			}
		}
	}

	static @Nullable Transaction current() {
		if (!TransactionSynchronizationManager.isSynchronizationActive()
				|| !TransactionSynchronizationManager.isActualTransactionActive()) {
			return null;
		}
		Synchronization current = CURRENT.get();
		if (current == null || current.ended) {
			current = TransactionSynchronizationManager.getSynchronizations()
				.stream()
				.filter(Synchronization.class::isInstance)
				.map(Synchronization.class::cast)
				.findFirst()
				.orElseGet(() -> register(false));
			current.resume();
		}
		return current.transaction;
	}

	static @Nullable Transaction completing() {
		return TransactionSynchronizationManager.isActualTransactionActive() ? COMPLETING.get() : null;
	}

	private static Synchronization register(boolean observed) {
		Synchronization created = new Synchronization(observed);
		TransactionSynchronizationManager.registerSynchronization(created);
		return created;
	}

	@Override
	public void afterBegin(TransactionExecution execution, @Nullable Throwable failure) {
		if (failure != null || execution instanceof ReactiveTransaction) {
			return;
		}
		// A manager without synchronization may run inside the transaction of another
		if (execution instanceof DefaultTransactionStatus status && status.isNewSynchronization()) {
			register(true).resume();
		}
	}

	@Override
	public void afterCommit(TransactionExecution execution, @Nullable Throwable failure) {
		COMPLETING.remove();
	}

	@Override
	public void afterRollback(TransactionExecution execution, @Nullable Throwable failure) {
		COMPLETING.remove();
	}

	/**
	 * It ends in {@code afterCompletion}, because a transaction-aware cache and a
	 * listener still take part during {@code afterCommit}.
	 */
	private static final class Synchronization implements TransactionSynchronization {

		private final Transaction transaction = new Transaction(
				TransactionSynchronizationManager.isCurrentTransactionReadOnly(),
				TransactionSynchronizationManager.getCurrentTransactionIsolationLevel());

		/** The thread on which the listener follows, if any. */
		private final @Nullable Thread observedOn;

		private volatile boolean ended;

		private Synchronization(boolean observed) {
			this.observedOn = observed ? Thread.currentThread() : null;
		}

		@Override
		public int getOrder() {
			return HIGHEST_PRECEDENCE;
		}

		@Override
		public void suspend() {
			CURRENT.remove();
		}

		@Override
		public void resume() {
			CURRENT.set(this);
		}

		@Override
		public void savepoint(Object savepoint) {
			this.transaction.participants().forEach((participant) -> participant.onSavepoint(savepoint));
		}

		@Override
		public void savepointRollback(Object savepoint) {
			this.transaction.participants().forEach((participant) -> participant.onRollbackTo(savepoint));
		}

		@Override
		public void beforeCommit(boolean readOnly) {
			this.transaction.participants().forEach(Transaction.Participant::beforeCommit);
		}

		/** JTA may complete the transaction later, or on another thread. */
		@Override
		public void beforeCompletion() {
			suspend();
		}

		@Override
		public void afterCompletion(int status) {
			this.ended = true;
			suspend();
			if (this.observedOn == Thread.currentThread()) {
				COMPLETING.set(this.transaction);
			}
			this.transaction.complete(status);
		}

	}

}
