package io.clusterboot.internal.spring.entities;

import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

import io.clusterboot.internal.entities.EntityRuntime;
import io.clusterboot.internal.entities.EntityType;
import io.clusterboot.internal.spring.feature.HostedWork;
import org.jspecify.annotations.Nullable;

/**
 * Holds the runtime of an application context. It creates the runtime on first use, so
 * that an application without entities has none. Safe for use by many threads.
 */
public final class EntityNode implements HostedWork, AutoCloseable {

	private final long starter = Thread.currentThread().getId();

	final CallerContext context;

	private final Predicate<String> roles;

	private final Function<BooleanSupplier, EntityRuntime> factory;

	private volatile @Nullable EntityRuntime runtime;

	private volatile boolean started;

	private List<EntityType> types = List.of();

	private boolean closed;

	/**
	 * Creates a node, on the thread that starts it later.
	 * @param roles whether it hosts the entities of a role
	 * @param factory gets what says whether the node has started
	 */
	public EntityNode(Predicate<String> roles, Set<String> contextKeys,
			Function<BooleanSupplier, EntityRuntime> factory) {
		this.context = new CallerContext(contextKeys);
		this.roles = roles;
		this.factory = factory;
	}

	boolean hasRole(String role) {
		return this.roles.test(role);
	}

	synchronized void hostAtStart(List<EntityType> types) {
		this.types = types;
	}

	@Override
	public synchronized void start() {
		this.context.check();
		if (!this.started && !this.types.isEmpty()) {
			runtime().host(this.types);
		}
		this.started = true;
	}

	/** Whether the node cannot start while the current thread waits. */
	boolean needsCurrentThread() {
		return !this.started && Thread.currentThread().getId() == this.starter;
	}

	@Override
	public synchronized boolean hosts() {
		return this.started && !this.types.isEmpty();
	}

	EntityRuntime runtime() {
		EntityRuntime runtime = this.runtime;
		return (runtime != null) ? runtime : createRuntime();
	}

	private synchronized EntityRuntime createRuntime() {
		EntityRuntime runtime = this.runtime;
		if (runtime == null) {
			runtime = this.factory.apply(() -> this.started);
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
