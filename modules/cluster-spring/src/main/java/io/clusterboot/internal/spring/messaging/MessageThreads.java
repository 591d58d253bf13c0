package io.clusterboot.internal.spring.messaging;

import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Holds the executor of listeners. It is not a bean of type {@link Executor}, because
 * Spring Boot's own executor would then back off.
 *
 * @param executor runs the listeners
 * @param stop stops the executor
 */
public record MessageThreads(Executor executor, Runnable stop) implements AutoCloseable {

	private static final String THREAD_NAME_PREFIX = "cluster-message-";

	/**
	 * Creates an executor that has no thread until its first task. A thread serves many
	 * callers, so it inherits no thread-local value from the one that happens to start
	 * it.
	 */
	public static MessageThreads create(boolean virtual) {
		ThreadFactory plain = virtual ? virtualThreads() : (task) -> new Thread(null, task, "", 0, false);
		AtomicLong count = new AtomicLong();
		ThreadFactory threads = (task) -> {
			Thread thread = plain.newThread(task);
			thread.setName(THREAD_NAME_PREFIX + count.incrementAndGet());
			thread.setContextClassLoader(Thread.currentThread().getContextClassLoader());
			thread.setDaemon(true);
			return thread;
		};
		if (virtual) {
			return new MessageThreads((task) -> threads.newThread(task).start(), () -> {
			});
		}
		ExecutorService pool = Executors.newCachedThreadPool(threads);
		return new MessageThreads(pool, pool::shutdownNow);
	}

	private static ThreadFactory virtualThreads() {
		try {
			Object builder = Thread.class.getMethod("ofVirtual").invoke(null);
			Class<?> type = Class.forName("java.lang.Thread$Builder");
			type.getMethod("inheritInheritableThreadLocals", boolean.class).invoke(builder, false);
			return (ThreadFactory) type.getMethod("factory").invoke(builder);
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException("Virtual threads need Java 21", ex);
		}
	}

	@Override
	public void close() {
		this.stop.run();
	}

}
