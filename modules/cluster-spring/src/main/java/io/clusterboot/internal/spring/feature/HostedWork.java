package io.clusterboot.internal.spring.feature;

import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.ShutdownStage;

/**
 * A bean whose work runs on this member from its join until the stage
 * {@link ShutdownStage#ENTITIES}. It adds its own steps to the shutdown with
 * {@link NodeServices#onShutdown}.
 */
public interface HostedWork {

	/** Starts the work. The node has begun to join. */
	void start();

	/**
	 * Returns whether this member has such work. Its last steps may hand tasks to the
	 * executors of the application, so the shutdown then waits for those.
	 */
	boolean hosts();

}
