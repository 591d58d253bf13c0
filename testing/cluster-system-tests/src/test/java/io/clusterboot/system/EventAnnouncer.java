package io.clusterboot.system;

import java.io.IOException;

import io.clusterboot.Cluster;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.spring.ClusterWide;
import io.clusterboot.topics.TopicGapEvent;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.ApplicationContext;
import org.springframework.context.event.EventListener;

/** An {@link Announcer} that uses {@link ClusterWide @ClusterWide} events. */
@ConditionalOnProperty(EventAnnouncer.ENABLED)
class EventAnnouncer extends Announcer {

	static final String ENABLED = "announcements.events";

	static final String TOPIC = "clusterboot.events";

	private final ApplicationContext context;

	EventAnnouncer(ApplicationContext context, Cluster cluster) throws IOException {
		super(TOPIC, cluster, context.getEnvironment());
		this.context = context;
	}

	@Override
	public void start() {
		// On a busy machine, the readiness of the application does not wait long enough.
		var unused = this.context.getBean(DefaultClusterTopics.class).ready().thenRun(this::onReady);
		super.start();
	}

	@Override
	void publish(long number) {
		this.context.publishEvent(new Announced(PROCESS, number));
	}

	@EventListener
	void onAnnounced(Announced event) {
		onReceived(event.process(), event.number());
	}

	@Override
	@EventListener
	public void onGap(TopicGapEvent gap) {
		super.onGap(gap);
	}

	@ClusterWide
	record Announced(long process, long number) {
	}

}
