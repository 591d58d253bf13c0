package io.clusterboot.internal.spring.ownership;

import java.util.concurrent.atomic.AtomicReference;

import io.clusterboot.internal.ownership.HeldLock;
import io.clusterboot.internal.ownership.KeptLocks;
import io.clusterboot.internal.spring.transactions.Transaction;
import io.clusterboot.internal.spring.transactions.Transaction.Outcome;
import io.clusterboot.internal.spring.transactions.Transaction.Stage;
import org.jspecify.annotations.Nullable;

/** The locks that were closed in one transaction, and are released when it ends. */
public final class TransactionLocks implements Transaction.Participant {

	private final KeptLocks locks = new KeptLocks();

	/**
	 * Returns the locks of a transaction; null if there is none, or if it is read-only
	 * and so has nothing that the next holder could miss.
	 * @param onFirstUse runs once in each transaction
	 */
	public static @Nullable KeptLocks of(@Nullable Transaction transaction, Runnable onFirstUse) {
		if (transaction == null || transaction.isReadOnly()) {
			return null;
		}
		AtomicReference<@Nullable KeptLocks> locks = new AtomicReference<>();
		transaction.join(Stage.LOCKS, TransactionLocks.class, () -> {
			onFirstUse.run();
			return new TransactionLocks();
		}, (participant) -> locks.set(participant.locks));
		return locks.get();
	}

	@Override
	public void beforeCommit() {
		this.locks.claims().forEach(HeldLock::confirm);
	}

	@Override
	public void afterCompletion(Outcome outcome) {
		this.locks.end();
	}

}
