package io.clusterboot.internal.topics.protocol;

import java.nio.ByteBuffer;

/**
 * What two members that use topics send to each other. A position is an offset in the
 * bytes that a process has published to a topic, and always lies between two messages.
 */
public sealed interface TopicFrame {

	/** The position of a subscriber that wants to start at the end of the log. */
	long AT_END = -1;

	/** The time of a {@link Status} that answers no poll. */
	long UNASKED = Long.MIN_VALUE;

	/** A frame for the publishing half of a process. */
	sealed interface ToPublisher extends TopicFrame {

		/** Returns the name of the topic. */
		String topic();

		/** Returns the number of the subscription, which grows within a process. */
		long subscription();

	}

	/** A frame for a subscription. */
	sealed interface ToSubscriber extends TopicFrame {

		/** Returns the name of the topic. */
		String topic();

		/** Returns the number of the subscription. */
		long subscription();

		/** Returns the first position that the subscription can still receive. */
		long oldest();

	}

	/**
	 * Registers a subscription, and asks for a {@link Status}.
	 *
	 * @param topic the name of the topic
	 * @param subscription the number of the subscription
	 * @param sentAt the time of the subscriber, which the answer repeats
	 * @param received the position up to which it has the messages, or {@link #AT_END}
	 * @param handled the position up to which its listeners have handled them
	 */
	record Poll(String topic, long subscription, long sentAt, long received, long handled) implements ToPublisher {
	}

	/**
	 * Makes room for further batches.
	 *
	 * @param topic the name of the topic
	 * @param subscription the number of the subscription
	 * @param handled the position up to which the listeners have handled the messages
	 */
	record Ack(String topic, long subscription, long handled) implements ToPublisher {
	}

	/**
	 * Reports that batches were lost.
	 *
	 * @param topic the name of the topic
	 * @param subscription the number of the subscription
	 * @param received the position from which to send again
	 */
	record Resend(String topic, long subscription, long received) implements ToPublisher {
	}

	/**
	 * Ends a subscription.
	 *
	 * @param topic the name of the topic
	 * @param subscription the number of the subscription
	 */
	record Cancel(String topic, long subscription) implements ToPublisher {
	}

	/**
	 * Carries whole messages.
	 *
	 * @param topic the name of the topic
	 * @param subscription the number of the subscription
	 * @param oldest the first position that is still available
	 * @param position the position of the first message
	 * @param messages the messages; neither the bytes nor the bounds may be changed
	 */
	record Batch(String topic, long subscription, long oldest, long position,
			ByteBuffer messages) implements ToSubscriber {
	}

	/**
	 * Describes a log. It travels behind the batches, so a subscriber that lacks some of
	 * them has lost them, however slow the connection is.
	 *
	 * @param topic the name of the topic
	 * @param subscription the number of the subscription
	 * @param polledAt the time of the poll that it answers, or {@link #UNASKED}
	 * @param oldest the first position that is still available
	 * @param sent the position up to which batches were sent
	 * @param end the end of the log
	 * @param last whether this is the end mark: the process publishes nothing further
	 */
	record Status(String topic, long subscription, long polledAt, long oldest, long sent, long end,
			boolean last) implements ToSubscriber {
	}

	/** Announces that the sender is about to leave, and asks for {@link Finished}. */
	record Finishing() implements TopicFrame {
	}

	/** Confirms that all subscriptions of the sender have received their end marks. */
	record Finished() implements TopicFrame {
	}

}
