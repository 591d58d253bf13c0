package io.clusterboot.internal.spring.entities;

import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityLifecycle;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableBeanFactory;

/**
 * One instance of an entity.
 *
 * @param exposed receives the calls, and may be a proxy
 * @param target the object behind all proxies, which has the destroy methods
 * @param active lists the instance; null outside the test kit
 */
record EntityBean(Object exposed, Object target, @Nullable ActiveEntities active) implements EntityLifecycle {

	@Override
	public void activate(EntityContext context) {
		if (this.active != null) {
			this.active.onActivate(this.target, context);
		}
		if (lifecycle() instanceof EntityLifecycle lifecycle) {
			lifecycle.activate(context);
		}
	}

	@Override
	public void passivate() {
		if ((this.active == null || !this.active.hasCrashed()) && lifecycle() instanceof EntityLifecycle lifecycle) {
			lifecycle.passivate();
		}
	}

	void destroy(String beanName, ConfigurableBeanFactory beans) {
		beans.destroyBean(beanName, this.target);
		if (this.active != null) {
			this.active.onDestroyed(this.target);
		}
	}

	/** A proxy may implement only the interface of the callers. */
	private Object lifecycle() {
		return (this.exposed instanceof EntityLifecycle) ? this.exposed : this.target;
	}

}
