package io.clusterboot.internal.spring.membership;

import java.util.Optional;
import java.util.function.Supplier;

import io.clusterboot.internal.logging.Loggers;

/**
 * Keeps the JVM alive after the main method has returned, if the cluster can call into
 * the application. Any other program ends as it does without a cluster.
 */
public final class KeepAlive {

	private final Supplier<Optional<String>> reason;

	private final boolean quiet;

	private volatile boolean released;

	/**
	 * Creates an instance.
	 * @param reason returns why the application must keep running, if it must
	 * @param quiet whether the JVM stays alive anyway, so that the log need not explain
	 */
	public KeepAlive(Supplier<Optional<String>> reason, boolean quiet) {
		this.reason = reason;
		this.quiet = quiet;
	}

	/** Starts the non-daemon thread, which an interrupt ends. */
	Thread start() {
		Thread starter = Thread.currentThread();
		Thread thread = new Thread(() -> run(starter), "cluster-keep-alive");
		thread.setDaemon(false);
		thread.start();
		return thread;
	}

	/** Decides when the main method has returned, as that may still subscribe. */
	private void run(Thread starter) {
		try {
			starter.join();
			Optional<String> reason = this.reason.get();
			this.released = reason.isEmpty();
			if (reason.isPresent()) {
				if (!this.quiet) {
					Loggers.MEMBERSHIP.info("The cluster keeps the JVM alive until the context is closed, because {}",
							reason.get());
				}
				Thread.sleep(Long.MAX_VALUE);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/** Writes the last log line of a program that may have ended unexpectedly. */
	void onNodeClosed() {
		if (this.released && !this.quiet) {
			Loggers.MEMBERSHIP.info("The cluster has not kept the JVM alive: the application has no listener, "
					+ "exchange interface, job, entity or role, and is no seed node. If it should have kept running, "
					+ "set spring.main.keep-alive=true");
		}
	}

}
