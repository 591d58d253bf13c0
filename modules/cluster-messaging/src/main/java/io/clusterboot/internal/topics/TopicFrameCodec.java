package io.clusterboot.internal.topics;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.clusterboot.internal.topics.protocol.TopicFrame;
import io.clusterboot.internal.topics.protocol.TopicFrame.Ack;
import io.clusterboot.internal.topics.protocol.TopicFrame.Batch;
import io.clusterboot.internal.topics.protocol.TopicFrame.Cancel;
import io.clusterboot.internal.topics.protocol.TopicFrame.Finished;
import io.clusterboot.internal.topics.protocol.TopicFrame.Finishing;
import io.clusterboot.internal.topics.protocol.TopicFrame.Invitation;
import io.clusterboot.internal.topics.protocol.TopicFrame.Poll;
import io.clusterboot.internal.topics.protocol.TopicFrame.Report;
import io.clusterboot.internal.topics.protocol.TopicFrame.Resend;
import io.clusterboot.internal.topics.protocol.TopicFrame.RollCall;
import io.clusterboot.internal.topics.protocol.TopicFrame.RoundRequest;
import io.clusterboot.internal.topics.protocol.TopicFrame.Status;
import io.clusterboot.internal.topics.protocol.TopicFrame.Summary;
import io.clusterboot.internal.topics.protocol.TopicLimits;

/**
 * Encodes a frame as a letter for its kind, the name of the topic, the count of its
 * numbers (one byte), these numbers (eight bytes each), and the messages of a batch or
 * the entries of a summary. Later versions may add kinds and numbers, which this one
 * ignores.
 */
final class TopicFrameCodec {

	/** The most that a batch needs in addition to its messages. */
	static final int OVERHEAD_BYTES = 100 + 3 * TopicLimits.NAME_LENGTH;

	private static final int KNOWN_NUMBERS = 7;

	private static final ByteBuffer NO_MESSAGES = ByteBuffer.allocate(0);

	private TopicFrameCodec() {
	}

	static byte[] encode(TopicFrame frame) {
		if (frame instanceof Batch batch) {
			return encode('B', batch.topic(), batch.messages(), batch.subscription(), batch.oldest(), batch.position());
		}
		if (frame instanceof Ack ack) {
			return encode('A', ack.topic(), NO_MESSAGES, ack.subscription(), ack.handled());
		}
		if (frame instanceof Poll poll) {
			return encode('P', poll.topic(), NO_MESSAGES, poll.subscription(), poll.sentAt(), poll.received(),
					poll.handled());
		}
		if (frame instanceof Status status) {
			return encode('S', status.topic(), NO_MESSAGES, status.subscription(), status.polledAt(), status.oldest(),
					status.sent(), status.end(), status.last() ? 1 : 0, status.version());
		}
		if (frame instanceof Resend resend) {
			return encode('R', resend.topic(), NO_MESSAGES, resend.subscription(), resend.received());
		}
		if (frame instanceof Cancel cancel) {
			return encode('C', cancel.topic(), NO_MESSAGES, cancel.subscription());
		}
		if (frame instanceof Invitation invitation) {
			return encode('I', invitation.topic(), NO_MESSAGES);
		}
		if (frame instanceof RoundRequest request) {
			return encode('Q', "", NO_MESSAGES, request.sentAt());
		}
		if (frame instanceof RollCall call) {
			return encode('L', "", NO_MESSAGES, call.calledAt());
		}
		if (frame instanceof Report report) {
			return encode('V', "", NO_MESSAGES, report.calledAt(), report.sentAt(), report.version(),
					report.eager() ? 1 : 0);
		}
		if (frame instanceof Summary summary) {
			ByteBuffer entries = ByteBuffer.allocate(Summary.Entry.BYTES * summary.entries().size());
			summary.entries()
				.forEach((entry) -> entries.putLong(entry.process()).putLong(entry.version()).putLong(entry.asOf()));
			return encode('U', "", entries.flip());
		}
		return encode((frame instanceof Finishing) ? 'F' : 'D', "", NO_MESSAGES);
	}

	private static byte[] encode(char kind, String topic, ByteBuffer messages, long... numbers) {
		byte[] name = WireText.encode(topic);
		ByteBuffer bytes = ByteBuffer.allocate(2 + name.length + Long.BYTES * numbers.length + messages.remaining());
		bytes.put((byte) kind).put(name).put((byte) numbers.length);
		for (long number : numbers) {
			bytes.putLong(number);
		}
		return bytes.put(messages.duplicate()).array();
	}

	/**
	 * Decodes a frame. Numbers that it lacks are 0.
	 * @return null for a kind of a later version
	 * @throws IllegalArgumentException if the bytes are not a frame
	 */
	static @Nullable TopicFrame decode(byte[] frame) {
		try {
			return read(ByteBuffer.wrap(frame));
		}
		catch (BufferUnderflowException ex) {
			throw new IllegalArgumentException("it is incomplete", ex);
		}
	}

	private static @Nullable TopicFrame read(ByteBuffer bytes) {
		byte kind = bytes.get();
		String topic = WireText.read(bytes);
		if (topic.length() > TopicLimits.NAME_LENGTH) {
			throw new IllegalArgumentException("the name of its topic is too long");
		}
		int count = Byte.toUnsignedInt(bytes.get());
		long[] numbers = new long[Math.max(count, KNOWN_NUMBERS)];
		for (int i = 0; i < count; i++) {
			numbers[i] = bytes.getLong();
		}
		return switch (kind) {
			case 'B' -> new Batch(topic, numbers[0], position(numbers[1]), position(numbers[2]), bytes);
			case 'A' -> new Ack(topic, numbers[0], numbers[1]);
			case 'P' -> new Poll(topic, numbers[0], numbers[1], numbers[2], numbers[3]);
			case 'S' -> new Status(topic, numbers[0], numbers[1], position(numbers[2]), position(numbers[3]),
					position(numbers[4]), numbers[5] != 0, numbers[6]);
			case 'R' -> new Resend(topic, numbers[0], numbers[1]);
			case 'C' -> new Cancel(topic, numbers[0]);
			case 'I' -> new Invitation(topic);
			case 'Q' -> new RoundRequest(numbers[0]);
			case 'L' -> new RollCall(numbers[0]);
			case 'V' -> new Report(numbers[0], numbers[1], numbers[2], numbers[3] != 0);
			case 'U' -> readSummary(bytes);
			case 'F' -> new Finishing();
			case 'D' -> new Finished();
			default -> null;
		};
	}

	private static Summary readSummary(ByteBuffer bytes) {
		List<Summary.Entry> entries = new ArrayList<>();
		while (bytes.hasRemaining()) {
			entries.add(new Summary.Entry(bytes.getLong(), bytes.getLong(), bytes.getLong()));
		}
		return new Summary(entries);
	}

	private static long position(long number) {
		if (number < 0) {
			throw new IllegalArgumentException("it has a negative position");
		}
		return number;
	}

}
