package io.clusterboot.internal.entities;

import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.Supplier;

import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.health.Problem;
import org.jspecify.annotations.Nullable;

/**
 * Repeats a query of the application for ids. One query runs at a time, so a slow
 * database gets no further load.
 */
abstract class Poller {

	/** Shards arrive in bursts, which share a poll. */
	private static final long AFTER_NEW_SHARD_MS = 1000;

	/** The least pause, and how soon the end of an overdue poll is noticed. */
	private static final long SOON_MS = 100;

	/** The longest pause after a failure, however long the interval is. */
	private static final long RETRY_MS = 5000;

	final long intervalMs;

	/** Why the ids are unknown; null after a query that has succeeded. */
	volatile @Nullable Problem problem;

	private Future<?> poll = CompletableFuture.completedFuture(null);

	private long polledAt;

	private volatile boolean querying;

	private volatile boolean requested;

	private int shards;

	Poller(long intervalMs) {
		this.intervalMs = intervalMs;
		this.polledAt = Timer.now() - intervalMs;
	}

	/** Queries and handles the ids. It may block, and throw any exception. */
	abstract void poll();

	abstract void onFailure(@Nullable String cause, @Nullable Throwable exception);

	/** Asks for a poll that begins after now, at one of the next ticks. */
	void pollSoon() {
		this.requested = true;
	}

	/**
	 * Starts a poll if one is due. Only the thread of the host calls it.
	 * @return when to call it again
	 */
	long tick(int shards, Duration timeout, Executor executor, long now) {
		long age = now - this.polledAt;
		if (this.querying && age > timeout.toMillis()) {
			onFailure("the query takes more than " + timeout.toMillis() + " ms", null);
		}
		// read first, as a poll sets its problem before it ends
		boolean done = this.poll.isDone();
		long dueAt = this.polledAt + Math.min(this.intervalMs, pause(shards));
		if (now < dueAt) {
			return done ? dueAt : Math.min(dueAt, now + RETRY_MS);
		}
		if (done) {
			this.requested = false;
			this.shards = shards;
			this.polledAt = now;
			this.poll = CompletableFuture.runAsync(this::pollOrReport, executor);
			return now + Math.min(this.intervalMs, RETRY_MS);
		}
		return now + SOON_MS;
	}

	private long pause(int shards) {
		if (this.requested) {
			return SOON_MS;
		}
		return (shards > this.shards) ? AFTER_NEW_SHARD_MS : (this.problem != null) ? RETRY_MS : Long.MAX_VALUE;
	}

	private void pollOrReport() {
		try {
			poll();
		}
		catch (Throwable ex) {
			onFailure(ex.toString(), ex);
		}
	}

	Set<String> query(Supplier<Collection<String>> query) {
		this.querying = true;
		try {
			return new LinkedHashSet<>(query.get());
		}
		finally {
			this.querying = false;
		}
	}

}
