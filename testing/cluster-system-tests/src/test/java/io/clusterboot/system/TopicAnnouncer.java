package io.clusterboot.system;

import java.io.IOException;

import io.clusterboot.Cluster;
import io.clusterboot.topics.ClusterTopics;
import io.clusterboot.topics.Topic;
import io.clusterboot.topics.TopicListener;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.core.env.Environment;

/** An {@link Announcer} that uses a {@link Topic}. */
@ConditionalOnProperty(Announcer.FILE)
class TopicAnnouncer extends Announcer implements TopicListener<TopicAnnouncer.Announcement> {

	static final String TOPIC = "announcements";

	private final Topic<Announcement> topic;

	TopicAnnouncer(ClusterTopics topics, Cluster cluster, Environment environment) throws IOException {
		super(TOPIC, cluster, environment);
		this.topic = topics.topic(TOPIC, Announcement.class);
		var unused = this.topic.subscribe(this).ready().thenRun(this::onReady);
	}

	@Override
	void publish(long number) {
		this.topic.publish(new Announcement(PROCESS, number));
	}

	@Override
	public void onMessage(Announcement announcement) {
		onReceived(announcement.process(), announcement.number());
	}

	record Announcement(long process, long number) {
	}

}
