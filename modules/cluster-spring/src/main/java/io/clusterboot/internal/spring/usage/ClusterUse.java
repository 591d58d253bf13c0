package io.clusterboot.internal.spring.usage;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterEvent;
import io.clusterboot.internal.assembly.OwnershipServices;
import io.clusterboot.internal.messaging.DefaultMessenger;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.spring.entities.HostedEntities;
import io.clusterboot.internal.spring.events.ClusterWideEvents;
import io.clusterboot.internal.spring.membership.ClusterEventListenerFactory;
import io.clusterboot.internal.spring.messaging.ClusterClientsRegistrar;
import io.clusterboot.internal.spring.ownership.Singletons;
import io.clusterboot.internal.spring.topics.TopicsHolder;
import io.clusterboot.internal.topics.TopicStatistics;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.ownership.Ownership;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterRouter;
import io.clusterboot.spring.ClusterRouterFactory;
import io.clusterboot.spring.ClusterTemplate;
import io.clusterboot.topics.ClusterTopics;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.core.env.Environment;

/** Finds out whether an application uses its cluster. It creates no bean. */
public final class ClusterUse {

	private static final List<Class<?>> API = List.of(Cluster.class, ClusterLocks.class, Ownership.class,
			ClusterTopics.class, ClusterTemplate.class, ClusterEntities.class, ClusterRouterFactory.class,
			ClusterRouter.class, Messenger.class);

	/** The beans with the types of other libraries, which may be absent. */
	private static final Set<String> ADAPTERS = Set.of("clusterLockProvider", "clusterLockRegistry",
			"clusterProxyManager", "clusterAsyncProxyManager");

	private static final String KEEP_ALIVE = "spring.main.keep-alive";

	private static final String EVENTS = "clusterboot.events";

	/** A node subscribes to these whether or not the application listens. */
	private static final Set<String> OWN_TOPICS = Set.of("clusterboot.caches", EVENTS);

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
				|| any(Singletons.class, (singletons) -> !singletons.isEmpty()) || hostsEntities()
				|| hasShedLockJobs()) {
			return Optional.of("the application has jobs, singletons or entities");
		}
		if (any(DefaultMessenger.class, DefaultMessenger::servesApplication)
				|| any(ClusterEventListenerFactory.class, ClusterEventListenerFactory::hasListeners)
				|| namesOf(ApplicationListener.class).anyMatch(this::listensToMembership)
				|| any(ClusterWideEvents.class, ClusterWideEvents::hasListeners)
				|| topics().anyMatch((topic) -> topic.subscribers() > 0 && !OWN_TOPICS.contains(topic.name()))) {
			return Optional.of("the application listens to other members");
		}
		if (!this.settings.roles().isEmpty() || this.settings.seedNodes().contains(this.cluster.self().address())) {
			return Optional.of("this node is a seed node or has a role");
		}
		return findUser().map((bean) -> "the bean '" + bean + "' uses it").or(this::possibleReason);
	}

	/**
	 * A service on daemon threads looks like a batch program that has finished. To end
	 * the service would lose its work in silence, so the batch program sets the property.
	 */
	private Optional<String> possibleReason() {
		if (any(Environment.class, (environment) -> !environment.getProperty(KEEP_ALIVE, Boolean.class, true))) {
			return Optional.empty();
		}
		return findPossibleUse().map((use) -> use + ". If it is a batch program, set " + KEEP_ALIVE + "=false");
	}

	private Optional<String> findPossibleUse() {
		if (topics().anyMatch((topic) -> topic.name().equals(EVENTS) && topic.published() > 0)) {
			return Optional.of("the application publishes @ClusterWide events");
		}
		if (ClusterRuntime.of(this.cluster)
			.stream()
			.flatMap((node) -> node.subscribed().stream())
			.anyMatch((listener) -> !listener.getName().startsWith("io.clusterboot.internal."))) {
			return Optional.of("the application has subscribed to it");
		}
		Set<String> api = apiNames().collect(Collectors.toSet());
		return Stream.of(this.beans.getBeanDefinitionNames())
			.filter((name) -> !isOfLibrary(name))
			.filter((name) -> DeferredInjections.of(this.beans, name)
				.stream()
				.flatMap(this::namesOf)
				.anyMatch(api::contains))
			.findFirst()
			.map((bean) -> "the bean '" + bean + "' may use it");
	}

	private boolean hostsEntities() {
		return any(HostedEntities.class, (hosted) -> true);
	}

	/** {@code @EnableSchedulerLock} looks its provider up, so it is no dependent bean. */
	private boolean hasShedLockJobs() {
		return this.beans.containsLocalBean("clusterLockProvider") && Stream.of(this.beans.getBeanDefinitionNames())
			.anyMatch((name) -> name.startsWith("net.javacrumbs.shedlock.spring."));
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

	private Stream<String> apiNames() {
		Stream<String> named = Stream.of(this.beans.getBeanDefinitionNames())
			.filter((name) -> ADAPTERS.contains(name) || name.startsWith(ClusterClientsRegistrar.BEAN_NAME_PREFIX));
		return Stream.concat(API.stream().flatMap(this::namesOf), named);
	}

	private Optional<String> findUser() {
		return apiNames().flatMap((name) -> Stream.of(this.beans.getDependentBeans(name)))
			.filter((dependent) -> !isOfLibrary(dependent))
			.findFirst();
	}

	private boolean isOfLibrary(String name) {
		Object bean = this.beans.getSingleton(name);
		return ADAPTERS.contains(name) || (name.startsWith("cluster") && bean != null
				&& bean.getClass().getName().startsWith("io.clusterboot."));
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
