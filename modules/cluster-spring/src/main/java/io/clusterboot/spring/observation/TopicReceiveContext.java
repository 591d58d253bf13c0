package io.clusterboot.spring.observation;

import java.util.Map;

import io.clusterboot.NodeId;
import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.ReceiverContext;

/**
 * {@link ReceiverContext} for a message that the listeners of a topic receive. The
 * headers of the message are the carrier.
 */
public class TopicReceiveContext extends ReceiverContext<Map<String, String>> {

	private final String topic;

	private final String type;

	private final NodeId publisher;

	/**
	 * Create a context.
	 * @param topic the name of the topic
	 * @param type the name under which the message's type is sent
	 * @param publisher the member that published the message
	 * @param headers the headers of the message
	 */
	public TopicReceiveContext(String topic, String type, NodeId publisher, Map<String, String> headers) {
		super(Map::get, Kind.CONSUMER);
		this.topic = topic;
		this.type = type;
		this.publisher = publisher;
		setCarrier(headers);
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

	/**
	 * Return the member that published the message.
	 * @return the member
	 */
	public NodeId getPublisher() {
		return this.publisher;
	}

}
