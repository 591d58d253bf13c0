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
		return isDecorator(cache) ? new TransactionAwareCacheDecorator(replacement) : replacement;
	}

	static Cache targetOf(Cache cache) {
		return isDecorator(cache) ? targetOf(((TransactionAwareCacheDecorator) cache).getTargetCache()) : cache;
	}

	private static boolean isDecorator(Cache cache) {
		return PRESENT && cache.getClass() == TransactionAwareCacheDecorator.class;
	}

}
