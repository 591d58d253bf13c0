package io.clusterboot.internal.messaging;

import java.nio.charset.StandardCharsets;
import java.util.Map;

import io.clusterboot.NodeId;
import io.clusterboot.internal.Limits;
import io.clusterboot.internal.transport.Envelope;
import io.clusterboot.messaging.MessagingSettings;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;

/**
 * Checks messages before they are sent. The receiver refuses a whole frame if one message
 * in it exceeds a limit. All checks throw {@link UndeliveredException}.
 */
final class MessageLimits {

	private static final String ADVICE = ": put it into the payload";

	private final int maxPayloadBytes;

	/** The last names that passed the check, as most messages are for one handler. */
	private volatile String lastHandler = "";

	private volatile String lastType = "";

	MessageLimits(MessagingSettings settings) {
		this.maxPayloadBytes = settings.maxPayloadBytes();
	}

	@SuppressWarnings("ReferenceEquality")
	void check(Envelope message) {
		checkPayload(message.payload());
		if (message.handler() != this.lastHandler) {
			checkName(message.handler());
			this.lastHandler = message.handler();
		}
		if (message.type() != this.lastType) {
			checkName(message.type());
			this.lastType = message.type();
		}
		if (!message.headers().isEmpty()) {
			checkHeaders(message.headers());
		}
	}

	void checkPayload(byte[] payload) {
		if (payload.length > this.maxPayloadBytes) {
			throw new UndeliveredException(Reason.PAYLOAD_TOO_LARGE,
					"the payload has " + payload.length + " bytes, at most " + this.maxPayloadBytes
							+ " are allowed: send less, or set clusterboot.messaging.max-payload-size on all members");
		}
	}

	private static void checkName(String name) {
		if (name.length() > Limits.NAME_LENGTH || !Limits.isPrintable(name)) {
			throw new UndeliveredException(Reason.NOT_ENCODABLE, "the name of a handler or type must have at most "
					+ Limits.NAME_LENGTH + " characters and no control characters, this one has " + name.length());
		}
	}

	private static void checkHeaders(Map<String, String> headers) {
		if (headers.size() > Envelope.MAX_HEADERS) {
			throw new UndeliveredException(Reason.NOT_ENCODABLE, "a message has " + headers.size()
					+ " headers, at most " + Envelope.MAX_HEADERS + " are allowed" + ADVICE);
		}
		headers.forEach((name, value) -> {
			int bytes = utf8Length(name) + utf8Length(value);
			if (bytes > Envelope.MAX_HEADER_BYTES) {
				throw new UndeliveredException(Reason.NOT_ENCODABLE, "a header has " + bytes + " bytes, at most "
						+ Envelope.MAX_HEADER_BYTES + " are allowed" + ADVICE);
			}
		});
	}

	private static int utf8Length(String text) {
		return text.getBytes(StandardCharsets.UTF_8).length;
	}

	/** Describes a message that exceeds the smaller limit of its receiver. */
	static UndeliveredException tooLargeFor(NodeId peer, Envelope message) {
		return new UndeliveredException(Reason.PAYLOAD_TOO_LARGE,
				"the payload has " + message.size() + " bytes, more than " + peer
						+ " accepts: set clusterboot.messaging.max-payload-size to the same value on all members");
	}

}
