package io.clusterboot.internal.spring.membership;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterEvent;
import io.clusterboot.internal.logging.Loggers;
import org.jspecify.annotations.Nullable;

import org.springframework.context.ApplicationEventPublisher;

/**
 * Publishes cluster events as application events, in order, on the notification thread of
 * the cluster. Started once all listener beans exist, and stopped before they are
 * destroyed.
 */
public final class ClusterEventPublisher {

	private final Cluster cluster;

	private final ApplicationEventPublisher publisher;

	private volatile boolean running;

	private Cluster.@Nullable Subscription subscription;

	public ClusterEventPublisher(Cluster cluster, ApplicationEventPublisher publisher) {
		this.cluster = cluster;
		this.publisher = publisher;
	}

	public void start() {
		this.running = true;
		this.subscription = this.cluster.subscribe(this::publish);
	}

	public void stop() {
		this.running = false;
		if (this.subscription != null) {
			this.subscription.close();
		}
	}

	private void publish(ClusterEvent event) {
		if (!this.running) {
			return;
		}
		try {
			this.publisher.publishEvent(event);
		}
		catch (Exception ex) {
			Loggers.MEMBERSHIP.error("A listener failed on {}", event.getClass().getSimpleName(), ex);
		}
	}

}
