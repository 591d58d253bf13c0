package io.clusterboot.internal.spring.integration;

import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.Lifecycle;
import org.springframework.integration.leader.event.LeaderEventPublisher;

/**
 * Finds beans that elect leaders for roles. These have no common type, but all announce
 * their results through a {@link LeaderEventPublisher}. The initiators for lock
 * registries, ZooKeeper and Hazelcast have a setter for it, and Spring Cloud Kubernetes
 * defines it as a bean.
 */
final class LeaderInitiators {

	private LeaderInitiators() {
	}

	/** Returns the names of the beans. */
	static List<String> in(ListableBeanFactory beans) {
		return Stream.concat(Stream.of(beans.getBeanNamesForType(LeaderEventPublisher.class)),
				Stream.of(beans.getBeanNamesForType(Lifecycle.class))
					.filter((name) -> takesPublisher(beans.getType(name))))
			.toList();
	}

	private static boolean takesPublisher(@Nullable Class<?> type) {
		return type != null && Stream.of(type.getMethods())
			.anyMatch((method) -> List.of(method.getParameterTypes()).contains(LeaderEventPublisher.class));
	}

}
