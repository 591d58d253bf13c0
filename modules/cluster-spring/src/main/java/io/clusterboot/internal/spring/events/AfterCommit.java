package io.clusterboot.internal.spring.events;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.spring.transactions.OpenTransactions;
import io.clusterboot.internal.spring.transactions.ReactiveTransactions;
import io.clusterboot.internal.spring.transactions.Transaction;
import io.clusterboot.internal.spring.transactions.Transaction.Outcome;
import io.clusterboot.internal.spring.transactions.Transaction.Stage;
import io.clusterboot.internal.topics.DefaultTopic;
import io.clusterboot.messaging.UndeliveredException;

import org.springframework.context.ApplicationContext;

/**
 * Holds events back until the transaction in which they were published commits. It sends
 * them before the transactional listeners run, whose events must not overtake them.
 */
final class AfterCommit {

	private final DefaultTopic<?> topic;

	private final OpenTransactions unseen;

	private final boolean warnsOfReactor;

	/**
	 * Creates the step between a publisher and a topic.
	 * @param late whether the operator that publishes the first event already exists
	 */
	AfterCommit(DefaultTopic<?> topic, OpenTransactions unseen, ApplicationContext context, boolean late) {
		this.topic = topic;
		this.unseen = unseen;
		this.warnsOfReactor = late && ReactiveTransactions.arePossibleWith(context);
	}

	/**
	 * Refuses an event that may belong to a transaction that its publisher cannot see.
	 * Sending it could announce work that rolls back, and holding it back would tie an
	 * unrelated event to that transaction.
	 */
	void requireKnownTransaction(Class<?> type, Object source) {
		List<Transaction> possible = this.unseen.all();
		if (possible.isEmpty() || ReactiveTransactions.of(source) != null || Transaction.ofThread() != null
				|| ReactiveTransactions.haveContext()) {
			return;
		}
		for (Transaction transaction : possible) {
			transaction.join(Stage.EVENTS, this, this::gap, (gap) -> {
			});
		}
		throw new IllegalStateException("The @ClusterWide event " + type.getName() + " was not published, because it "
				+ "may belong to an open reactive transaction that this code cannot see. In Kotlin, replace "
				+ "TransactionalOperator and mono {} by @Transactional on a suspend function that returns no Flow, or add "
				+ "PropagationContextElement() to the context of the coroutine. Wrap a transactional pipeline that is "
				+ "assembled during the start in Mono.defer. If the event belongs to no transaction, publish it in a "
				+ "reactive one with the propagation SUPPORTS");
	}

	/**
	 * It follows any outcome, as the refused event may announce work that was committed
	 * before, or that the application commits after it has caught the exception.
	 */
	private Transaction.Participant gap() {
		PendingEvents pending = new PendingEvents();
		pending.events.add(this.topic::sendGap);
		return (outcome) -> pending.afterCompletion(Outcome.COMMITTED);
	}

	/**
	 * Holds an event back until the current transaction commits.
	 * @param event sends the event, or a gap in its place
	 * @param source the source of the application event, which may name a reactive
	 * transaction
	 * @return whether the event is held back
	 * @throws UndeliveredException if this node is leaving, so that the transaction fails
	 */
	boolean defer(Runnable event, Object source) {
		Transaction named = ReactiveTransactions.of(source);
		Transaction transaction = (named != null) ? named : Transaction.current();
		if (named == null && transaction != null && onlyReadsReactively(transaction)) {
			return false;
		}
		if (transaction != null) {
			transaction.join(Stage.EVENTS, this, PendingEvents::new, (pending) -> pending.events.add(event));
		}
		else if (this.warnsOfReactor) {
			this.topic.notices()
				.warnOnce("messaging.event-in-reactive-transaction", "",
						"A @ClusterWide event is sent at once, even from inside a reactive transaction, "
								+ "because no such type was found at the start. Later transactions hold their events back. "
								+ "Move the type to a package that the application scans, or use TransactionalEventPublisher");
		}
		return transaction != null;
	}

	/** It has nothing to commit, and an operator such as {@code next()} rolls it back. */
	private static boolean onlyReadsReactively(Transaction transaction) {
		return transaction.isReadOnly() && Transaction.ofThread() == null;
	}

	/** The events of one transaction. */
	private final class PendingEvents implements Transaction.Participant {

		private final List<Runnable> events = new ArrayList<>();

		private final IdentityHashMap<Object, Integer> eventsBeforeSavepoint = new IdentityHashMap<>();

		private final Runnable release = AfterCommit.this.topic.reserve();

		@Override
		public void onSavepoint(Object savepoint) {
			this.eventsBeforeSavepoint.put(savepoint, this.events.size());
		}

		/** An unknown savepoint is older than the first event. */
		@Override
		public void onRollbackTo(Object savepoint) {
			int kept = Math.min(this.eventsBeforeSavepoint.getOrDefault(savepoint, 0), this.events.size());
			this.events.subList(kept, this.events.size()).clear();
		}

		/**
		 * The outcome is also unknown for a transactional method that joins a completed
		 * transaction. Spring then calls {@code afterCommit} even after a rollback.
		 */
		@Override
		public void afterCompletion(Outcome outcome) {
			try {
				if (outcome == Outcome.COMMITTED) {
					this.events.forEach(Runnable::run);
				}
				else if (outcome == Outcome.UNKNOWN && !this.events.isEmpty()) {
					AfterCommit.this.topic.notices()
						.warn("messaging.events-unknown-outcome", "Events of a transaction were not sent: "
								+ this.events.size()
								+ " events. Its outcome is unknown. The other members are notified of a gap. "
								+ "A transactional method that a transactional listener calls needs REQUIRES_NEW. "
								+ "If there is no such call, look for a commit or a rollback that has failed");
					AfterCommit.this.topic.sendGap();
				}
			}
			catch (UndeliveredException ex) {
				AfterCommit.this.topic.notices()
					.warn("messaging.event-after-leave",
							"A @ClusterWide event was not sent, because this node left before the commit. "
									+ "The other members are notified of a gap: " + Printable.clause(ex.getMessage())
									+ ". Let such work end earlier in the shutdown, as in SmartLifecycle.stop() instead of @PreDestroy");
			}
			finally {
				this.release.run();
			}
		}

	}

}
