package io.clusterboot.internal.assembly;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

import io.clusterboot.Cluster;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.ShutdownStage;
import io.clusterboot.internal.feature.ShutdownStep;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.runtime.ClusterRuntime;

/**
 * The steps with which a node goes out of service, by {@link ShutdownStage}. A shutdown,
 * a drain and a leave command all take these steps. Safe for use by many threads.
 */
public final class ShutdownSequence {

	private final Cluster cluster;

	private final NodeServices node;

	private final Duration timeout;

	private final Supplier<Duration> workTimeout;

	/** Completes with the start of the stage WORK in ns, when that stage has ended. */
	private volatile CompletableFuture<Long> work = CompletableFuture.completedFuture(System.nanoTime());

	private volatile BooleanSupplier threadsHoldLocks = () -> true;

	private volatile long stageLimitMs;

	public ShutdownSequence(Cluster cluster, Duration timeout) {
		this(cluster, NodeServices.of(cluster), timeout, () -> timeout);
	}

	/** Creates a sequence with a time for each stage, and one for running work. */
	public ShutdownSequence(Cluster cluster, NodeServices node, Duration timeout, Supplier<Duration> workTimeout) {
		this.cluster = cluster;
		this.node = node;
		this.workTimeout = workTimeout;
		this.timeout = timeout;
		node.onShutdown(ShutdownStage.MEMBERSHIP, cluster::leave, this::onLeaveFailed);
	}

	private void onLeaveFailed(Throwable failure) {
		if (failure instanceof TimeoutException) {
			Loggers.MEMBERSHIP
				.warn("Could not leave the cluster within {} ms (clusterboot.leave-timeout). Stopping without a "
						+ "confirmation. The other members remove this member once it is unreachable. "
						+ "If this happens often, raise that property", this.timeout.toMillis());
		}
		else {
			Loggers.MEMBERSHIP.warn("Could not leave the cluster. Stopping without a confirmation. "
					+ "The other members remove this member once it is unreachable", failure);
		}
	}

	/** Returns the node whose steps this sequence takes. */
	public NodeServices node() {
		return this.node;
	}

	public Duration timeout() {
		return this.timeout;
	}

	public Duration workTimeout() {
		return this.workTimeout.get();
	}

	/** Returns the time of the stage that has begun last. */
	long stageLimitMs() {
		return this.stageLimitMs;
	}

	/** Other locks may stay open until beans are destroyed, which must not be late. */
	void giveLocksTheTimeForWorkIf(BooleanSupplier threadsHoldLocks) {
		this.threadsHoldLocks = threadsHoldLocks;
	}

	/**
	 * Runs one stage, after it has waited for WORK. TOPICS also waits for busy listeners.
	 * With a timeout of 0, it runs nothing.
	 * @return completes normally when each step has ended, failed or timed out
	 */
	public CompletableFuture<Void> stop(ShutdownStage stage) {
		if (this.timeout.isZero()) {
			return CompletableFuture.completedFuture(null);
		}
		long workBegan = this.work.join();
		if (stage == ShutdownStage.TOPICS) {
			ClusterRuntime.of(this.cluster).ifPresent(ClusterRuntime::awaitListeners);
		}
		long now = System.nanoTime();
		long limitMs = switch (stage) {
			case WORK -> workTimeout().toMillis();
			// the rest of the time for work, or enough for interrupted work to end
			case LOCKS -> Math.max(
					this.threadsHoldLocks.getAsBoolean() ? workTimeout().minusNanos(now - workBegan).toMillis() : 0,
					Math.min(this.timeout.toMillis(), workTimeout().toMillis()));
			default -> this.timeout.toMillis();
		};
		this.stageLimitMs = limitMs;
		CompletableFuture<Void> ended = (stage == ShutdownStage.MEMBERSHIP)
				? LeaderLast.awaitOthers(this.cluster, this.timeout).thenCompose((inTime) -> runWithin(stage, limitMs))
				: runWithin(stage, limitMs);
		if (stage == ShutdownStage.WORK) {
			this.work = ended.handle((done, failure) -> now);
		}
		return ended;
	}

	private CompletableFuture<Void> runWithin(ShutdownStage stage, long limitMs) {
		return runSteps(stage,
				(step) -> step.start().orTimeout(limitMs, TimeUnit.MILLISECONDS).exceptionally((failure) -> {
					step.onFailure()
						.accept((failure instanceof CompletionException && failure.getCause() != null)
								? failure.getCause() : failure);
					return null;
				}));
	}

	/**
	 * Starts to take the node out of service, up to leaving, while its process continues.
	 * The first stage runs on the calling thread.
	 */
	void drain() {
		run(EnumSet.range(ShutdownStage.TRAFFIC, ShutdownStage.MEMBERSHIP));
	}

	/** Starts to end the work and the locks of a node that is leaving already. */
	void handOver() {
		run(EnumSet.range(ShutdownStage.WORK, ShutdownStage.LOCKS));
	}

	/** Runs stages one after the other, however long they take, until a step fails. */
	private void run(Set<ShutdownStage> stages) {
		stages.remove(ShutdownStage.SAVING);
		CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
		for (ShutdownStage stage : stages) {
			done = done.thenCompose((previous) -> runSteps(stage, ShutdownStep::start));
		}
		done.exceptionally((failure) -> {
			ShutdownStep.warnFailed(failure);
			return null;
		});
	}

	private CompletableFuture<Void> runSteps(ShutdownStage stage,
			Function<ShutdownStep, CompletableFuture<Void>> runner) {
		return CompletableFuture
			.allOf(this.node.shutdownSteps(stage).stream().map(runner).toArray(CompletableFuture[]::new));
	}

}
