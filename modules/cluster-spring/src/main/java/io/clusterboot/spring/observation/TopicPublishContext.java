package io.clusterboot.spring.observation;

import java.util.HashMap;
import java.util.Map;

import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.SenderContext;
import org.jspecify.annotations.Nullable;

/**
 * {@link SenderContext} for a message that is published to a topic. The headers of the
 * message are the carrier.
 */
public class TopicPublishContext extends SenderContext<Map<String, String>> {

	private final String topic;

	private final String type;

	/**
	 * Create a context.
	 * @param topic the name of the topic
	 * @param type the name under which the message's type is sent
	 */
	public TopicPublishContext(String topic, String type) {
		super(TopicPublishContext::put, Kind.PRODUCER);
		this.topic = topic;
		this.type = type;
		setCarrier(new HashMap<>());
	}

	static void put(@Nullable Map<String, String> headers, String key, String value) {
		if (headers != null) {
			headers.put(key, value);
		}
	}

	/**
	 * Return the name of the topic.
	 * @return the name
	 */
	public String getTopic() {
		return this.topic;
	}

	/**
	 * Return the name under which the message's type is sent.
	 * @return the name
	 */
	public String getType() {
		return this.type;
	}

}
