package io.clusterboot.internal.spring.cache.hibernate;

import java.util.ArrayList;
import java.util.List;

import org.hibernate.cache.spi.support.SimpleTimestamper;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The start of a transaction of Spring, by the clock of Hibernate. A session that joins
 * it later, as with JTA, reads a snapshot that is older than the session.
 */
record TransactionStart(long timestamp) implements TransactionSynchronization {

	static void observe(AbstractPlatformTransactionManager manager) {
		List<TransactionExecutionListener> listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
		listeners.add(0, new TransactionExecutionListener() {

			@Override
			public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
				if (failure == null && transaction.isNewTransaction()
						&& TransactionSynchronizationManager.isSynchronizationActive()) {
					TransactionSynchronizationManager
						.registerSynchronization(new TransactionStart(SimpleTimestamper.next()));
				}
			}

		});
		manager.setTransactionExecutionListeners(listeners);
	}

	/** Returns the greatest value if this thread has no transaction. */
	static long current() {
		if (TransactionSynchronizationManager.isSynchronizationActive()) {
			for (TransactionSynchronization synchronization : TransactionSynchronizationManager.getSynchronizations()) {
				if (synchronization instanceof TransactionStart start) {
					return start.timestamp();
				}
			}
		}
		return Long.MAX_VALUE;
	}

}
