package io.clusterboot.internal.spring.messaging;

import io.clusterboot.routing.RouterSettings;
import org.jspecify.annotations.Nullable;

/**
 * The routers that the application has configured by name.
 */
@FunctionalInterface
public interface ConfiguredRouters {

	/**
	 * Finds the settings of a router.
	 * @param name the name of the router
	 * @param handler the handler to send to; null for the configured one
	 * @return the settings; null if no router has this name
	 */
	@Nullable RouterSettings find(String name, @Nullable String handler);

}
