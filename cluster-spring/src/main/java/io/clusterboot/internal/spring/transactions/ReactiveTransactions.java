package io.clusterboot.internal.spring.transactions;

import java.util.function.IntConsumer;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.Ordered;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.util.ClassUtils;

/**
 * Gives plain method calls inside an operator of Reactor access to the reactive
 * transaction of that operator. Reactor and {@code spring-tx} may be absent.
 */
public final class ReactiveTransactions {

	private static final boolean PRESENT = Stream
		.of("reactor.core.publisher.Mono", "org.springframework.transaction.ReactiveTransactionManager")
		.allMatch((name) -> ClassUtils.isPresent(name, ReactiveTransactions.class.getClassLoader()));

	private ReactiveTransactions() {
	}

	/**
	 * Follows the transactions of the operators that are assembled from now on, if the
	 * application has reactive transactions. It creates no bean.
	 * @return an action that ends this
	 */
	public static Runnable follow(ListableBeanFactory beans) {
		return (PRESENT && Transaction.isPossibleWith(beans)) ? TransactionSubscriber.install() : () -> {
		};
	}

	/**
	 * Returns the transaction of the current code, if it has not completed.
	 * @param source the source of an application event, which may name the transaction
	 */
	public static @Nullable Transaction current(@Nullable Object source) {
		return PRESENT ? Transaction.find(source) : null;
	}

	/** A reactive transaction. */
	public static final class Transaction {

		private final TransactionContext context;

		private Transaction(TransactionContext context) {
			this.context = context;
		}

		private static boolean isPossibleWith(ListableBeanFactory beans) {
			return Stream.of(ReactiveTransactionManager.class, TransactionalOperator.class)
				.anyMatch((type) -> BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type, true,
						false).length > 0);
		}

		private static @Nullable Transaction find(@Nullable Object source) {
			TransactionContext context = (source instanceof TransactionContext named) ? named
					: TransactionSubscriber.current();
			return (context != null && context.isActualTransactionActive() && context.getSynchronizations() != null)
					? new Transaction(context) : null;
		}

		/**
		 * Runs an action after the commit or the rollback, before the transactional
		 * listeners, and usually on an event loop.
		 * @param action receives a status of {@link TransactionSynchronization}
		 */
		public void afterCompletion(IntConsumer action) {
			// Operators of one transaction may run in parallel.
			synchronized (this.context) {
				try {
					new TransactionSynchronizationManager(this.context).registerSynchronization(new Completion(action));
					return;
				}
				catch (IllegalStateException completed) {
					// Another thread has just completed it, as after a cancellation.
				}
			}
			action.accept(TransactionSynchronization.STATUS_UNKNOWN);
		}

	}

	/** Not a record, because Spring keeps only one of several equal synchronizations. */
	private static final class Completion implements TransactionSynchronization, Ordered {

		private final IntConsumer action;

		private Completion(IntConsumer action) {
			this.action = action;
		}

		@Override
		public int getOrder() {
			return HIGHEST_PRECEDENCE;
		}

		@Override
		public Mono<Void> afterCompletion(int status) {
			return Mono.fromRunnable(() -> this.action.accept(status));
		}

	}

}
