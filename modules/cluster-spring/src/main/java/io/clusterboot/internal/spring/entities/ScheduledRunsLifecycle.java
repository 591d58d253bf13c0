package io.clusterboot.internal.spring.entities;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

import io.clusterboot.internal.entities.EntityRuntime;
import io.clusterboot.internal.feature.ShutdownStage;
import io.clusterboot.internal.spring.membership.StageLifecycle;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.ContextStartedEvent;

/**
 * Gives the scheduled runs of entities the life of jobs. They begin when all lifecycle
 * beans have started, and none begins once the context stops. The present ones then get
 * the time for work, after which they are interrupted.
 */
public final class ScheduledRunsLifecycle implements SmartLifecycle, ApplicationListener<ApplicationContextEvent> {

	private final EntityNode node;

	private final ConfigurableApplicationContext context;

	private final Supplier<Duration> workTimeout;

	private final Supplier<Duration> leaveTimeout;

	private final boolean handsOver;

	private volatile boolean running;

	private volatile @Nullable Long closedAtNanos;

	/**
	 * Creates the lifecycle.
	 * @param handsOver whether other members take the ids at once when the context closes
	 */
	public ScheduledRunsLifecycle(EntityNode node, ConfigurableApplicationContext context,
			Supplier<Duration> workTimeout, Supplier<Duration> leaveTimeout, boolean handsOver) {
		this.node = node;
		this.context = context;
		this.workTimeout = workTimeout;
		this.leaveTimeout = leaveTimeout;
		this.handsOver = handsOver;
	}

	@Override
	public void onApplicationEvent(ApplicationContextEvent event) {
		// events of child contexts arrive here as well
		if (!this.context.equals(event.getApplicationContext()) || !this.node.hosts()) {
			return;
		}
		if (event instanceof ContextRefreshedEvent || event instanceof ContextStartedEvent) {
			this.node.runtime().startRuns();
		}
		else if (event instanceof ContextClosedEvent) {
			this.closedAtNanos = System.nanoTime();
			CompletableFuture<Void> unused = this.node.runtime().stopRuns();
			if (this.handsOver) {
				this.node.runtime().handOverScheduled();
			}
		}
	}

	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	@Override
	public void start() {
		this.running = true;
	}

	/** It blocks, as the timeout of a phase must not end a run that has time left. */
	@Override
	public void stop() {
		this.running = false;
		Duration leave = this.leaveTimeout.get();
		if (!this.node.hosts() || leave.isZero()) {
			return;
		}
		// a run gets no less than a call, which has the two stages of the entities
		Duration limit = Collections.max(List.of(this.workTimeout.get(), leave.multipliedBy(2)));
		Long closedAt = this.closedAtNanos;
		Duration left = (closedAt != null) ? limit.minusNanos(System.nanoTime() - closedAt) : limit;
		EntityRuntime runtime = this.node.runtime();
		try {
			runtime.stopRuns().get(left.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (TimeoutException | ExecutionException ex) {
			runtime.interruptRuns(limit);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	/**
	 * At a shutdown, the other entities are saved first, as a run may outlast the
	 * process.
	 */
	@Override
	public int getPhase() {
		return this.context.isClosed() ? StageLifecycle.phaseOf(ShutdownStage.SAVING) - 2 : DEFAULT_PHASE;
	}

}
