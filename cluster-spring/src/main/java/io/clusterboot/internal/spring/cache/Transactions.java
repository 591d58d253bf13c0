package io.clusterboot.internal.spring.cache;

import java.util.OptionalLong;

import io.clusterboot.internal.spring.transactions.ReactiveTransactions;

import org.springframework.cache.Cache;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.core.Ordered;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Access to Spring's transactions, whose libraries may be absent.
 */
final class Transactions {

	private static final boolean PRESENT = ClassUtils.isPresent(
			"org.springframework.transaction.support.TransactionSynchronizationManager",
			Transactions.class.getClassLoader());

	private static final boolean DECORATOR_PRESENT = PRESENT
			&& ClassUtils.isPresent("org.springframework.cache.transaction.TransactionAwareCacheDecorator",
					Transactions.class.getClassLoader());

	private Transactions() {
	}

	static boolean isActive() {
		return (PRESENT && Synchronization.isPossible()) || ReactiveTransactions.current(null) != null;
	}

	/** Notes the starts of the transactions of a bean, if it is their manager. */
	static void observe(Object bean) {
		if (PRESENT) {
			TransactionStarts.observe(bean);
		}
	}

	/**
	 * Returns a {@link Versions version} that does not follow the start of the current
	 * transaction, if any. It is empty if that start is unknown.
	 */
	static OptionalLong start() {
		return PRESENT ? TransactionStarts.find() : OptionalLong.of(Versions.current());
	}

	/** Runs an action at the end of the {@link #isActive active} transaction. */
	static void defer(Completion action) {
		ReactiveTransactions.Transaction reactive = ReactiveTransactions.current(null);
		if (Synchronization.isPossible()) {
			Synchronization.register(action);
		}
		else if (reactive != null) {
			reactive.afterCompletion((status) -> action.run(status == TransactionSynchronization.STATUS_COMMITTED));
		}
		else {
			// Another thread has just completed the reactive transaction
			action.run(false);
		}
	}

	/**
	 * Replaces a cache, or the cache inside a transaction-aware decorator. Outside it, a
	 * view would check a put long before the decorator performs it.
	 */
	static Cache replaceTarget(Cache cache, Cache replacement) {
		return isDecorator(cache) ? Decorator.of(replacement) : replacement;
	}

	static Cache targetOf(Cache cache) {
		return isDecorator(cache) ? targetOf(Decorator.unwrap(cache)) : cache;
	}

	private static boolean isDecorator(Cache cache) {
		return DECORATOR_PRESENT && Decorator.isInstance(cache);
	}

	@FunctionalInterface
	interface Completion {

		/**
		 * Runs after the transaction.
		 * @param committed whether the work before the registration is known to be
		 * committed
		 */
		void run(boolean committed);

	}

	/**
	 * Uses {@code afterCompletion}, because a transaction-aware cache writes during
	 * {@code afterCommit}, when it is too late to register for that phase.
	 */
	private static final class Synchronization implements TransactionSynchronization {

		private final Completion action;

		private boolean partlyRolledBack;

		private Synchronization(Completion action) {
			this.action = action;
		}

		static boolean isPossible() {
			return TransactionSynchronizationManager.isSynchronizationActive()
					&& TransactionSynchronizationManager.isActualTransactionActive();
		}

		static void register(Completion action) {
			TransactionSynchronizationManager.registerSynchronization(new Synchronization(action));
		}

		/** Slow listeners of the transaction do not delay the invalidation. */
		@Override
		public int getOrder() {
			return Ordered.HIGHEST_PRECEDENCE;
		}

		@Override
		public void savepointRollback(Object savepoint) {
			this.partlyRolledBack = true;
		}

		@Override
		public void afterCompletion(int status) {
			this.action.run(status == STATUS_COMMITTED && !this.partlyRolledBack);
		}

	}

	/** Separate, as the decorator's library may be absent. */
	private static final class Decorator {

		static Cache of(Cache view) {
			return new TransactionAwareCacheDecorator(view);
		}

		static boolean isInstance(Cache cache) {
			return cache.getClass() == TransactionAwareCacheDecorator.class;
		}

		static Cache unwrap(Cache decorator) {
			return ((TransactionAwareCacheDecorator) decorator).getTargetCache();
		}

	}

}
