package io.clusterboot.internal.spring.cache;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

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
		return PRESENT && Synchronization.isPossible();
	}

	/** Runs an action at the end of the {@link #isActive active} transaction. */
	static void defer(Completion action) {
		Synchronization.register(action);
	}

	/**
	 * Replaces a cache, or the cache inside a transaction-aware decorator. Outside it, a
	 * view would check a put long before the decorator performs it.
	 */
	static Cache replaceTarget(Cache cache, CacheView replacement) {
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

	/**
	 * Spring's decorator stores a synchronized load at once, but drops the evictions of a
	 * transaction that is rolled back. A value that was never committed would remain.
	 */
	private static final class Decorator extends TransactionAwareCacheDecorator {

		private final CacheView view;

		private Decorator(CacheView view) {
			super(view);
			this.view = view;
		}

		static Cache of(CacheView view) {
			return new Decorator(view);
		}

		static boolean isInstance(Cache cache) {
			return cache.getClass() == TransactionAwareCacheDecorator.class || cache instanceof Decorator;
		}

		static Cache unwrap(Cache decorator) {
			return ((TransactionAwareCacheDecorator) decorator).getTargetCache();
		}

		@Override
		public <T> @Nullable T get(Object key, Callable<T> valueLoader) {
			return super.get(key, () -> {
				evictAfterRollback(key);
				return valueLoader.call();
			});
		}

		@Override
		public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> valueLoader) {
			return super.retrieve(key, () -> {
				evictAfterRollback(key);
				return valueLoader.get();
			});
		}

		private void evictAfterRollback(Object key) {
			if (!isActive()) {
				return;
			}
			defer((committed) -> {
				if (!committed) {
					this.view.evictLocally(key);
				}
			});
		}

	}

}
