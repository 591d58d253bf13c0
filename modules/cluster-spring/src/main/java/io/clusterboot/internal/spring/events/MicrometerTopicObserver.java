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
public record MicrometerTopicObserver(ObservationRegistry registry) implements TopicObserver {

	private static final String NAME = "clusterboot.topic.name";

	private static final String TYPE = "clusterboot.topic.type";

	private static final String PUBLISHER = "clusterboot.topic.publisher";

	/**
	 * The observation ends at once: a transaction may send the message later, or never.
	 */
	@Override
	public Map<String, String> publishing(String topic, String type) {
		TopicPublishContext context = new TopicPublishContext(topic, type);
		Convention convention = new Convention("clusterboot.topic.publish", topic + " publish",
				KeyValues.of(NAME, topic), KeyValues.of(TYPE, type));
		Observation.start(null, convention, () -> context, this.registry).stop();
		Map<String, String> headers = context.getCarrier();
		return (headers != null) ? headers : Map.of();
	}

	@Override
	public void receiving(String topic, String type, NodeId publisher, Map<String, String> headers, Runnable delivery) {
		Convention convention = new Convention("clusterboot.topic.receive", topic + " receive",
				KeyValues.of(NAME, topic), KeyValues.of(PUBLISHER, publisher.address().toString(), TYPE, type));
		Observation
			.createNotStarted(null, convention, () -> new TopicReceiveContext(topic, type, publisher, headers),
					this.registry)
			.observe(delivery);
	}

	/**
	 * The values of one observation. Micrometer reads them at its start and its end.
	 */
	private record Convention(String name, String contextualName, KeyValues low,
			KeyValues high) implements ObservationConvention<Observation.Context> {

		@Override
		public boolean supportsContext(Observation.Context context) {
			return true;
		}

		@Override
		public String getName() {
			return this.name;
		}

		@Override
		public String getContextualName(Observation.Context context) {
			return this.contextualName;
		}

		@Override
		public KeyValues getLowCardinalityKeyValues(Observation.Context context) {
			return this.low;
		}

		@Override
		public KeyValues getHighCardinalityKeyValues(Observation.Context context) {
			return this.high;
		}

	}

}
