package io.clusterboot.entities;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * The surroundings of one instance of an entity. Safe for use by many threads.
 */
public interface EntityContext {

	/** Returns the id of the entity. */
	String id();

	/**
	 * Returns the fencing token of this instance. It is higher than that of each former
	 * instance on another member. Instances that follow each other on one member may have
	 * the same token, so let your database reject only lower ones. Store it with the
	 * state before you read that state.
	 * <p>
	 * A member that freezes in a transaction keeps its row locks, and so blocks the new
	 * instance. Let the database end idle transactions, as with
	 * {@code idle_in_transaction_session_timeout} of PostgreSQL.
	 */
	long token();

	/**
	 * Passivates this instance when the present call has ended. The next call activates a
	 * new one.
	 */
	void passivateAfterCall();

	/**
	 * Runs a task once, like a call of this instance. A timer ends with the instance, and
	 * does not keep it from becoming idle; {@link EntityDeadlines} lets a deadline
	 * survive. If the task throws an exception, the instance is discarded.
	 * <p>
	 * If a call fails and so discards an instance that has timers, a new instance is
	 * activated at once, so that its {@code activate} can set them again.
	 * @param delay the time from now; zero or negative for as soon as possible
	 * @param task the task
	 * @return the timer
	 * @throws IllegalStateException if this instance has 1,000 timers already
	 */
	EntityTimer schedule(Duration delay, Runnable task);

	/**
	 * Hands this instance a task from any thread, such as that of a connection. It does
	 * not wait for the task. Tasks run like timers, in the order in which they are
	 * submitted, but keep the instance from becoming idle, as calls do. If one throws an
	 * exception, the instance is discarded. A task runs only after
	 * {@link EntityLifecycle#activate activate} has returned, so {@code activate} must
	 * not wait for it, even through another thread.
	 * <p>
	 * To give the tasks a transaction, override {@link EntityLifecycle#runTimer}. The
	 * mailbox has room for {@code clusterboot.entities.mailbox-size} tasks and calls.
	 * @param task the task
	 * @return completes when the task has run, and fails with its exception. It fails
	 * with an {@link io.clusterboot.messaging.UndeliveredException} if the task never
	 * runs, because the mailbox is full or the instance has ended. A stage that is not
	 * asynchronous may run as a part of the task, and then delays this instance
	 */
	default CompletableFuture<Void> submit(Runnable task) {
		throw new UnsupportedOperationException(getClass().getName() + " does not implement submit");
	}

}
