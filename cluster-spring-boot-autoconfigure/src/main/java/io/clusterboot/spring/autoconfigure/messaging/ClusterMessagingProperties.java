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
 * @param enabled Whether the application can use messages between members. Jobs, locks,
 * entities, events and cache evictions need messages, so disable messaging only in an
 * application that uses nothing but the list of members. If such a member becomes the
 * leader, it still grants jobs and locks to the other members.
 * @param maxPayloadSize Maximum size of the payload of a message, between 1KB and 64MB.
 * Sending a larger payload fails. Use the same value on all members, and keep
 * 'clusterboot.messaging.queue-size' at least as high.
 * @param queueSize Maximum size of the messages that wait on this member to be sent to
 * one listener of another member. This size must not be below
 * 'clusterboot.messaging.max-payload-size', or the start fails. When the queue is full,
 * further messages fail with QUEUE_FULL, or their sender waits for room if
 * 'clusterboot.messaging.when-full' is 'block'. All streams that this member serves can
 * together prefetch up to four times this size.
 * @param windowSize Maximum size of the messages from one sender that wait on this member
 * for one listener. Further messages wait in the sender's queue, so a slow listener does
 * not fill this member's memory. The size also limits the backlog of answers: while
 * answers of this total size wait to be sent to a member, the listener handles no further
 * ask from that member.
 * @param maxOutstandingAsks Maximum number of asks (messages that expect an answer) from
 * this member to one listener of another member that are unanswered at the same time.
 * Further asks fail with QUEUE_FULL.
 * @param askTimeout Time after which an ask (a message that expects an answer) fails if
 * no answer has arrived. Raise it if your listeners take longer.
 * @param connectTimeout Time to wait for a connection to a member before messages to it
 * fail.
 * @param whenFull What happens to a message when the queue for its listener is full: the
 * message fails at once with QUEUE_FULL, or the sending thread waits for room, up to
 * 'clusterboot.messaging.ask-timeout'.
 * @param listener Listener properties.
 * @param service Properties for exchange interfaces.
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
	 * Properties for exchange interfaces.
	 *
	 * @param concurrency Number of calls that a member handles at the same time for each
	 * method of an exchange interface (an interface annotated with ClusterExchange).
	 * Further calls wait.
	 */
	public record Service(@DefaultValue("16") int concurrency) {

	}

}
