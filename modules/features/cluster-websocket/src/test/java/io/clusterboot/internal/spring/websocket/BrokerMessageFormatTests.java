package io.clusterboot.internal.spring.websocket;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.messaging.Message;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.util.MimeTypeUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link BrokerMessageFormat}.
 */
class BrokerMessageFormatTests {

	private final BrokerMessageFormat format = new BrokerMessageFormat();

	private final SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.create();

	@Test
	void keepsBodyAndStompHeadersButNotTheSession() {
		byte[] body = { 0, -1, 10, 0 };
		this.headers.setContentType(MimeTypeUtils.APPLICATION_OCTET_STREAM);
		this.headers.addNativeHeader("tag", "");
		this.headers.addNativeHeader("tag", "ü:\n");
		this.headers.setSessionId("session");
		this.headers.setUser(() -> "ann");
		Message<?> message = message(body);
		Message<?> decoded = this.format.decode(this.format.typeOf(message), this.format.encode(message));
		assertThat(decoded.getPayload()).isEqualTo(body);
		SimpMessageHeaderAccessor received = SimpMessageHeaderAccessor.wrap(decoded);
		assertThat(received.getDestination()).isEqualTo("/topic/a");
		assertThat(received.getContentType()).isEqualTo(MimeTypeUtils.APPLICATION_OCTET_STREAM);
		assertThat(received.toNativeHeaderMap()).isEqualTo(Map.of("tag", List.of("", "ü:\n")));
		assertThat(received.getSessionId()).isNull();
		assertThat(received.getUser()).isNull();
	}

	@Test
	void messageForOneSessionHasATypeThatReleasedMembersSkip() {
		this.headers.setHeader(BrokerMessageFormat.RECIPIENT, "7");
		Message<?> message = message(new byte[0]);
		assertThat(this.format.typeOf(message)).isNotEqualTo("stomp");
		SimpMessageHeaderAccessor received = SimpMessageHeaderAccessor
			.wrap(this.format.decode(this.format.typeOf(message), this.format.encode(message)));
		assertThat(received.getSessionId()).isEqualTo("7");
		assertThat(received.getDestination()).isEqualTo("/topic/a");
	}

	@Test
	void headersFromTheWireNameNoSessionAndNoOtherDestination() {
		SimpMessageHeaderAccessor received = SimpMessageHeaderAccessor.wrap(decode("/topic/a||simpSessionId|7|"
				+ "simpOrigDestination|/user/queue/a|destination|/b|subscription|1|content-length|0||body"));
		assertThat(received.getSessionId()).isNull();
		assertThat(received.toNativeHeaderMap()).containsOnlyKeys("simpSessionId");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "/topic/a", "/topic/a||", "/topic/a||name|", "/topic/a|no type||" })
	void rejectsMalformedBytes(String bytes) {
		assertThatIllegalArgumentException().isThrownBy(() -> decode(bytes));
	}

	@Test
	void skipsUnknownType() {
		assertThat(this.format.decode("other", new byte[0])).isNull();
	}

	@Test
	void rejectsHeaderThatWouldEndAFrame() {
		this.headers.addNativeHeader("tag", "a\0b");
		assertThatIllegalArgumentException().isThrownBy(() -> this.format.encode(message(new byte[0])))
			.withMessageContaining("NUL");
	}

	@Test
	void rejectsPayloadThatWasNotConverted() {
		assertThatIllegalArgumentException().isThrownBy(() -> this.format.encode(message("text")))
			.withMessageContaining("convertAndSend");
	}

	private Message<?> message(Object payload) {
		this.headers.setDestination("/topic/a");
		return MessageBuilder.createMessage(payload, this.headers.getMessageHeaders());
	}

	private Message<?> decode(String bytes) {
		return this.format.decode("stomp", bytes.replace('|', '\0').getBytes(StandardCharsets.UTF_8));
	}

}
