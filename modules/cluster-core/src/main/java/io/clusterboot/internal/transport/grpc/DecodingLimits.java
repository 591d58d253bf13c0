package io.clusterboot.internal.transport.grpc;

import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.clusterboot.internal.Limits;

/**
 * Checks the limits of all data that is read from the network.
 */
final class DecodingLimits {

	/** Live members and tombstones together. */
	static final int NODES = 2 * Limits.MEMBERS;

	/** Buckets of a reconciliation. */
	static final int BUCKETS = 4096;

	/** Length of a message for operators. */
	static final int MESSAGE_LENGTH = 1024;

	/** Subjects in all rows of one delta: three times ten observers of each member. */
	static final int OBSERVATIONS = 30 * Limits.MEMBERS;

	/** The largest first message. A Hello or a request has less than 35 KiB. */
	static final int FIRST_MESSAGE_BYTES = 64 * 1024;

	private DecodingLimits() {
	}

	static <M> M parse(Parser<M> parser, byte[] bytes, String failure) throws MalformedFrameException {
		try {
			return parser.parseFrom(bytes);
		}
		catch (InvalidProtocolBufferException ex) {
			throw new MalformedFrameException(failure, ex);
		}
	}

	/** Checks a count or an index, which is negative if it was beyond 31 bits. */
	static int atMost(int value, int most, String what) throws MalformedFrameException {
		if (value < 0 || value > most) {
			throw new MalformedFrameException(what + " is out of range: " + Integer.toUnsignedString(value)
					+ ", at most " + most + " is allowed");
		}
		return value;
	}

	/** Checks a number, which is negative if it was beyond 63 bits. */
	static long natural(long value, String what) throws MalformedFrameException {
		if (value < 0) {
			throw new MalformedFrameException(what + " is out of range: " + Long.toUnsignedString(value));
		}
		return value;
	}

	/** Checks a number that is never 0. */
	static long positive(long value, String what) throws MalformedFrameException {
		if (value == 0) {
			throw new MalformedFrameException(what + " is missing");
		}
		return natural(value, what);
	}

	/** Checks that an index occurs only once, and adds it to the known ones. */
	static int once(int place, BitSet named, String what) throws MalformedFrameException {
		if (named.get(place)) {
			throw new MalformedFrameException(what + " is named twice");
		}
		named.set(place);
		return place;
	}

	/** Checks a text that is compared and shown in logs. */
	static String name(String value, String what) throws MalformedFrameException {
		atMost(value.length(), Limits.NAME_LENGTH, "The length of " + what);
		if (!Limits.isPrintable(value)) {
			throw new MalformedFrameException("Control characters are not allowed in " + what);
		}
		return value;
	}

	/** Checks a message for operators, and removes line breaks. */
	static String message(String value, String what) throws MalformedFrameException {
		atMost(value.length(), MESSAGE_LENGTH, "The length of " + what);
		return shortened(value);
	}

	/**
	 * Checks the size of a message from a node that is not accepted yet. This happens
	 * before it is parsed, as a small message can be large in memory.
	 */
	static void firstMessage(byte[] message) throws MalformedFrameException {
		atMost(message.length, FIRST_MESSAGE_BYTES, "The size of a first message");
	}

	/**
	 * Shortens a message for operators to the length that receivers accept, and removes
	 * line breaks.
	 */
	static String shortened(String message) {
		String start = (message.length() <= MESSAGE_LENGTH) ? message : message.substring(0, MESSAGE_LENGTH);
		return Limits.isPrintable(start) ? start : start.replaceAll("[\\p{Cntrl}\\u0085\\u2028\\u2029]", " ");
	}

	static SortedSet<String> roles(List<String> roles) throws MalformedFrameException {
		atMost(roles.size(), Limits.ROLES, "The number of roles");
		for (String role : roles) {
			atMost(utf8(role), Limits.ROLE_BYTES, "The length of a role");
			if (role.isBlank()) {
				throw new MalformedFrameException("A role is empty");
			}
			if (!Limits.isPrintable(role)) {
				throw new MalformedFrameException("Control characters are not allowed in a role");
			}
		}
		SortedSet<String> sorted = new TreeSet<>(roles);
		if (sorted.size() < roles.size()) {
			throw new MalformedFrameException("A role is given twice");
		}
		return sorted;
	}

	static Map<String, String> metadata(Map<String, String> metadata) throws MalformedFrameException {
		atMost((int) Limits.metadataBytes(metadata), Limits.METADATA_BYTES, "The size of the metadata");
		return metadata;
	}

	/** Returns the constant that has the same name as the one on the wire. */
	static <E extends Enum<E>> E constant(Class<E> type, Enum<?> wire) throws MalformedFrameException {
		try {
			return Enum.valueOf(type, wire.name());
		}
		catch (IllegalArgumentException ex) {
			throw new MalformedFrameException("Unknown " + type.getSimpleName() + ": " + wire.name(), ex);
		}
	}

	private static int utf8(String text) {
		return text.getBytes(StandardCharsets.UTF_8).length;
	}

}
