package io.clusterboot.internal.spring.entities;

import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.clusterboot.entities.EntityContext;
import io.clusterboot.internal.spring.feature.TestSupport;

import org.springframework.beans.factory.BeanFactory;

/**
 * The instances of a member. Only the test kit adds this bean, to end them between tests.
 */
public final class ActiveEntities implements TestSupport {

	private final IdentityHashMap<Object, Instance> byTarget = new IdentityHashMap<>();

	private volatile boolean crashed;

	/**
	 * From now on, instances end without passivation, although their context closes in
	 * order.
	 */
	@Override
	public void onCrash() {
		this.crashed = true;
	}

	boolean hasCrashed() {
		return this.crashed;
	}

	synchronized void onActivate(Object target, EntityContext context) {
		this.byTarget.put(target, new Instance(context, new CompletableFuture<>()));
	}

	synchronized void onDestroyed(Object target) {
		Instance instance = this.byTarget.remove(target);
		if (instance != null) {
			instance.end().complete(null);
		}
	}

	/**
	 * Passivates the present instances after their running calls, and completes when they
	 * have ended.
	 */
	@Override
	public CompletableFuture<Void> reset(BeanFactory beans) {
		List<Instance> instances;
		synchronized (this) {
			instances = List.copyOf(this.byTarget.values());
		}
		instances.forEach((instance) -> instance.context().passivateAfterCall());
		return CompletableFuture.allOf(instances.stream().map(Instance::end).toArray(CompletableFuture[]::new));
	}

	private record Instance(EntityContext context, CompletableFuture<Void> end) {
	}

}
