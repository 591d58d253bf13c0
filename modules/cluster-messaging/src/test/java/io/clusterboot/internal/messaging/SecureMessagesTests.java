package io.clusterboot.internal.messaging;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

import io.clusterboot.internal.transport.ConversationHello;
import io.clusterboot.internal.transport.Envelope;
import io.clusterboot.internal.transport.grpc.Authority;
import io.clusterboot.internal.transport.grpc.TlsMaterial;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.MessagingSettings;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests messages between nodes that use TLS.
 */
@Tag("slow")
class SecureMessagesTests {

	private static final Duration SOON = Duration.ofSeconds(20);

	@TempDir
	private static Path directory;

	private static TlsMaterial ours;

	private static TlsMaterial elsewhere;

	private static TlsMaterial foreign;

	private static Nodes nodes;

	@BeforeAll
	static void start() throws Exception {
		Authority authority = new Authority(Files.createDirectory(directory.resolve("ours")));
		ours = authority.issue("ip:127.0.0.1");
		elsewhere = authority.issue("dns:elsewhere.example");
		foreign = new Authority(Files.createDirectory(directory.resolve("foreign"))).issue("ip:127.0.0.1");
		nodes = new Nodes(2, MessagingSettings.DEFAULT, ours);
		nodes.node(1).messenger().handle(HandlerRegistration.of("echo", IncomingMessage::payload, byte[].class));
	}

	@AfterAll
	static void close() {
		if (nodes != null) {
			nodes.close();
		}
	}

	@Test
	void membersWithCertificatesOfOneAuthorityExchangeLargeMessages() {
		byte[] large = new byte[MessagingSettings.DEFAULT.maxPayloadBytes()];
		large[large.length - 1] = 7;
		assertThat(nodes.node(0).messenger().ask(nodes.node(1).id(), "echo", large, Map.of(), byte[].class, SOON))
			.succeedsWithin(SOON)
			.isEqualTo(large);
	}

	@Test
	void acceptsAPeerWithACertificateOfTheAuthorityForItsHost() throws Exception {
		try (TestPeer testPeer = new TestPeer(ours)) {
			testPeer.dial(nodes.node(1).id().address(), hello());
			testPeer.send(new Envelope(Envelope.Kind.ASK, "echo", "byte[]", 1, Map.of(), new byte[] { 9 }));
			assertThat(testPeer.next().payload()).containsExactly(9);
		}
	}

	@Test
	void rejectsAPeerWithACertificateForAnotherHost() {
		assertThat(reason(elsewhere)).containsIgnoringCase("certificate");
	}

	@Test
	void rejectsAPeerWithoutACertificateOfTheAuthority() {
		assertThat(reason(foreign)).isNotBlank();
		assertThat(reason(null)).isNotBlank();
	}

	private static String reason(@Nullable TlsMaterial tls) {
		try (TestPeer testPeer = new TestPeer(tls)) {
			return testPeer.dial(nodes.node(1).id().address(), hello()).reason();
		}
	}

	private static ConversationHello hello() {
		return new ConversationHello(nodes.node(0).runtime().state().clusterId(), nodes.node(0).id(),
				nodes.node(1).id());
	}

}
