package io.clusterboot.routing;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.MessageHandler;
import org.jspecify.annotations.Nullable;

/**
 * One worker of a pool, which may or may not run at this member. It starts when it is
 * assigned to this member, or when it receives a message, because the sender may know the
 * assignment earlier. It stops when it is assigned to another member and has received no
 * message for a while.
 */
final class Worker implements MessageHandler {

	private final String name;

	private final int number;

	private final WorkerFactory factory;

	private final LongSupplier clock;

	private final ReentrantLock lock = new ReentrantLock();

	private @Nullable MessageHandler handler;

	private boolean belongsHere;

	private boolean closed;

	private int handling;

	private long usedAt;

	Worker(String name, int number, WorkerFactory factory, LongSupplier clock) {
		this.name = name;
		this.number = number;
		this.factory = factory;
		this.clock = clock;
	}

	String name() {
		return this.name;
	}

	@Override
	public @Nullable Object handle(IncomingMessage message) throws Exception {
		MessageHandler running = begin();
		boolean later = false;
		try {
			Object result = running.handle(message);
			if (result instanceof CompletionStage<?> stage) {
				later = true;
				return stage.whenComplete((value, failure) -> end());
			}
			return result;
		}
		finally {
			if (!later) {
				end();
			}
		}
	}

	private MessageHandler begin() throws Exception {
		this.lock.lock();
		try {
			if (this.closed) {
				throw new IllegalStateException("worker '" + this.name + "' has stopped");
			}
			MessageHandler running = start();
			this.handling++;
			this.usedAt = this.clock.getAsLong();
			return running;
		}
		finally {
			this.lock.unlock();
		}
	}

	private MessageHandler start() throws Exception {
		MessageHandler running = this.handler;
		if (running == null) {
			running = this.factory.create(this.number);
			this.handler = running;
		}
		return running;
	}

	private void end() {
		this.lock.lock();
		try {
			this.handling--;
			this.usedAt = this.clock.getAsLong();
			if (this.closed) {
				stopIfIdle();
			}
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Starts or stops the worker if that is due.
	 * @param here whether it is assigned to this member
	 * @param idleNanos how long a worker that moved away waits for late messages
	 * @return whether to call this again later
	 */
	boolean settle(boolean here, long idleNanos) {
		this.lock.lock();
		try {
			if (this.closed) {
				return false;
			}
			if (this.belongsHere && !here) {
				this.usedAt = this.clock.getAsLong();
			}
			this.belongsHere = here;
			if (here) {
				return !isStarted();
			}
			if (this.clock.getAsLong() - this.usedAt >= idleNanos) {
				stopIfIdle();
			}
			return this.handler != null;
		}
		finally {
			this.lock.unlock();
		}
	}

	private boolean isStarted() {
		try {
			start();
			return true;
		}
		catch (Exception ex) {
			Loggers.MESSAGING.warn("Worker '{}' could not be started, the pool tries again", this.name, ex);
			return false;
		}
	}

	/** Accepts no further messages, and stops after the one that it handles. */
	void close() {
		this.lock.lock();
		try {
			this.closed = true;
			stopIfIdle();
		}
		finally {
			this.lock.unlock();
		}
	}

	private void stopIfIdle() {
		MessageHandler running = this.handler;
		if (running == null || this.handling > 0) {
			return;
		}
		this.handler = null;
		if (running instanceof AutoCloseable closeable) {
			try {
				closeable.close();
			}
			catch (Exception ex) {
				Loggers.MESSAGING.warn(
						"Worker '{}' failed to close. It is dropped anyway, but what it has opened may stay open",
						this.name, ex);
			}
		}
	}

}
