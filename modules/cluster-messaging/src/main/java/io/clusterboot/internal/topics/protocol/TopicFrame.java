package io.clusterboot.internal.topics.protocol;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * What two members that use topics send to each other. A position is an offset in the
 * bytes that a process has published to a topic, and always lies between two messages.
 */
public sealed interface TopicFrame {

	/** The position of a subscriber that wants to start at the end of the log. */
	long AT_END = -1;

	/** The time of a {@link Status} that answers no poll. */
	long UNASKED = Long.MIN_VALUE;

	/** The subscription in a {@link Cancel} that declines an {@link Invitation}. */
	long NO_SUBSCRIPTION = 0;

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
	 * @param version the number of messages that the process has published to all topics
	 */
	record Status(String topic, long subscription, long polledAt, long oldest, long sent, long end, boolean last,
			long version) implements ToSubscriber {
	}

	/**
	 * Asks for a {@link Poll} or a {@link Cancel}, because the sender has messages.
	 *
	 * @param topic the name of the topic
	 */
	record Invitation(String topic) implements TopicFrame {
	}

	/**
	 * Asks the {@link Hub} for a round.
	 *
	 * @param sentAt the time of the sender
	 */
	record RoundRequest(long sentAt) implements TopicFrame {
	}

	/**
	 * Asks for a {@link Report}.
	 *
	 * @param calledAt the time of the hub, which the answer repeats
	 */
	record RollCall(long calledAt) implements TopicFrame {
	}

	/**
	 * Answers a {@link RollCall}.
	 *
	 * @param calledAt the time of that call
	 * @param sentAt the time of the sender
	 * @param version see {@link Status}
	 * @param eager whether the sender wants a round each second
	 */
	record Report(long calledAt, long sentAt, long version, boolean eager) implements TopicFrame {
	}

	/**
	 * Passes on the last {@link Report} of processes.
	 *
	 * @param entries one for each process
	 */
	record Summary(List<Entry> entries) implements TopicFrame {

		/**
		 * States that a process had published no more than a version.
		 *
		 * @param process the process
		 * @param version see {@link Status}
		 * @param asOf a time of the receiver that is not after the report
		 */
		public record Entry(long process, long version, long asOf) {

			/** Its size in a frame. */
			public static final int BYTES = 3 * Long.BYTES;

		}

	}

	/** Announces that the sender is about to leave, and asks for {@link Finished}. */
	record Finishing() implements TopicFrame {
	}

	/** Confirms that all subscriptions of the sender have received their end marks. */
	record Finished() implements TopicFrame {
	}

}
