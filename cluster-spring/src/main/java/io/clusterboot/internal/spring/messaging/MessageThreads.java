package io.clusterboot.internal.spring.messaging;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import org.springframework.core.task.VirtualThreadTaskExecutor;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/**
 * Holds the executor of listeners. It is not a bean of type {@link Executor}, because
 * Spring Boot's own executor would then back off.
 *
 * @param executor runs the listeners
 * @param stop stops the executor
 */
public record MessageThreads(Executor executor, Runnable stop) implements AutoCloseable {

	private static final String THREAD_NAME_PREFIX = "cluster-message-";

	/** Creates an executor that has no thread until its first task. */
	public static MessageThreads create(boolean virtual) {
		if (virtual) {
			return new MessageThreads(new VirtualThreadTaskExecutor(THREAD_NAME_PREFIX), () -> {
			});
		}
		CustomizableThreadFactory threads = new CustomizableThreadFactory(THREAD_NAME_PREFIX);
		threads.setDaemon(true);
		ExecutorService pool = Executors.newCachedThreadPool(threads);
		return new MessageThreads(pool, pool::shutdownNow);
	}

	@Override
	public void close() {
		this.stop.run();
	}

}
