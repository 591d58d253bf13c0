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

import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.ContextStartedEvent;
import org.springframework.core.Ordered;

/**
 * Gives the scheduled runs of entities the life of jobs. They begin when all lifecycle
 * beans have started, and none begins once the context stops. The present ones then get
 * the time for work, after which they are interrupted.
 */
public final class ScheduledRunsLifecycle
		implements SmartLifecycle, ApplicationListener<ApplicationContextEvent>, Ordered {

	private final EntityNode node;

	private final ConfigurableApplicationContext context;

	private final Supplier<Duration> workTimeout;

	private final Supplier<Duration> leaveTimeout;

	private volatile boolean running;

	private volatile long closedAtNanos;

	public ScheduledRunsLifecycle(EntityNode node, ConfigurableApplicationContext context,
			Supplier<Duration> workTimeout, Supplier<Duration> leaveTimeout) {
		this.node = node;
		this.context = context;
		this.workTimeout = workTimeout;
		this.leaveTimeout = leaveTimeout;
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
		}
	}

	/**
	 * Follows the delay of a shutdown. At the start, it precedes the listeners of the
	 * application, which may wait for a run.
	 */
	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE + 1;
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
		Duration left = this.context.isClosed() ? limit.minusNanos(System.nanoTime() - this.closedAtNanos) : limit;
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
