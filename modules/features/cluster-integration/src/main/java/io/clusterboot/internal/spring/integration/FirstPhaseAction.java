package io.clusterboot.internal.spring.integration;

import org.springframework.context.SmartLifecycle;

/**
 * Runs an action in the first phase of each start of a context. Without
 * {@code autoStartup}, only {@code context.start()} runs it.
 */
record FirstPhaseAction(boolean autoStartup, Runnable action) implements SmartLifecycle {

	@Override
	public void start() {
		this.action.run();
	}

	@Override
	public void stop() {
		// it never runs
	}

	/** Spring starts only beans that do not run. */
	@Override
	public boolean isRunning() {
		return false;
	}

	@Override
	public boolean isAutoStartup() {
		return this.autoStartup;
	}

	@Override
	public int getPhase() {
		return Integer.MIN_VALUE;
	}

}
