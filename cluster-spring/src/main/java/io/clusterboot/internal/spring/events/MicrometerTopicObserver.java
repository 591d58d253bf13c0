package io.clusterboot.internal.spring.events;

import java.util.Map;

import io.clusterboot.NodeId;
import io.clusterboot.internal.topics.TopicObserver;
import io.clusterboot.spring.observation.TopicPublishContext;
import io.clusterboot.spring.observation.TopicReceiveContext;
import io.micrometer.common.KeyValues;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationConvention;
import io.micrometer.observation.ObservationRegistry;

/**
 * {@link TopicObserver} that creates an {@link Observation} for each message of a topic,
 * and propagates the trace in its headers. Of the keys, only the topic is a tag of
 * meters, because a node limits the number of its topics.
 */
public final class MicrometerTopicObserver implements TopicObserver {

	private static final String NAME = "clusterboot.topic.name";

	private static final String TYPE = "clusterboot.topic.type";

	private static final String PUBLISHER = "clusterboot.topic.publisher";

	private static final PublishConvention PUBLISH = new PublishConvention();

	private static final ReceiveConvention RECEIVE = new ReceiveConvention();

	private final ObservationRegistry registry;

	public MicrometerTopicObserver(ObservationRegistry registry) {
		this.registry = registry;
	}

	/**
	 * The observation ends at once: a transaction may send the message later, or never.
	 */
	@Override
	public Map<String, String> publishing(String topic, String type) {
		TopicPublishContext context = new TopicPublishContext(topic, type);
		Observation.start(null, PUBLISH, () -> context, this.registry).stop();
		Map<String, String> headers = context.getCarrier();
		return (headers != null) ? headers : Map.of();
	}

	@Override
	public void receiving(String topic, String type, NodeId publisher, Map<String, String> headers, Runnable delivery) {
		Observation
			.createNotStarted(null, RECEIVE, () -> new TopicReceiveContext(topic, type, publisher, headers),
					this.registry)
			.observe(delivery);
	}

	private static final class PublishConvention implements ObservationConvention<TopicPublishContext> {

		@Override
		public boolean supportsContext(Observation.Context context) {
			return context instanceof TopicPublishContext;
		}

		@Override
		public String getName() {
			return "clusterboot.topic.publish";
		}

		@Override
		public String getContextualName(TopicPublishContext context) {
			return context.getTopic() + " publish";
		}

		@Override
		public KeyValues getLowCardinalityKeyValues(TopicPublishContext context) {
			return KeyValues.of(NAME, context.getTopic());
		}

		@Override
		public KeyValues getHighCardinalityKeyValues(TopicPublishContext context) {
			return KeyValues.of(TYPE, context.getType());
		}

	}

	private static final class ReceiveConvention implements ObservationConvention<TopicReceiveContext> {

		@Override
		public boolean supportsContext(Observation.Context context) {
			return context instanceof TopicReceiveContext;
		}

		@Override
		public String getName() {
			return "clusterboot.topic.receive";
		}

		@Override
		public String getContextualName(TopicReceiveContext context) {
			return context.getTopic() + " receive";
		}

		@Override
		public KeyValues getLowCardinalityKeyValues(TopicReceiveContext context) {
			return KeyValues.of(NAME, context.getTopic());
		}

		@Override
		public KeyValues getHighCardinalityKeyValues(TopicReceiveContext context) {
			return KeyValues.of(PUBLISHER, context.getPublisher().address().toString(), TYPE, context.getType());
		}

	}

}
