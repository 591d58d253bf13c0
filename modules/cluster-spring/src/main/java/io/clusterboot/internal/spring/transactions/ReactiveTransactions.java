package io.clusterboot.internal.spring.transactions;

import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import io.clusterboot.internal.spring.transactions.OpenTransactions.Unseen;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Hooks;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.util.ClassUtils;

/**
 * Finds the reactive {@link Transaction} of plain method calls. It is in the context of
 * Reactor, so a call has it only with automatic context propagation, or below a publisher
 * that is {@link #bind bound}. Reactor and {@code spring-tx} may be absent.
 */
public final class ReactiveTransactions {

	private static final boolean PRESENT = Transaction.SUPPORTED
			&& ClassUtils.isPresent("reactor.core.publisher.Mono", ReactiveTransactions.class.getClassLoader());

	private static final boolean COROUTINES_PRESENT = ClassUtils.isPresent("kotlinx.coroutines.reactor.MonoKt",
			ReactiveTransactions.class.getClassLoader());

	private ReactiveTransactions() {
	}

	/** Returns whether the application has reactive transactions. It creates no bean. */
	public static boolean arePossibleWith(ListableBeanFactory beans) {
		return PRESENT && Synchronization.isPossibleWith(beans);
	}

	/** Lets context propagation carry the transactions, should the user enable it. */
	public static void registerAccessor(ListableBeanFactory beans) {
		if (arePossibleWith(beans) && CurrentContext.PROPAGATION_PRESENT) {
			CurrentContext.Accessor.register();
		}
	}

	/**
	 * Enables automatic context propagation, if the application has reactive
	 * transactions. Nothing disables it again, because other code in the JVM may have
	 * enabled it too, and Reactor does not count its users.
	 * @param feature what needs it, for the message of a failure
	 * @throws MissingContextPropagationException without its library
	 */
	public static void propagate(ListableBeanFactory beans, String feature) {
		if (arePossibleWith(beans)) {
			if (!CurrentContext.PROPAGATION_PRESENT) {
				throw new MissingContextPropagationException(feature);
			}
			CurrentContext.Accessor.register();
			Hooks.enableAutomaticContextPropagation();
		}
	}

	/**
	 * Lets the subscribers of a {@code Mono} or a {@code Flux} find their transaction.
	 */
	public static @Nullable Object bind(@Nullable Object result, Class<?> declared) {
		Object bound = PRESENT ? CurrentContext.bind(result) : result;
		return declared.isInstance(bound) ? bound : result;
	}

	static @Nullable Transaction current() {
		return PRESENT ? Synchronization.find(CurrentContext.get()) : null;
	}

	/**
	 * Returns whether the current code sees a context, even one without a transaction.
	 */
	public static boolean haveContext() {
		return PRESENT && CurrentContext.get() != null;
	}

	/**
	 * Returns a transaction, if it has not completed.
	 * @param source may be a {@code TransactionContext}, as for the events of Spring's
	 * {@code TransactionalEventPublisher}
	 */
	public static @Nullable Transaction of(@Nullable Object source) {
		return PRESENT ? Synchronization.find(source) : null;
	}

	/**
	 * Reports the transactions that their code may not see, if an object is a reactive
	 * manager.
	 */
	public static void observe(Object candidate, OpenTransactions open, @Nullable ClassLoader loader) {
		if (PRESENT) {
			Listener.addTo(candidate, open, loader);
		}
	}

	/** Does the same for all managers that are beans, and creates them. */
	public static void observeAll(ApplicationContext context, OpenTransactions open) {
		if (PRESENT) {
			BeanFactoryUtils.beansOfTypeIncludingAncestors(context, ReactiveTransactionManager.class, false, false)
				.values()
				.forEach((manager) -> Listener.addTo(manager, open, context.getClassLoader()));
		}
	}

	private record Listener(OpenTransactions open,
			Function<String, Unseen> withoutElement) implements TransactionExecutionListener {

		static void addTo(Object candidate, OpenTransactions open, @Nullable ClassLoader loader) {
			if (candidate instanceof ReactiveTransactionManager) {
				TransactionObserver.addListener(candidate, new Listener(open, COROUTINES_PRESENT
						? TransactionalCoroutines.withoutElement(loader) : (name) -> Unseen.NOWHERE));
			}
		}

		@Override
		public void afterBegin(TransactionExecution execution, @Nullable Throwable failure) {
			// A pipeline that is older than automatic propagation has no context here
			Unseen where = (Hooks.isAutomaticContextPropagationEnabled() && haveContext())
					? this.withoutElement.apply(execution.getTransactionName()) : Unseen.ANYWHERE;
			if (failure == null && !execution.isReadOnly() && where != Unseen.NOWHERE) {
				this.open.onBegin(execution, where);
			}
		}

		@Override
		public void afterCommit(TransactionExecution execution, @Nullable Throwable failure) {
			this.open.onEnd(execution, (failure != null) ? TransactionSynchronization.STATUS_UNKNOWN
					: TransactionSynchronization.STATUS_COMMITTED);
		}

		@Override
		public void afterRollback(TransactionExecution execution, @Nullable Throwable failure) {
			this.open.onEnd(execution, TransactionSynchronization.STATUS_ROLLED_BACK);
		}

	}

	/** It runs before the transactional listeners, and usually on an event loop. */
	private record Synchronization(Transaction transaction) implements TransactionSynchronization, Ordered {

		static boolean isPossibleWith(ListableBeanFactory beans) {
			return Stream.of(ReactiveTransactionManager.class, TransactionalOperator.class)
				.anyMatch((type) -> BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type, true,
						false).length > 0);
		}

		static @Nullable Transaction find(@Nullable Object source) {
			if (!(source instanceof TransactionContext context)) {
				return null;
			}
			synchronized (context) {
				Set<TransactionSynchronization> registered = context.getSynchronizations();
				if (registered == null || !context.isActualTransactionActive()) {
					return null;
				}
				for (TransactionSynchronization other : registered) {
					if (other instanceof Synchronization own) {
						return own.transaction;
					}
				}
				Transaction created = new Transaction(context.isCurrentTransactionReadOnly(),
						context.getCurrentTransactionIsolationLevel());
				try {
					new TransactionSynchronizationManager(context)
						.registerSynchronization(new Synchronization(created));
				}
				catch (IllegalStateException completed) {
					// Another thread has just completed it, as after a cancellation.
					created.complete(STATUS_UNKNOWN);
				}
				return created;
			}
		}

		@Override
		public int getOrder() {
			return HIGHEST_PRECEDENCE;
		}

		@Override
		public Mono<Void> afterCompletion(int status) {
			return Mono.fromRunnable(() -> this.transaction.complete(status));
		}

	}

}
