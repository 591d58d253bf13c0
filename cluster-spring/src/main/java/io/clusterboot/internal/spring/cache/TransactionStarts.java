package io.clusterboot.internal.spring.cache;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.WeakHashMap;

import io.clusterboot.internal.spring.transactions.ReactiveTransactions;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Notes the {@link Versions version} at the start of each transaction. Only an
 * application with {@code spring-tx} loads this class.
 */
final class TransactionStarts {

	/** A listener cannot tell which code a reactive transaction belongs to. */
	private static final Map<TransactionExecution, Long> openReactive = Collections
		.synchronizedMap(new WeakHashMap<>());

	/** A search among the synchronizations would slow a transaction with many loads. */
	private static final ThreadLocal<@Nullable Long> ofThread = new ThreadLocal<>();

	private TransactionStarts() {
	}

	static void observe(Object bean) {
		if (bean instanceof ConfigurableTransactionManager manager) {
			// The application's own collection may be immutable
			List<TransactionExecutionListener> listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
			listeners.add(0, (bean instanceof PlatformTransactionManager) ? new OfThreads() : new OfOperators());
			manager.setTransactionExecutionListeners(listeners);
		}
	}

	static OptionalLong find() {
		if (TransactionSynchronizationManager.isSynchronizationActive()) {
			if (Objects.equals(TransactionSynchronizationManager.getCurrentTransactionIsolationLevel(),
					TransactionDefinition.ISOLATION_READ_UNCOMMITTED)) {
				// No eviction follows the rollback of what it reads, so it stores nothing
				return OptionalLong.of(Versions.FIRST - 1);
			}
			Long version = ofThread.get();
			return (version != null) ? OptionalLong.of(version) : OptionalLong.empty();
		}
		if (ReactiveTransactions.current(null) != null) {
			return List.copyOf(openReactive.values()).stream().mapToLong(Long::longValue).min();
		}
		// After its completion, a transaction still has its persistence context
		return TransactionSynchronizationManager.isActualTransactionActive() ? OptionalLong.empty()
				: OptionalLong.of(Versions.current());
	}

	/** Spring suspends and resumes it with its transaction. */
	private record Start(long version) implements TransactionSynchronization {

		@Override
		public void suspend() {
			ofThread.remove();
		}

		@Override
		public void resume() {
			ofThread.set(this.version);
		}

		@Override
		public void afterCompletion(int status) {
			suspend();
		}

	}

	private static final class OfThreads implements TransactionExecutionListener {

		@Override
		public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
			if (failure == null && transaction.isNewTransaction()
					&& TransactionSynchronizationManager.isSynchronizationActive()) {
				Start start = new Start(Versions.next());
				TransactionSynchronizationManager.registerSynchronization(start);
				start.resume();
			}
		}

	}

	private static final class OfOperators implements TransactionExecutionListener {

		@Override
		public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
			if (failure == null) {
				openReactive.put(transaction, Versions.next());
			}
		}

		@Override
		public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
			openReactive.remove(transaction);
		}

		@Override
		public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
			openReactive.remove(transaction);
		}

	}

}
