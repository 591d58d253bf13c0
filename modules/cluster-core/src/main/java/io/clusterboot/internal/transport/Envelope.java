package io.clusterboot.internal.transport;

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
 * @param payload the encoded payload
 */
public record Envelope(Kind kind, String handler, String type, long correlation, Map<String, String> headers,
		byte[] payload) {

	/** Maximum number of headers. */
	public static final int MAX_HEADERS = 64;

	/** Maximum size of a header, name and value together, in bytes of UTF-8. */
	public static final int MAX_HEADER_BYTES = 8 * 1024;

	/** Approximate memory of a message or header in addition to its content. */
	private static final int OVERHEAD = 64;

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
		return OVERHEAD + headerLength + this.payload.length;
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
