package io.clusterboot.internal.spring.discovery;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import io.clusterboot.ClusterEvent;
import io.clusterboot.LoadChangedEvent;
import io.clusterboot.internal.spring.discovery.ClusterServiceInstances.ServingMember;

import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.event.EventListener;

/**
 * Publishes a {@link HeartbeatEvent} whenever the instances of a service change, so that
 * Spring Cloud updates its caches.
 */
public final class DiscoveryHeartbeatPublisher {

	private final ClusterServiceInstances instances;

	private final ApplicationEventPublisher publisher;

	private List<ServingMember> last = List.of();

	private final AtomicLong count = new AtomicLong();

	public DiscoveryHeartbeatPublisher(ClusterServiceInstances instances, ApplicationEventPublisher publisher) {
		this.instances = instances;
		this.publisher = publisher;
	}

	@EventListener
	void onClusterEvent(ClusterEvent event) {
		if (!(event instanceof LoadChangedEvent) && hasChanged()) {
			this.publisher.publishEvent(new HeartbeatEvent(this, this.count.incrementAndGet()));
		}
	}

	private synchronized boolean hasChanged() {
		List<ServingMember> previous = this.last;
		this.last = this.instances.servingMembers();
		return !this.last.equals(previous);
	}

}
