package io.clusterboot.internal.spring.membership;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterEvent;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.logging.Loggers;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.context.ApplicationEventPublisher;

/**
 * Publishes cluster events as application events, in order, on the thread of the
 * listeners, and passes them to each {@link MembershipObserver} before that. Started once
 * all listener beans exist, and stopped before they are destroyed.
 */
public final class ClusterEventPublisher {

	private final Cluster cluster;

	private final ApplicationEventPublisher publisher;

	private volatile boolean running;

	/** A mock of the cluster returns null. */
	private final List<Cluster.@Nullable Subscription> subscriptions = new CopyOnWriteArrayList<>();

	private volatile List<MembershipObserver> observers = List.of();

	public ClusterEventPublisher(Cluster cluster, ApplicationEventPublisher publisher) {
		this.cluster = cluster;
		this.publisher = publisher;
	}

	public void start() {
		this.running = true;
		if (this.publisher instanceof ListableBeanFactory beans) {
			this.observers = List.copyOf(beans.getBeansOfType(MembershipObserver.class, false, false).values());
		}
		for (MembershipObserver observer : this.observers) {
			this.subscriptions.add(NodeServices.observe(this.cluster, observer::onClusterEvent));
		}
		this.subscriptions.add(this.cluster.subscribe(this::publish));
	}

	public void stop() {
		this.running = false;
		for (Cluster.Subscription subscription : this.subscriptions) {
			if (subscription != null) {
				subscription.close();
			}
		}
		this.observers.forEach(MembershipObserver::onEventsEnded);
	}

	private void publish(ClusterEvent event) {
		if (!this.running) {
			return;
		}
		try {
			this.publisher.publishEvent(event);
		}
		catch (Exception ex) {
			Loggers.MEMBERSHIP.error("A listener failed on {}. Spring may have skipped the remaining listeners "
					+ "for that event. Later events arrive as usual", event.getClass().getSimpleName(), ex);
		}
	}

}
