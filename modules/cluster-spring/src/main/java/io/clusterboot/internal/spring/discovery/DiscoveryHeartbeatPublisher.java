package io.clusterboot.internal.spring.discovery;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import io.clusterboot.ClusterEvent;
import io.clusterboot.LoadChangedEvent;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.health.ListenerCalls;
import io.clusterboot.internal.spring.discovery.ClusterServiceInstances.ServingMember;
import io.clusterboot.internal.spring.membership.BackgroundTask;
import io.clusterboot.internal.spring.membership.MembershipObserver;

import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.context.ApplicationEventPublisher;

/**
 * Publishes a {@link HeartbeatEvent} whenever the instances of a service change, so that
 * Spring Cloud updates its caches. The application may listen to it too, so it has a
 * thread of its own.
 */
public final class DiscoveryHeartbeatPublisher implements MembershipObserver {

	private final ClusterServiceInstances instances;

	private final Runnable eviction;

	private final Runnable heartbeat;

	private final BackgroundTask background;

	private List<ServingMember> last = List.of();

	private final AtomicLong count = new AtomicLong();

	public DiscoveryHeartbeatPublisher(ClusterServiceInstances instances, ApplicationEventPublisher publisher,
			Runnable eviction) {
		this.instances = instances;
		this.eviction = eviction;
		ListenerCalls calls = NodeServices.of(instances.cluster()).watchdog().listenerCalls();
		this.heartbeat = () -> calls.run(HeartbeatEvent.class,
				() -> publisher.publishEvent(new HeartbeatEvent(this, this.count.incrementAndGet())));
		this.background = new BackgroundTask("cluster-discovery", this.heartbeat);
	}

	@Override
	public void onClusterEvent(ClusterEvent event) {
		if (!(event instanceof LoadChangedEvent) && hasChanged()) {
			this.eviction.run();
			if (this.instances.cluster() instanceof NodeServices.Provider) {
				this.background.request();
			}
			else {
				// a test with a fake cluster expects the event at once
				this.heartbeat.run();
			}
		}
	}

	@Override
	public void onEventsEnded() {
		this.background.finish();
	}

	private synchronized boolean hasChanged() {
		List<ServingMember> previous = this.last;
		this.last = this.instances.servingMembers();
		return !this.last.equals(previous);
	}

}
