package io.clusterboot.internal.spring.ownership;

import java.util.HashSet;
import java.util.Set;

import io.clusterboot.internal.ownership.LockClaim;
import io.clusterboot.internal.spring.transactions.Transaction;
import io.clusterboot.internal.spring.transactions.Transaction.Outcome;
import io.clusterboot.internal.spring.transactions.Transaction.Stage;
import org.jspecify.annotations.Nullable;

/** The locks that were closed in one transaction, and are released when it ends. */
public final class TransactionLocks implements Transaction.Participant {

	private final Set<LockClaim> claims = new HashSet<>();

	/**
	 * Returns the locks of the current transaction; null if there is none, or if it is
	 * read-only and so has nothing that the next holder could miss.
	 * @param onFirstUse runs once in each transaction
	 */
	public static @Nullable Set<LockClaim> current(Runnable onFirstUse) {
		Transaction transaction = Transaction.ofThread();
		if (transaction == null || transaction.isReadOnly()) {
			return null;
		}
		return transaction.join(Stage.LOCKS, TransactionLocks.class, () -> {
			onFirstUse.run();
			return new TransactionLocks();
		}).claims;
	}

	@Override
	public void beforeCommit() {
		this.claims.forEach(LockClaim::confirm);
	}

	@Override
	public void afterCompletion(Outcome outcome) {
		this.claims.forEach(LockClaim::onTransactionEnded);
	}

}
