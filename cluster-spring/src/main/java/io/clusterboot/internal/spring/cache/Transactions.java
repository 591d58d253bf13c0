package io.clusterboot.internal.spring.cache;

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

	private static final String DECORATOR = "org.springframework.cache.transaction.TransactionAwareCacheDecorator";

	private Transactions() {
	}

	/** Returns whether this thread has a transaction, whose end then runs the action. */
	static boolean defer(Completion action) {
		return PRESENT && Synchronization.register(action);
	}

	/**
	 * Replaces a cache, or the cache inside a transaction-aware decorator. Outside it, a
	 * view would check a put long before the decorator performs it.
	 */
	static Cache replaceTarget(Cache cache, Cache replacement) {
		return isDecorator(cache) ? Decorators.decorate(replacement) : replacement;
	}

	static Cache targetOf(Cache cache) {
		return isDecorator(cache) ? Decorators.targetOf(cache) : cache;
	}

	private static boolean isDecorator(Cache cache) {
		return cache.getClass().getName().equals(DECORATOR);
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

		static boolean register(Completion action) {
			if (!TransactionSynchronizationManager.isSynchronizationActive()
					|| !TransactionSynchronizationManager.isActualTransactionActive()) {
				return false;
			}
			TransactionSynchronizationManager.registerSynchronization(new Synchronization(action));
			return true;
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

	private static final class Decorators {

		static Cache decorate(Cache target) {
			return new TransactionAwareCacheDecorator(target);
		}

		static Cache targetOf(Cache decorator) {
			return Transactions.targetOf(((TransactionAwareCacheDecorator) decorator).getTargetCache());
		}

	}

}
