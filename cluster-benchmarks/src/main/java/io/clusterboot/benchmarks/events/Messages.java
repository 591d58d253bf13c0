package io.clusterboot.benchmarks.events;

import java.nio.ByteBuffer;

/**
 * The format of the messages: a sequence number, whether subscribers record the time of
 * arrival, and padding. The upper half of a sequence number counts the series, and the
 * lower half the messages in it, so that a loss does not affect later series.
 */
final class Messages {

	static final int BYTES = 100;

	private static final int TIMED = Long.BYTES;

	private Messages() {
	}

	static byte[] create(long sequence, boolean timed) {
		return ByteBuffer.allocate(BYTES).putLong(sequence).put((byte) (timed ? 1 : 0)).array();
	}

	static long sequence(byte[] message) {
		return ByteBuffer.wrap(message).getLong();
	}

	static boolean isTimed(byte[] message) {
		return message[TIMED] != 0;
	}

	/** Returns the position of a message in its series. */
	static int index(long sequence) {
		return (int) sequence;
	}

	/** Returns the first sequence number of the following series. */
	static long nextSeries(long sequence) {
		return ((sequence >>> Integer.SIZE) + 1) << Integer.SIZE;
	}

}
