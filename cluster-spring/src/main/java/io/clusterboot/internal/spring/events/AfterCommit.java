package io.clusterboot.internal.spring.events;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.RateLimitedLog;
import io.clusterboot.internal.spring.transactions.ReactiveTransactions;
import io.clusterboot.internal.spring.transactions.ReactiveTransactions.Transaction;
import io.clusterboot.internal.topics.DefaultTopic;
import io.clusterboot.messaging.UndeliveredException;
import org.slf4j.event.Level;

import org.springframework.core.Ordered;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Holds events back until the transaction in which they were published commits. Only an
 * application with {@code spring-tx} loads this class.
 * <p>
 * It sends in {@code afterCompletion}, because an {@code afterCommit} callback that is
 * registered during that phase never runs. It does so before the transactional listeners
 * run, whose events must not overtake those of the transaction.
 */
final class AfterCommit {

	private final DefaultTopic<?> topic;

	private final RateLimitedLog log = new RateLimitedLog(Loggers.MESSAGING);

	AfterCommit(DefaultTopic<?> topic) {
		this.topic = topic;
	}

	/**
	 * Holds an event back until the current transaction commits.
	 * @param event sends the event, or a gap in its place
	 * @param source the source of the application event, which may name a reactive
	 * transaction
	 * @return whether there is a transaction
	 * @throws UndeliveredException if this node is leaving, so that the transaction fails
	 */
	boolean defer(Runnable event, Object source) {
		Transaction reactive = ReactiveTransactions.current(source);
		if (TransactionSynchronizationManager.isSynchronizationActive()
				&& TransactionSynchronizationManager.isActualTransactionActive()
				&& !(reactive != null && source instanceof TransactionContext)) {
			pendingEvents().events.add(event);
			return true;
		}
		if (reactive != null) {
			Runnable release = this.topic.reserve();
			reactive.afterCompletion((status) -> complete(List.of(event), status, release));
		}
		return reactive != null;
	}

	private PendingEvents pendingEvents() {
		if (TransactionSynchronizationManager.getResource(this) instanceof PendingEvents pending) {
			return pending;
		}
		PendingEvents pending = new PendingEvents();
		TransactionSynchronizationManager.registerSynchronization(pending);
		pending.resume();
		return pending;
	}

	/** Sends or discards the events of a transaction, and ends their reservation. */
	private void complete(List<Runnable> events, int status, Runnable release) {
		try {
			sendOutcome(events, status);
		}
		catch (UndeliveredException ex) {
			this.log.log(Level.WARN, "stopped",
					"A @ClusterWide event was not sent, because this node left before the commit. "
							+ "The other members are notified of a gap: " + ex.getMessage());
		}
		finally {
			release.run();
		}
	}

	/**
	 * The outcome is also unknown for a transactional method that joins a completed
	 * transaction. Spring then calls {@code afterCommit} even after a rollback.
	 */
	private void sendOutcome(List<Runnable> events, int status) {
		if (status == TransactionSynchronization.STATUS_COMMITTED) {
			events.forEach(Runnable::run);
		}
		else if (status == TransactionSynchronization.STATUS_UNKNOWN && !events.isEmpty()) {
			this.log.log(Level.WARN, "unknown outcome",
					"Events of a transaction were not sent: " + events.size()
							+ " events. Its outcome is unknown. The other members are notified of a gap. "
							+ "A transactional method that a transactional listener calls needs REQUIRES_NEW");
			this.topic.sendGap();
		}
	}

	/** The events of the transaction of a thread. */
	private final class PendingEvents implements TransactionSynchronization {

		private final List<Runnable> events = new ArrayList<>();

		private final IdentityHashMap<Object, Integer> eventsBeforeSavepoint = new IdentityHashMap<>();

		private final Runnable release = AfterCommit.this.topic.reserve();

		@Override
		public int getOrder() {
			return Ordered.HIGHEST_PRECEDENCE;
		}

		@Override
		public void suspend() {
			if (TransactionSynchronizationManager.getResource(AfterCommit.this) == this) {
				TransactionSynchronizationManager.unbindResource(AfterCommit.this);
			}
		}

		/** Of the instances of one transaction, the last one takes further events. */
		@Override
		public void resume() {
			TransactionSynchronizationManager.unbindResourceIfPossible(AfterCommit.this);
			TransactionSynchronizationManager.bindResource(AfterCommit.this, this);
		}

		@Override
		public void savepoint(Object savepoint) {
			this.eventsBeforeSavepoint.put(savepoint, this.events.size());
		}

		/** An unknown savepoint is older than the first event. */
		@Override
		public void savepointRollback(Object savepoint) {
			int kept = Math.min(this.eventsBeforeSavepoint.getOrDefault(savepoint, 0), this.events.size());
			this.events.subList(kept, this.events.size()).clear();
		}

		/**
		 * JTA may complete the transaction on another thread. An event that is published
		 * after this call, as by a flush of JPA, begins another instance.
		 */
		@Override
		public void beforeCompletion() {
			suspend();
		}

		@Override
		public void afterCompletion(int status) {
			suspend();
			complete(this.events, status, this.release);
		}

	}

}
