package io.clusterboot.internal.spring.cache;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.sharing.Question;
import io.clusterboot.internal.spring.membership.ClusterHolder;
import io.clusterboot.internal.spring.topics.TopicsHolder;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.messaging.Messenger;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.SmartApplicationListener;

/**
 * Checks the caches, and connects them to the other members.
 */
public final class CacheStart implements SmartInitializingSingleton, SmartApplicationListener {

	private final ConfigurableListableBeanFactory beans;

	private final ClusterCaches caches;

	public CacheStart(ConfigurableListableBeanFactory beans, ClusterCaches caches) {
		this.beans = beans;
		this.caches = caches;
	}

	public ClusterCaches caches() {
		return this.caches;
	}

	@Override
	public void afterSingletonsInstantiated() {
		// not for the messenger of a parent context, which has the handler already
		this.beans.getBeansOfType(Messenger.class, false, false)
			.values()
			.stream()
			.distinct()
			.forEach((messenger) -> Question.CACHE.answer(messenger, new CacheFindings(this.caches, this.beans)::find));
		this.beans.getBeansOfType(RegionSource.class, false, false).values().forEach(RegionSource::run);
		if (this.caches.hasNames()) {
			new CacheCoverageCheck(this.beans, this.caches).run();
		}
		else if (this.caches.namesOf((cache) -> cache.local().hasRegions()).isEmpty()) {
			return;
		}
		DefaultClusterTopics topics = TopicsHolder.topicsIn(this.beans);
		if (topics == null) {
			throw new InvalidSettingException(
					this.caches.hasNames() ? ClusterCaches.PROPERTY : "clusterboot.hibernate.enabled",
					"evictions travel as messages, which are not available. Remove "
							+ "clusterboot.messaging.enabled=false, and any bean of your own of type ClusterTopics");
		}
		this.caches.connect(topics, ClusterHolder.clusterIn(this.beans),
				this.beans.getBeanProvider(Messenger.class).getIfUnique());
	}

	@Override
	public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
		return type == ApplicationReadyEvent.class || type == AvailabilityChangeEvent.class;
	}

	/**
	 * Spring Boot reports the readiness when the listeners of the first have returned.
	 */
	@Override
	public void onApplicationEvent(ApplicationEvent event) {
		boolean warmingUp = event instanceof ApplicationReadyEvent;
		if (warmingUp) {
			this.caches.onceReady();
		}
		this.caches.setWarmingUp(warmingUp ? Thread.currentThread() : null);
	}

	@Override
	public boolean supportsAsyncExecution() {
		return false;
	}

	/**
	 * Follows the wait for the subscriptions, and precedes the application's listeners.
	 */
	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE + 1;
	}

}
