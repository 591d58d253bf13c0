package io.clusterboot.internal.transport;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;

/**
 * A message between two members. The payload is not copied, so it must not be changed.
 *
 * @param kind what is expected of the receiver
 * @param handler the name of the handler; empty for an answer
 * @param type the alias of the payload type; for a {@link Kind#FAILURE} the kind of
 * failure
 * @param correlation the id of a request, which its answer repeats; 0 for a
 * {@link Kind#TELL}; the weight of the handled messages for a {@link Kind#CREDIT}
 * @param headers the headers of the message
 * @param content the encoded payload, in an array that may be a whole received frame. Its
 * position must not be changed
 */
public record Envelope(Kind kind, String handler, String type, long correlation, Map<String, String> headers,
		ByteBuffer content) {

	/** Maximum number of headers. */
	public static final int MAX_HEADERS = 64;

	/** Maximum size of a header, name and value together, in bytes of UTF-8. */
	public static final int MAX_HEADER_BYTES = 8 * 1024;

	/** Approximate memory of a message or header in addition to its content. */
	private static final int OVERHEAD = 64;

	public Envelope(Kind kind, String handler, String type, long correlation, Map<String, String> headers,
			byte[] payload) {
		this(kind, handler, type, correlation, headers, ByteBuffer.wrap(payload));
	}

	/** Returns the size of the payload in bytes. */
	public int size() {
		return this.content.remaining();
	}

	/** Returns the payload, and copies it only out of a frame. */
	public byte[] payload() {
		byte[] array = this.content.array();
		return (array.length == size()) ? array
				: Arrays.copyOfRange(array, this.content.position(), this.content.limit());
	}

	/**
	 * Returns the approximate memory of the message in bytes, which limits queues.
	 * Windows count it too, so all versions must compute the same.
	 */
	public int weight() {
		int headerLength = 0;
		if (!this.headers.isEmpty()) {
			for (Map.Entry<String, String> header : this.headers.entrySet()) {
				headerLength += OVERHEAD + header.getKey().length() + header.getValue().length();
			}
		}
		return OVERHEAD + headerLength + size();
	}

	/** What is expected of the receiver. */
	public enum Kind {

		/** A message without an answer. */
		TELL,

		/** A request. */
		ASK,

		/** The answer to a request. */
		REPLY,

		/** The failure of a request. */
		FAILURE,

		/** Messages for a handler are handled, so that further ones may follow. */
		CREDIT

	}

}
