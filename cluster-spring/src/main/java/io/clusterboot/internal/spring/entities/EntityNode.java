package io.clusterboot.internal.spring.entities;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.clusterboot.internal.entities.EntityCall;
import io.clusterboot.internal.entities.EntityRuntime;
import io.clusterboot.internal.entities.EntityType;
import io.clusterboot.messaging.UndeliveredException;
import org.jspecify.annotations.Nullable;

/**
 * Holds the runtime of an application context. It creates the runtime on first use, so
 * that an application without entities has none. Safe for use by many threads.
 */
public final class EntityNode implements AutoCloseable {

	private final long starter = Thread.currentThread().getId();

	private final Predicate<String> roles;

	private final Duration startWait;

	private final Supplier<EntityRuntime> factory;

	private volatile @Nullable EntityRuntime runtime;

	private final CompletableFuture<Boolean> started = new CompletableFuture<>();

	private List<EntityType> types = List.of();

	private boolean closed;

	/**
	 * Creates a node, on the thread that starts it later.
	 * @param roles whether it hosts the entities of a role
	 * @param startWait how long an early call waits for the start; zero if the runtime
	 * itself waits for a host
	 */
	public EntityNode(Predicate<String> roles, Duration startWait, Supplier<EntityRuntime> factory) {
		this.startWait = startWait;
		this.roles = roles;
		this.factory = factory;
	}

	boolean hasRole(String role) {
		return this.roles.test(role);
	}

	synchronized void hostAtStart(List<EntityType> types) {
		this.types = types;
	}

	public synchronized void start() {
		if (!this.started.isDone() && !this.types.isEmpty()) {
			runtime().host(this.types);
		}
		this.started.complete(true);
	}

	/** Whether the node cannot start while the current thread waits. */
	boolean needsCurrentThread() {
		return !this.started.isDone() && Thread.currentThread().getId() == this.starter;
	}

	synchronized boolean hosts() {
		return this.started.isDone() && !this.types.isEmpty();
	}

	/** See {@link EntityRuntime#call}. */
	CompletableFuture<byte @Nullable []> call(EntityCall call) {
		EntityRuntime runtime = runtime();
		if (this.started.isDone() || this.startWait.isZero()) {
			return runtime.call(call);
		}
		return this.started.copy()
			.completeOnTimeout(false, this.startWait.toMillis(), TimeUnit.MILLISECONDS)
			.thenCompose((inTime) -> inTime ? runtime.call(call) : CompletableFuture
				.failedFuture(new UndeliveredException(UndeliveredException.Reason.NO_ROUTEE, call.entity()
						+ " was not called: the application has not started within clusterboot.entities.timeout",
						false)));
	}

	EntityRuntime runtime() {
		EntityRuntime runtime = this.runtime;
		return (runtime != null) ? runtime : createRuntime();
	}

	private synchronized EntityRuntime createRuntime() {
		EntityRuntime runtime = this.runtime;
		if (runtime == null) {
			runtime = this.factory.get();
			if (this.closed) {
				runtime.close();
			}
			this.runtime = runtime;
		}
		return runtime;
	}

	@Override
	public synchronized void close() {
		this.closed = true;
		EntityRuntime runtime = this.runtime;
		if (runtime != null) {
			runtime.close();
		}
	}

}
