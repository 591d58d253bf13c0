package io.clusterboot.entities;

/**
 * Notifies an entity of the start and the end of its instance. No method of this
 * interface runs at the same time as a call of that instance.
 */
public interface EntityLifecycle {

	/**
	 * Prepares a new instance for its first call, typically by loading its state. If this
	 * method throws an exception, the instance is discarded and the calls that wait for
	 * the activation fail.
	 * <p>
	 * The activation also fails if a transaction around this method rolls back. If you
	 * expect a step to roll back, such as an insert whose row may already exist, run that
	 * step in a transaction of its own and catch the exception.
	 * <p>
	 * If this method opens a connection, give each attempt a timeout. A member runs only
	 * {@code clusterboot.entities.activation-concurrency} activations of a type at once.
	 * If all of these activations hang, no other id of the type can start on that member.
	 * @param context the context, with the entity's id and fencing token
	 */
	default void activate(EntityContext context) {
	}

	/**
	 * Runs the task of a timer. Unlike the task, this method is called through the proxy
	 * of the bean, so override this method to add an annotation such as
	 * {@code @Transactional}. This method also runs the tasks of
	 * {@link EntityContext#submit}.
	 * @param task the task to run on the current thread
	 */
	default void runTimer(Runnable task) {
		task.run();
	}

	/**
	 * Called when an instance ends because it is idle or moves to another member. This
	 * method is not called after a failure, so save the entity's state before each call
	 * returns.
	 * <p>
	 * If this method calls another entity, that entity is activated. So do not let two
	 * entities call each other here, or they keep activating each other. While the last
	 * member that runs a type is stopping, a call between entities can fail with an
	 * {@code UndeliveredException} whose reason is {@code STOPPED}, because no member is
	 * left to take the call.
	 */
	default void passivate() {
	}

}
