package io.clusterboot.internal.spring.entities;

import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityLifecycle;

/**
 * One instance of an entity.
 *
 * @param exposed receives the calls, and may be a proxy
 * @param target the object behind all proxies, which has the destroy methods
 */
record EntityBean(Object exposed, Object target) implements EntityLifecycle {

	@Override
	public void activate(EntityContext context) {
		if (lifecycle() instanceof EntityLifecycle lifecycle) {
			lifecycle.activate(context);
		}
	}

	@Override
	public void passivate() {
		if (lifecycle() instanceof EntityLifecycle lifecycle) {
			lifecycle.passivate();
		}
	}

	/** A proxy may implement only the interface of the callers. */
	private Object lifecycle() {
		return (this.exposed instanceof EntityLifecycle) ? this.exposed : this.target;
	}

}
