package io.clusterboot.internal.spring.usage;

import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterEvent;
import io.clusterboot.internal.assembly.OwnershipServices;
import io.clusterboot.internal.messaging.DefaultMessenger;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.spring.events.ClusterWideEvents;
import io.clusterboot.internal.spring.feature.LockAdapter;
import io.clusterboot.internal.spring.membership.ClusterEventListenerFactory;
import io.clusterboot.internal.spring.ownership.Singletons;
import io.clusterboot.internal.spring.topics.TopicsHolder;
import io.clusterboot.internal.topics.TopicStatistics;
import io.clusterboot.settings.ClusterSettings;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationListener;

/**
 * Finds out whether the cluster can call into an application, which then has to keep
 * running. It creates no bean.
 */
public final class ClusterUse {

	/** A node subscribes to these whether or not the application listens. */
	private static final Set<String> OWN_TOPICS = Set.of("clusterboot.caches", "clusterboot.events");

	private final ConfigurableListableBeanFactory beans;

	private final Cluster cluster;

	private final ClusterSettings settings;

	public ClusterUse(ConfigurableListableBeanFactory beans, Cluster cluster, ClusterSettings settings) {
		this.beans = beans;
		this.cluster = cluster;
		this.settings = settings;
	}

	/** Returns why the process must run on without a thread of its own. */
	public Optional<String> reasonToRun() {
		if (any(OwnershipServices.class, (services) -> services.ownership().hasClaims())
				|| any(Singletons.class, (singletons) -> !singletons.isEmpty())
				|| any(LockAdapter.class, (adapter) -> adapter.hasJobs(this.beans))) {
			return Optional.of("the application has jobs, singletons or entities");
		}
		if (any(DefaultMessenger.class, DefaultMessenger::servesApplication)
				|| any(ClusterEventListenerFactory.class, ClusterEventListenerFactory::hasListeners)
				|| namesOf(ApplicationListener.class).anyMatch(this::listensToMembership)
				|| any(ClusterWideEvents.class, ClusterWideEvents::hasListeners) || subscribesToMembership()
				|| topics().anyMatch((topic) -> topic.subscribers() > 0 && !OWN_TOPICS.contains(topic.name()))) {
			return Optional.of("the application listens to other members");
		}
		if (!this.settings.roles().isEmpty() || this.settings.seedNodes().contains(this.cluster.self().address())) {
			return Optional.of("this member is a seed node or has a role");
		}
		return Optional.empty();
	}

	private boolean subscribesToMembership() {
		return ClusterRuntime.of(this.cluster)
			.stream()
			.flatMap((node) -> node.subscribed().stream())
			.anyMatch((listener) -> !listener.getName().startsWith("io.clusterboot.internal."));
	}

	private boolean listensToMembership(String name) {
		return this.beans.containsBeanDefinition(name) && !isOfLibrary(name)
				&& ClusterEvent.class.isAssignableFrom(this.beans.getMergedBeanDefinition(name)
					.getResolvableType()
					.as(ApplicationListener.class)
					.getGeneric(0, 0)
					.toClass());
	}

	private Stream<TopicStatistics> topics() {
		return existing(TopicsHolder.class).flatMap((holder) -> holder.topics().statistics().stream());
	}

	private boolean isOfLibrary(String name) {
		Object bean = this.beans.getSingleton(name);
		return name.startsWith("cluster") && bean != null && bean.getClass().getName().startsWith("io.clusterboot.");
	}

	private <T> boolean any(Class<T> type, Predicate<T> condition) {
		return existing(type).anyMatch(condition);
	}

	private <T> Stream<T> existing(Class<T> type) {
		return namesOf(type).map(this.beans::getSingleton).filter(type::isInstance).map(type::cast);
	}

	private Stream<String> namesOf(Class<?> type) {
		return Stream.of(this.beans.getBeanNamesForType(type, false, false));
	}

}
