package io.clusterboot.internal.spring.websocket;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;

import io.clusterboot.internal.topics.TopicFormat;
import org.jspecify.annotations.Nullable;

import org.springframework.messaging.Message;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.util.Assert;
import org.springframework.util.MimeType;

/**
 * The bytes of a message for a broker: destination, content type, the name and value of
 * each STOMP header, an empty name, and the body. Each text is UTF-8 and ends with NUL,
 * the one character that STOMP cannot escape, so no decoded text can end a frame.
 * Spring's own headers, such as the user, have no place in this format. A message for one
 * session begins with the id of that session.
 */
final class BrokerMessageFormat implements TopicFormat<Message<?>> {

	/** The header with the id of the only session that may receive a message. */
	static final String RECIPIENT = "clusterbootRecipient";

	private static final String TYPE = "stomp";

	/** A member that does not know this type skips it, without a gap. */
	private static final String SESSION_TYPE = "stomp-session";

	/** The member that writes a frame to a browser determines these. */
	private static final Set<String> LOCAL_HEADERS = Set.of("destination", "subscription", "content-length",
			SimpMessageHeaderAccessor.ORIGINAL_DESTINATION);

	@Override
	public String typeOf(Message<?> message) {
		return message.getHeaders().containsKey(RECIPIENT) ? SESSION_TYPE : TYPE;
	}

	@Override
	public byte[] encode(Message<?> message) {
		if (!(message.getPayload() instanceof byte[] body)) {
			throw new IllegalArgumentException("The payload is a " + message.getPayload().getClass().getName()
					+ ", not a byte[]. Use convertAndSend");
		}
		SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.wrap(message);
		ByteArrayOutputStream out = new ByteArrayOutputStream(body.length + 128);
		if (headers.getHeader(RECIPIENT) instanceof String session) {
			write(out, session);
		}
		write(out, Objects.requireNonNull(headers.getDestination()));
		write(out, Objects.toString(headers.getContentType(), ""));
		headers.toNativeHeaderMap().forEach((name, values) -> {
			if (!name.isEmpty() && !LOCAL_HEADERS.contains(name)) {
				for (String value : values) {
					write(out, name);
					write(out, value);
				}
			}
		});
		write(out, "");
		out.writeBytes(body);
		return out.toByteArray();
	}

	private static void write(ByteArrayOutputStream out, String text) {
		Assert.isTrue(text.indexOf('\0') < 0, "A header contains the character NUL");
		out.writeBytes(text.getBytes(StandardCharsets.UTF_8));
		out.write(0);
	}

	@Override
	public @Nullable Message<?> decode(String type, byte[] payload) {
		if (!TYPE.equals(type) && !SESSION_TYPE.equals(type)) {
			return null;
		}
		ByteBuffer in = ByteBuffer.wrap(payload);
		SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.create(SimpMessageType.MESSAGE);
		headers.setSessionId(SESSION_TYPE.equals(type) ? read(payload, in) : null);
		headers.setDestination(read(payload, in));
		String contentType = read(payload, in);
		if (!contentType.isEmpty()) {
			headers.setContentType(MimeType.valueOf(contentType));
		}
		for (String name = read(payload, in); !name.isEmpty(); name = read(payload, in)) {
			String value = read(payload, in);
			if (!LOCAL_HEADERS.contains(name)) {
				headers.addNativeHeader(name, value);
			}
		}
		// The broker passes the same map of STOMP headers to all sessions.
		headers.setImmutable();
		return MessageBuilder.createMessage(Arrays.copyOfRange(payload, in.position(), payload.length),
				headers.getMessageHeaders());
	}

	private static String read(byte[] payload, ByteBuffer in) {
		int start = in.position();
		for (int end = start; end < payload.length; end++) {
			if (payload[end] == 0) {
				in.position(end + 1);
				return new String(payload, start, end - start, StandardCharsets.UTF_8);
			}
		}
		throw new IllegalArgumentException("The message ends within its headers");
	}

}
