package io.clusterboot.entities;

/**
 * Notifies an entity of the start and the end of its instance. No method runs at the same
 * time as a call.
 */
public interface EntityLifecycle {

	/**
	 * Prepares a new instance for its first call, typically by loading its state. If it
	 * throws an exception, the instance is discarded and the calls that wait for it fail.
	 * @param context the id of the entity, and what else the instance needs
	 */
	default void activate(EntityContext context) {
	}

	/**
	 * Runs the task of a timer. Unlike the task, this method is called through the proxy
	 * of the bean, so override it to add an annotation such as {@code @Transactional}.
	 * @param task the task to run on the current thread
	 */
	default void runTimer(Runnable task) {
		task.run();
	}

	/**
	 * Ends an instance that is idle or moves to another member. It does not run after a
	 * failure, so save state before each call returns.
	 */
	default void passivate() {
	}

}
