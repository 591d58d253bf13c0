package io.clusterboot.internal.spring.cache;

import io.clusterboot.internal.spring.transactions.Transaction;

import org.springframework.cache.Cache;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.util.ClassUtils;

/** Access to Spring's transaction-aware decorator, whose library may be absent. */
final class Decorators {

	private static final boolean PRESENT = Transaction.SUPPORTED && ClassUtils.isPresent(
			"org.springframework.cache.transaction.TransactionAwareCacheDecorator", Decorators.class.getClassLoader());

	private Decorators() {
	}

	/**
	 * Replaces a cache, or the cache inside a decorator. Outside it, a view would check a
	 * put long before the decorator performs it.
	 */
	static Cache replaceTarget(Cache cache, Cache replacement) {
		return (PRESENT && Decorator.isInstance(cache)) ? Decorator.of(replacement) : replacement;
	}

	static Cache targetOf(Cache cache) {
		return (PRESENT && Decorator.isInstance(cache)) ? targetOf(Decorator.unwrap(cache)) : cache;
	}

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
