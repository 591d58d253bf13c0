package io.clusterboot.internal.spring.cache;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.WeakHashMap;

import io.clusterboot.internal.spring.transactions.ReactiveTransactions;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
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
			return TransactionSynchronizationManager.getSynchronizations()
				.stream()
				.filter(Start.class::isInstance)
				.mapToLong((start) -> ((Start) start).version())
				.min();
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
	}

	private static final class OfThreads implements TransactionExecutionListener {

		@Override
		public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
			if (failure == null && transaction.isNewTransaction()
					&& TransactionSynchronizationManager.isSynchronizationActive()) {
				TransactionSynchronizationManager.registerSynchronization(new Start(Versions.current()));
			}
		}

	}

	private static final class OfOperators implements TransactionExecutionListener {

		@Override
		public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
			if (failure == null) {
				openReactive.put(transaction, Versions.current());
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
