package io.clusterboot.entities;

/**
 * Notifies an entity of the start and the end of its instance. No method runs at the same
 * time as a call.
 */
public interface EntityLifecycle {

	/**
	 * Prepares a new instance for its first call, typically by loading its state. If it
	 * throws an exception, the instance is discarded and the calls that wait for it fail.
	 * <p>
	 * The activation also fails if a transaction around this method rolls back. To
	 * survive a rollback, as of an insert whose row turns out to exist, run that step in
	 * a transaction of its own and catch the exception.
	 * <p>
	 * Give each attempt to connect a timeout. A member runs only
	 * {@code clusterboot.entities.activation-concurrency} activations of a type at once.
	 * If all of these hang, no other id can start.
	 * @param context the id of the entity, and what else the instance needs
	 */
	default void activate(EntityContext context) {
	}

	/**
	 * Runs the task of a timer. Unlike the task, this method is called through the proxy
	 * of the bean, so override it to add an annotation such as {@code @Transactional}. It
	 * also runs the tasks of {@link EntityContext#submit}.
	 * @param task the task to run on the current thread
	 */
	default void runTimer(Runnable task) {
		task.run();
	}

	/**
	 * Ends an instance that is idle or moves to another member. It does not run after a
	 * failure, so save state before each call returns.
	 * <p>
	 * A call from this method activates the entity that it calls. So do not let two
	 * entities call each other here, or each keeps bringing the other back. While the
	 * last member that runs a type is stopping, a call between entities can fail with an
	 * {@code UndeliveredException} whose reason is {@code STOPPED}, because no member is
	 * left to take it.
	 */
	default void passivate() {
	}

}
