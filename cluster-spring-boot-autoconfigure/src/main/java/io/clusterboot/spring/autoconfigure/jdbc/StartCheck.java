package io.clusterboot.spring.autoconfigure.jdbc;

import io.clusterboot.internal.spring.membership.ClusterTransportLifecycle;

import org.springframework.context.SmartLifecycle;

/**
 * A check that runs just before the node listens. The database is not touched earlier,
 * because migrations may still run, and a training run ends before the lifecycle.
 */
interface StartCheck extends SmartLifecycle {

	@Override
	default void stop() {
	}

	@Override
	default boolean isRunning() {
		return false;
	}

	@Override
	default int getPhase() {
		return ClusterTransportLifecycle.PHASE - 1;
	}

}
