package io.clusterboot.internal.spring.membership;

import java.util.function.BooleanSupplier;

import io.clusterboot.internal.assembly.ShutdownSequence;
import io.clusterboot.internal.feature.ShutdownStage;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Waits for the {@link ApplicationExecutors running tasks} of the application, before the
 * node ends its entities, locks and topics.
 */
public final class TaskWait implements SmartLifecycle {

	private final ConfigurableListableBeanFactory beans;

	private final ShutdownSequence shutdown;

	private final ContextEnd end;

	private final BooleanSupplier needed;

	private volatile boolean running;

	/** Takes whether a task may use the cluster. */
	public TaskWait(ConfigurableListableBeanFactory beans, ShutdownSequence shutdown, ContextEnd end,
			BooleanSupplier needed) {
		this.beans = beans;
		this.shutdown = shutdown;
		this.end = end;
		this.needed = needed;
	}

	@Override
	public void start() {
		this.running = true;
	}

	@Override
	public void stop() {
		this.running = !this.end.isFinal();
		if (!this.running && this.needed.getAsBoolean()) {
			new ApplicationExecutors(this.beans).awaitTasks(this.shutdown.workTimeout());
		}
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	@Override
	public int getPhase() {
		return StageLifecycle.phaseOf(ShutdownStage.ENTITIES) + 1;
	}

}
