package io.clusterboot.internal.spring.locks;

import java.util.HashSet;
import java.util.Set;

import io.clusterboot.internal.ownership.LockClaim;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The locks that were closed in one transaction, and are released when it ends. */
public final class TransactionLocks implements TransactionSynchronization {

	private final Set<LockClaim> claims = new HashSet<>();

	/**
	 * Returns the locks of the current transaction; null if there is none.
	 * @param onFirstUse runs once in each transaction
	 */
	public static @Nullable Set<LockClaim> current(Runnable onFirstUse) {
		if (!TransactionSynchronizationManager.isSynchronizationActive()
				|| !TransactionSynchronizationManager.isActualTransactionActive()) {
			return null;
		}
		for (TransactionSynchronization registered : TransactionSynchronizationManager.getSynchronizations()) {
			if (registered instanceof TransactionLocks locks) {
				return locks.claims;
			}
		}
		TransactionLocks locks = new TransactionLocks();
		TransactionSynchronizationManager.registerSynchronization(locks);
		onFirstUse.run();
		return locks.claims;
	}

	/** Follows the invalidation of caches, and precedes transactional listeners. */
	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE + 1;
	}

	@Override
	public void beforeCommit(boolean readOnly) {
		this.claims.forEach(LockClaim::confirm);
	}

	@Override
	public void afterCompletion(int status) {
		this.claims.forEach(LockClaim::onTransactionEnded);
	}

}
