package io.clusterboot.entities;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Gives one instance of an entity access to its id, its fencing token, timers and
 * submitted tasks. A context is safe for use by many threads.
 */
public interface EntityContext {

	/** Returns the id of the entity. */
	String id();

	/**
	 * Returns the fencing token of this instance. The token is higher than the token of
	 * each former instance on another member. Instances that follow each other on one
	 * member may have the same token, so let your database reject only lower tokens.
	 * Store the token with the state before you read that state.
	 * <p>
	 * A member that freezes in a transaction keeps its row locks, and so blocks the new
	 * instance. Let the database end idle transactions, as with
	 * {@code idle_in_transaction_session_timeout} of PostgreSQL.
	 */
	long token();

	/**
	 * Passivates this instance when the current call has ended. The next call activates a
	 * new instance.
	 */
	void passivateAfterCall();

	/**
	 * Sets a timer that runs a task once, like a call of this instance. The timer is
	 * dropped when the instance ends, and does not keep the instance from becoming idle.
	 * To let a deadline survive the instance, use {@link EntityDeadlines}. If the task
	 * throws an exception, the instance is discarded.
	 * <p>
	 * If a call fails and so discards an instance that has timers, a new instance is
	 * activated at once, so that its {@code activate} can set the timers again.
	 * @param delay the time from now; zero or negative for as soon as possible
	 * @param task the task
	 * @return the timer
	 * @throws IllegalStateException if this instance has 1,000 timers already
	 */
	EntityTimer schedule(Duration delay, Runnable task);

	/**
	 * Submits a task to this instance from any thread, such as the thread of a
	 * connection. This method does not wait for the task. Tasks run like timers, in the
	 * order in which they are submitted. Unlike a timer, a submitted task keeps the
	 * instance from becoming idle, as a call does. If a task throws an exception, the
	 * instance is discarded. A task runs only after {@link EntityLifecycle#activate
	 * activate} has returned, so {@code activate} must not wait for a task, even through
	 * another thread.
	 * <p>
	 * To run the tasks in a transaction, override {@link EntityLifecycle#runTimer}. Up to
	 * {@code clusterboot.entities.mailbox-size} tasks and calls can wait in the entity's
	 * mailbox.
	 * @param task the task
	 * @return a future that completes when the task has run, or fails with the task's
	 * exception. The future fails with an
	 * {@link io.clusterboot.messaging.UndeliveredException} if the task never runs,
	 * because the mailbox is full or the instance has ended. A callback on the future
	 * that is not asynchronous, such as {@code thenRun}, may run as a part of the task,
	 * and then delays this instance
	 */
	default CompletableFuture<Void> submit(Runnable task) {
		throw new UnsupportedOperationException(getClass().getName() + " does not implement submit");
	}

}
