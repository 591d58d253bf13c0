package io.clusterboot.internal.spring.entities;

import java.util.List;

import io.clusterboot.internal.spring.beans.Contexts;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Fails the start if a related context declares an entity that it cannot host, as an
 * {@link EntityGuard} sees only its own context.
 */
final class UnhostedEntityCheck {

	private UnhostedEntityCheck() {
	}

	static void install(ApplicationContext context) {
		Contexts.relatives(context).forEach(UnhostedEntityCheck::verify);
		if (Contexts.root(context) instanceof ConfigurableApplicationContext root) {
			root.addApplicationListener(LaterContexts.INSTANCE);
		}
	}

	private static void verify(ConfigurableApplicationContext context) {
		if (context.isActive() && context.getBeanNamesForType(EntityGuard.class, true, false).length == 0) {
			List<EntityDefinition> entities = EntityGuard.find(context.getBeanFactory());
			if (!entities.isEmpty()) {
				throw entities.get(0)
					.invalid("is in a child, sibling or parent context, which cannot host it",
							"Move it to the context that has the auto-configuration");
			}
		}
	}

	/** The root context receives the events of all its descendants. */
	private enum LaterContexts implements ApplicationListener<ContextRefreshedEvent> {

		INSTANCE;

		@Override
		public void onApplicationEvent(ContextRefreshedEvent event) {
			if (event.getApplicationContext() instanceof ConfigurableApplicationContext started) {
				verify(started);
			}
		}

		@Override
		public boolean supportsAsyncExecution() {
			return false;
		}

	}

}
