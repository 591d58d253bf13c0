package io.clusterboot.internal.spring.entities;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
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

	private final boolean graceful;

	private final boolean handsOver;

	private volatile boolean running;

	private volatile @Nullable CompletableFuture<Void> endAtClose;

	/**
	 * Creates the lifecycle.
	 * @param graceful whether the present runs get their time
	 * @param handsOver whether other members take the ids at once when the context closes
	 */
	public ScheduledRunsLifecycle(EntityNode node, ConfigurableApplicationContext context,
			Supplier<Duration> workTimeout, boolean graceful, boolean handsOver) {
		this.node = node;
		this.context = context;
		this.workTimeout = workTimeout;
		this.graceful = graceful;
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
			this.endAtClose = endRuns();
			if (this.graceful && this.handsOver) {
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
		if (this.node.hosts() && this.graceful) {
			Objects.requireNonNullElseGet(this.endAtClose, this::endRuns).join();
		}
	}

	/**
	 * The interrupt does not wait for {@link #stop()}, as earlier phases wait for the
	 * runs too.
	 * @return completes when the present runs have ended or are interrupted
	 */
	private CompletableFuture<Void> endRuns() {
		EntityRuntime runtime = this.node.runtime();
		CompletableFuture<Void> ended = runtime.stopRuns();
		if (!this.graceful) {
			return ended;
		}
		Duration limit = this.workTimeout.get();
		return ended.copy().orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS).exceptionally((late) -> {
			runtime.interruptRuns(limit);
			return null;
		});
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
