package io.clusterboot.internal.spring.messaging;

import java.util.concurrent.Executor;

/**
 * Holds the executor of listeners. It is not a bean of type {@link Executor}, because
 * Spring Boot's own executor would then back off.
 *
 * @param executor runs the listeners
 * @param stop stops the executor
 */
public record MessageThreads(Executor executor, Runnable stop) implements AutoCloseable {

	@Override
	public void close() {
		this.stop.run();
	}

}
