package io.clusterboot.internal.spring.membership;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.settings.OnRemoved;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Handles the end of the membership if the node does not rejoin. The application is
 * closed if the node found no cluster within {@code clusterboot.join-timeout}, or if it
 * was removed and {@code clusterboot.on-removed} is {@code shutdown-application}. With
 * {@code stop-cluster}, the application continues without the cluster.
 */
public final class MembershipTerminationHandler implements Consumer<Output.Terminated> {

	private static final int EXIT_CODE = 1;

	private final OnRemoved onRemoved;

	private final Runnable stopCluster;

	private final ConfigurableApplicationContext context;

	private final IntConsumer exit;

	private final AtomicBoolean handled = new AtomicBoolean();

	/**
	 * Creates a handler.
	 * @param exit ends the process with an exit code once the application is closed, so
	 * that a service manager can restart it
	 */
	public MembershipTerminationHandler(OnRemoved onRemoved, Runnable stopCluster,
			ConfigurableApplicationContext context, IntConsumer exit) {
		this.onRemoved = onRemoved;
		this.stopCluster = stopCluster;
		this.context = context;
		this.exit = exit;
	}

	@Override
	public void accept(Output.Terminated terminated) {
		switch (terminated.cause()) {
			case REMOVED, DISSOLVED, FAILED -> onRemoved();
			case JOIN_TIMEOUT -> {
				Loggers.MEMBERSHIP.error(
						"Closing the application, as it found no cluster within clusterboot.join-timeout. Check that "
								+ "clusterboot.seed-nodes lists running nodes that this node can reach");
				closeApplication();
			}
			case LEFT -> {
			}
		}
	}

	private void onRemoved() {
		switch (this.onRemoved) {
			case SHUTDOWN_APPLICATION -> {
				Loggers.MEMBERSHIP
					.error("Closing the application, as configured by clusterboot.on-removed. Restart it to rejoin");
				closeApplication();
			}
			case STOP_CLUSTER -> {
				Loggers.MEMBERSHIP.warn("The application continues without a cluster, as configured by "
						+ "clusterboot.on-removed. Restart it to rejoin");
				if (this.handled.compareAndSet(false, true)) {
					run("cluster-stop", this.stopCluster);
				}
			}
			case REJOIN -> {
				// only after an internal error, whose line says what to do
			}
		}
	}

	private void closeApplication() {
		if (this.handled.compareAndSet(false, true)) {
			close(this.context, this.exit);
		}
	}

	/** Closes an application, and ends its process with the code for a failure. */
	public static void close(ConfigurableApplicationContext context, IntConsumer exit) {
		run("cluster-shutdown", () -> exit.accept(SpringApplication.exit(context, () -> EXIT_CODE)));
	}

	/**
	 * Runs the action on a new thread, because closing waits for the calling thread.
	 */
	private static void run(String name, Runnable action) {
		Thread thread = new Thread(action, name);
		thread.setDaemon(false);
		thread.start();
	}

}
