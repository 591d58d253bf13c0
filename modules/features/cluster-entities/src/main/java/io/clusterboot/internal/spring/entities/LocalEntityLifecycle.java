package io.clusterboot.internal.spring.entities;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.clusterboot.internal.entities.EntityRuntime;
import io.clusterboot.internal.feature.ShutdownStage;
import io.clusterboot.internal.spring.beans.Contexts;
import io.clusterboot.internal.spring.beans.PlacedWork;
import io.clusterboot.internal.spring.membership.ApplicationExecutors;
import io.clusterboot.internal.spring.membership.StageLifecycle;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

/**
 * Starts and passivates the entities of an application without a cluster, at the same
 * moments as a member does.
 */
public final class LocalEntityLifecycle implements SmartLifecycle {

	private final ShutdownStage stage;

	private final EntityNode node;

	private final ConfigurableApplicationContext context;

	private final Duration timeout;

	private volatile boolean running;

	/** Creates the lifecycle of the stage SAVING or ENTITIES. */
	public LocalEntityLifecycle(ShutdownStage stage, EntityNode node, ConfigurableApplicationContext context,
			Duration timeout) {
		this.stage = stage;
		this.node = node;
		this.context = context;
		this.timeout = timeout;
	}

	/**
	 * Checks that no other member can have the same entities.
	 * @throws InvalidEntityException if the application is part of a cluster
	 */
	public static void requireNoCluster(ConfigurableApplicationContext context) {
		if (BeanFactoryUtils.beanNamesForTypeIncludingAncestors(context, PlacedWork.class, true, false).length == 0
				|| Contexts.hasFakeCluster(context)) {
			return;
		}
		String problem = "Each member would have entities of its own, because ";
		String alternative = ". To run without a cluster, set clusterboot.enabled=false";
		if (!context.getEnvironment().getProperty("clusterboot.messaging.enabled", Boolean.class, true)) {
			throw new InvalidEntityException(problem + "clusterboot.messaging.enabled is false",
					"Remove this property" + alternative);
		}
		throw new InvalidEntityException(problem + "this application context has no Ownership",
				"Do not exclude the auto-configurations for messaging and ownership, and do not replace the beans Cluster and Transport"
						+ alternative);
	}

	@Override
	public void start() {
		for (String name : this.context.getBeanNamesForType(DefaultClusterEntities.class, false, false)) {
			if (this.context.getBeanFactory().getDependentBeans(name).length > 0) {
				requireNoCluster(this.context);
			}
		}
		this.node.start();
		this.running = true;
	}

	@Override
	public void stop() {
		throw new UnsupportedOperationException("Stop must not be invoked directly");
	}

	/** The entities continue in a context that can start again. */
	@Override
	@SuppressWarnings("FutureReturnValueIgnored") // the callback gets each outcome
	public void stop(Runnable callback) {
		this.running = !this.context.isClosed();
		if (this.running || !this.node.hosts()) {
			callback.run();
			return;
		}
		EntityRuntime runtime = this.node.runtime();
		Duration limit = this.timeout;
		Runnable next = new ApplicationExecutors(this.context.getBeanFactory()).afterNewTasks(callback);
		boolean last = this.stage == ShutdownStage.ENTITIES;
		Consumer<Duration> onLate = last ? runtime::abort : runtime::onRetiringLate;
		CompletableFuture<Void> ended = last ? runtime.drain(Duration.ZERO) : runtime.retire(Duration.ZERO);
		ended.copy().orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS).whenComplete((done, failure) -> {
			if (failure != null) {
				onLate.accept(limit);
			}
			next.run();
		});
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	/** They stop after the stage of a member, which may wait for running tasks. */
	@Override
	public int getPhase() {
		return this.running ? StageLifecycle.phaseOf(this.stage) - 1
				: StageLifecycle.startPhaseOf(ShutdownStage.ENTITIES);
	}

}
