package io.clusterboot.internal.spring.entities;

import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.clusterboot.internal.entities.EntityRuntime;
import io.clusterboot.internal.feature.ShutdownStage;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.spring.beans.AfterRequests;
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
 * beans have started, and none begins once the context stops. If it closes, those without
 * a successor continue until the web server has finished. The present ones then get the
 * time for work, after which they are interrupted.
 */
public final class ScheduledRunsLifecycle implements SmartLifecycle, ApplicationListener<ApplicationContextEvent> {

	private final EntityNode node;

	private final EntityGuard guard;

	private final ConfigurableApplicationContext context;

	private final Supplier<Duration> workTimeout;

	private final boolean graceful;

	/** Completes when the runs that {@link #afterRequests} stops have ended. */
	private final CompletableFuture<Void> lastRuns = new CompletableFuture<>();

	private volatile boolean running;

	private volatile @Nullable CompletableFuture<Void> endAtClose;

	/**
	 * Creates the lifecycle.
	 * @param graceful whether the present runs get their time
	 */
	public ScheduledRunsLifecycle(EntityNode node, EntityGuard guard, ConfigurableApplicationContext context,
			Supplier<Duration> workTimeout, boolean graceful) {
		this.node = node;
		this.guard = guard;
		this.context = context;
		this.workTimeout = workTimeout;
		this.graceful = graceful;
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
			if (this.graceful && canOutlastRequests()) {
				// the present runs get no more time because others may follow them
				CompletableFuture<Void> unused = interruptUnless(this.lastRuns);
			}
			else {
				this.endAtClose = endRuns();
			}
		}
	}

	private boolean canOutlastRequests() {
		return new AfterRequests.Reach(this.context.getBeanFactory(), Set.of()).covers(this.guard.definitions()
			.stream()
			.filter((entity) -> !ScheduledMethod.methodsOf(entity.beanClass()).isEmpty())
			.map(EntityDefinition::beanName)
			.toList());
	}

	/** Ends the runs that have continued while the web server finished its requests. */
	@SuppressWarnings("FutureReturnValueIgnored") // it does not fail
	public void afterRequests() {
		if (this.context.isClosed() && this.node.hosts() && this.endAtClose == null) {
			CompletableFuture<Void> ended = endRuns();
			this.endAtClose = ended;
			ended.thenRun(() -> this.lastRuns.complete(null));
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
		CompletableFuture<Void> ended = this.node.runtime().stopRuns();
		return this.graceful ? interruptUnless(ended) : ended;
	}

	/** Interrupts the present runs after the time for work. */
	private CompletableFuture<Void> interruptUnless(CompletableFuture<Void> ended) {
		EntityRuntime runtime = this.node.runtime();
		long now = Timer.now();
		Duration limit = this.workTimeout.get();
		return ended.copy().orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS).exceptionally((late) -> {
			runtime.interruptRuns(limit, now);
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
