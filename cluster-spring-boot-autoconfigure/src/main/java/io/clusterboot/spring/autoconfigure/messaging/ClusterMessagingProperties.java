package io.clusterboot.spring.autoconfigure.messaging;

import java.time.Duration;

import io.clusterboot.messaging.MessagingSettings;
import io.clusterboot.messaging.MessagingSettings.WhenFull;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * {@link ConfigurationProperties Properties} for messages between members.
 *
 * @param enabled Whether to enable messages between members.
 * @param maxPayloadSize Maximum size of the payload of a message. Use the same value on
 * all nodes.
 * @param queueSize Maximum size of the messages that wait to be sent to one listener of a
 * member.
 * @param windowSize Maximum size of the messages from a member that wait for one listener
 * of this node. Further ones wait at the member.
 * @param maxOutstandingAsks Maximum number of asks to one listener of a member that wait
 * for an answer.
 * @param askTimeout Time to wait for the answer to an ask.
 * @param connectTimeout Time to wait for a connection to a member before messages to it
 * fail.
 * @param whenFull Action to take when the queue for a listener is full.
 * @param listener Listener properties.
 * @param service Service properties.
 */
@ConfigurationProperties("clusterboot.messaging")
public record ClusterMessagingProperties(@DefaultValue("true") boolean enabled,
		@DefaultValue("1MB") DataSize maxPayloadSize, @DefaultValue("8MB") DataSize queueSize,
		@DefaultValue("1MB") DataSize windowSize, @DefaultValue("10000") int maxOutstandingAsks,
		@DefaultValue("5s") Duration askTimeout, @DefaultValue("5s") Duration connectTimeout,
		@DefaultValue("fail") WhenFull whenFull, @DefaultValue Listener listener, @DefaultValue Service service) {

	MessagingSettings settings() {
		return MessagingSettings.builder()
			.maxPayloadBytes(bytes(this.maxPayloadSize))
			.queueBytes(bytes(this.queueSize))
			.windowBytes(bytes(this.windowSize))
			.maxOutstandingAsks(this.maxOutstandingAsks)
			.askTimeout(this.askTimeout)
			.connectTimeout(this.connectTimeout)
			.whenFull(this.whenFull)
			.build();
	}

	private static int bytes(DataSize size) {
		return (int) Math.min(Integer.MAX_VALUE, size.toBytes());
	}

	/**
	 * Listener properties.
	 *
	 * @param concurrency Number of messages that a listener handles at the same time,
	 * unless the listener sets its own value. With 1, the messages of each sender are
	 * handled in order.
	 */
	public record Listener(@DefaultValue("1") int concurrency) {

	}

	/**
	 * Service properties.
	 *
	 * @param concurrency Number of calls that a member handles at the same time for each
	 * method of a service.
	 */
	public record Service(@DefaultValue("16") int concurrency) {

	}

}
