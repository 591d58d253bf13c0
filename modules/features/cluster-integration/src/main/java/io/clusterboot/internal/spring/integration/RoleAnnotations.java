package io.clusterboot.internal.spring.integration;

import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.integration.annotation.Aggregator;
import org.springframework.integration.annotation.BridgeFrom;
import org.springframework.integration.annotation.BridgeTo;
import org.springframework.integration.annotation.Filter;
import org.springframework.integration.annotation.InboundChannelAdapter;
import org.springframework.integration.annotation.Role;
import org.springframework.integration.annotation.Router;
import org.springframework.integration.annotation.ServiceActivator;
import org.springframework.integration.annotation.Splitter;
import org.springframework.integration.annotation.Transformer;
import org.springframework.integration.dsl.IntegrationFlow;
import org.springframework.integration.support.SmartLifecycleRoleController;
import org.springframework.integration.support.context.NamedComponent;

/**
 * Finds a {@link Role @Role} on a bean method that has no effect. Spring Integration
 * reads it only in addition to a messaging annotation.
 */
record RoleAnnotations(ListableBeanFactory beans, SmartLifecycleRoleController controller) {

	private static final List<Class<? extends Annotation>> MESSAGING = List.of(Aggregator.class, BridgeFrom.class,
			BridgeTo.class, Filter.class, InboundChannelAdapter.class, Router.class, ServiceActivator.class,
			Splitter.class, Transformer.class);

	/** Fails for an ignored annotation, unless its bean has the role in another way. */
	void check() {
		for (String name : this.beans.getBeanNamesForAnnotation(Role.class)) {
			Role role = this.beans.findAnnotationOnBean(name, Role.class, false);
			if (role != null && !role.value().isBlank() && !hasMessagingAnnotation(name)
					&& !hasRole(name, role.value())) {
				throw new IgnoredRoleException(name, role.value());
			}
		}
	}

	private boolean hasMessagingAnnotation(String name) {
		return MESSAGING.stream().anyMatch((type) -> this.beans.findAnnotationOnBean(name, type, false) != null);
	}

	private boolean hasRole(String name, String role) {
		Set<String> components = this.controller.getEndpointsRunningStatus(role).keySet();
		Object bean = this.beans.isSingleton(name) ? this.beans.getBean(name) : null;
		// Any other bean, such as a message source, may work for an endpoint of the role.
		return (bean instanceof SmartLifecycle) ? isAmong(components, bean, name) : !components.isEmpty();
	}

	/** The controller reveals only names, and numbers the classes of unnamed beans. */
	private static boolean isAmong(Set<String> components, Object bean, @Nullable String name) {
		if (bean instanceof IntegrationFlow flow) {
			return flow.getIntegrationComponents()
				.entrySet()
				.stream()
				.anyMatch((part) -> isAmong(components, part.getKey(), part.getValue()));
		}
		if (bean instanceof NamedComponent named) {
			return components.contains(named.getComponentName());
		}
		String numbered = bean.getClass().getSimpleName() + "#";
		return components.stream().anyMatch((component) -> component.equals(name) || component.startsWith(numbered));
	}

}
