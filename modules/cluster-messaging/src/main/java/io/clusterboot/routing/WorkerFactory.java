package io.clusterboot.routing;

import io.clusterboot.messaging.MessageHandler;

/**
 * Creates the workers of a pool.
 */
@FunctionalInterface
public interface WorkerFactory {

	/**
	 * Creates a worker. The worker handles one message at a time, on the messenger's
	 * threads. A worker that is {@link AutoCloseable} is closed when the pool is closed,
	 * or when the worker has moved to another member and handled its remaining messages.
	 * @param number the number of the worker: 0 to {@code max-total - 1}. For a short
	 * time, two members may run the worker with the same number, because they see
	 * membership changes at different times
	 * @return the worker
	 * @throws Exception if the worker cannot be created. The exception is logged, and
	 * reported to the sender of an ask. The pool tries again at the next message for that
	 * worker, or after 10 s
	 */
	MessageHandler create(int number) throws Exception;

}
