package io.clusterboot.internal.transport.grpc;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;

import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.protocol.Disconnect;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.secret.QuickKeys;
import io.clusterboot.internal.secret.Secrets;
import io.clusterboot.internal.transport.NodeMonitor;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests which nodes can connect when a shared secret is in use.
 */
class SecretTlsTests {

	private static final String DIFFERS = "the secret or the cluster name differs";

	private final QuickKeys old = new QuickKeys();

	private final QuickKeys next = new QuickKeys();

	private final Peer node = peer(this.old.accepting());

	@AfterEach
	void close() {
		this.node.close();
	}

	@Test
	void neighbouringStepsOfARotationConnectInBothDirections() {
		try (Peer accept = peer(this.old.accepting(this.next));
				Peer use = peer(this.next.accepting(this.old));
				Peer drop = peer(this.next.accepting())) {
			assertConnect(this.node, accept);
			assertConnect(accept, use);
			assertConnect(use, drop);
		}
	}

	@Test
	void bothSidesSayThatTheSecretDiffers() {
		try (Peer other = peer(this.next.accepting())) {
			assertRefused(Disconnect.OTHER_SECRET, other, DIFFERS, this.node, DIFFERS);
		}
	}

	@Test
	void aNodeThatSkipsAStepOfARotationIsRefusedInBothDirections() {
		try (Peer use = peer(this.next.accepting(this.old))) {
			assertRefused(Disconnect.OTHER_SECRET, use, DIFFERS, this.node, DIFFERS);
			assertRefused(Disconnect.OTHER_SECRET, this.node, DIFFERS, use, DIFFERS);
		}
	}

	@Test
	void bothSidesSayThatOneUsesPlainText() {
		String plain = "it uses plain text and this member uses TLS: set clusterboot.security.secret";
		String tls = "it uses TLS and this member does not: set clusterboot.security.secret";
		try (Peer other = Peer.plain()) {
			assertRefused(Disconnect.SECURITY, other, tls, this.node, plain);
			assertRefused(Disconnect.SECURITY, this.node, plain, other, tls);
		}
	}

	@Test
	@Tag("slow")
	void bothSidesSayThatOneUsesCertificates(@TempDir Path directory) throws Exception {
		try (Peer other = Peer.secure(new Authority(directory).issue("ip:127.0.0.1"))) {
			assertRefused(Disconnect.OTHER_SECRET, other, "it uses a shared secret and this member uses certificates",
					this.node, "the other node uses certificates");
			assertRefused(Disconnect.SECURITY, this.node, "it uses certificates instead of a shared secret", other,
					"rejects the certificate of this member");
		}
	}

	@Test
	@Tag("slow")
	void aRejectedCertificateIsNotTakenForAnotherSecret(@TempDir Path directory) throws Exception {
		TlsMaterial trusted = new Authority(Files.createDirectory(directory.resolve("a"))).issue("ip:127.0.0.1");
		TlsMaterial foreign = new Authority(Files.createDirectory(directory.resolve("b"))).issue("ip:127.0.0.1");
		try (Peer server = Peer.secure(trusted);
				Peer client = Peer.secure(new TlsMaterial(foreign.keyManagers(), trusted.trustManagers(), null))) {
			assertRefused(Disconnect.SECURITY, client, "rejects the certificate of this member", server, "certificate");
		}
	}

	@Test
	void onlyTls13IsAccepted() throws Exception {
		handshake("TLSv1.3");
		assertThatIOException().isThrownBy(() -> handshake("TLSv1.2")).withMessageContaining("protocol_version");
	}

	@Test
	void aNodeThatGivesUpDuringTheHandshakeIsNotReported() throws Exception {
		Secrets.Keys keys = this.old.accepting();
		SSLContext context = SSLContext.getInstance("TLS");
		context.init(new KeyManager[] { keys.keyManager() }, new TrustManager[] { keys.trustManager() }, null);
		SSLEngine client = context.createSSLEngine();
		client.setUseClientMode(true);
		ByteBuffer sent = ByteBuffer.allocate(4 * client.getSession().getPacketBufferSize());
		client.wrap(ByteBuffer.allocate(0), sent);
		client.closeOutbound();
		while (!client.isOutboundDone()) {
			client.wrap(ByteBuffer.allocate(0), sent);
		}
		try (RawHttp2 connection = RawHttp2.connect(this.node.address())) {
			connection.send(Arrays.copyOf(sent.array(), sent.position()));
			connection.awaitEnd();
		}
		try (Peer other = peer(keys)) {
			assertConnect(this.node, other);
		}
	}

	@Test
	void keysThatFailAHandshakeFailTheStart() {
		Secrets.Keys unfit = new Secrets.Keys(this.old.accepting().keyManager(), this.next.accepting().trustManager());
		assertThatIllegalStateException().isThrownBy(() -> peer(unfit)).withMessageContaining("TLS 1.3 with Ed25519");
	}

	@Test
	void thePortOpensOnlyWhenTlsIsSetUpInTheBackground() throws Exception {
		CompletableFuture<Secrets.Keys> keys = new CompletableFuture<>();
		AtomicBoolean built = new AtomicBoolean();
		try (GrpcTransport transport = inBackground(keys, built)) {
			assertThat(transport.certificateExpiry()).isNull();
			FutureTask<NodeAddress> bound = new FutureTask<>(() -> bind(transport));
			Thread binding = new Thread(bound);
			binding.start();
			NamedNode.await("the binding thread waits",
					() -> binding.getState() == Thread.State.WAITING || bound.isDone());
			assertThat(built).isFalse();
			keys.complete(this.next.accepting());
			this.node.call(bound.get(), this.node.join(), Patience.MILLIS);
			assertThat(this.node.next(Input.CallFailed.class).reason()).isEqualTo(Disconnect.OTHER_SECRET);
		}
	}

	@Test
	void keysThatFailAHandshakeInTheBackgroundOpenNoPort() {
		Secrets.Keys unfit = new Secrets.Keys(this.old.accepting().keyManager(), this.next.accepting().trustManager());
		AtomicBoolean built = new AtomicBoolean();
		try (GrpcTransport transport = inBackground(CompletableFuture.completedFuture(unfit), built)) {
			assertThatIllegalStateException().isThrownBy(() -> bind(transport))
				.withMessageContaining("TLS 1.3 with Ed25519");
			assertThat(built).isFalse();
		}
	}

	private static GrpcTransport inBackground(CompletableFuture<Secrets.Keys> keys, AtomicBoolean serverBuilt) {
		return new GrpcTransport(keys, (task) -> new Thread(task).start(), (server) -> serverBuilt.set(true),
				(channel) -> {
				}, GrpcTransport.PAYLOAD_BYTES);
	}

	private static NodeAddress bind(GrpcTransport transport) {
		return transport.bind(new NodeAddress("127.0.0.1", 0), "127.0.0.1", 0, (input) -> {
		});
	}

	@Test
	void thereIsNoCertificateThatExpires() {
		assertThat(this.node.transport.certificateExpiry()).isNull();
	}

	private void handshake(String protocol) throws GeneralSecurityException, IOException {
		Secrets.Keys keys = this.old.accepting();
		SSLContext context = SSLContext.getInstance("TLS");
		context.init(new KeyManager[] { keys.keyManager() }, new TrustManager[] { keys.trustManager() }, null);
		try (SSLSocket socket = (SSLSocket) context.getSocketFactory()
			.createSocket(this.node.address().host(), this.node.address().port())) {
			socket.setEnabledProtocols(new String[] { protocol });
			socket.startHandshake();
		}
	}

	private static Peer peer(Secrets.Keys keys) {
		return Peer.secure(TlsMaterial.of(keys));
	}

	private static void assertConnect(Peer one, Peer other) {
		one.greet(other);
		other.accept();
		assertThat(one.next(Input.FrameReceived.class).frame()).isInstanceOf(Frame.Accepted.class);
		other.greet(one);
		one.accept();
		assertThat(other.next(Input.FrameReceived.class).frame()).isInstanceOf(Frame.Accepted.class);
		assertThat(one.transport.refused(Refusal.CONNECTION) + other.transport.refused(Refusal.CONNECTION)).isZero();
	}

	private static void assertRefused(Disconnect reason, Peer client, String clientReason, Peer server,
			String serverReason) {
		CompletableFuture<String> rejection = new CompletableFuture<>();
		server.transport.addMonitor(new NodeMonitor() {

			@Override
			public void onRejected(String node, String kind, String message) {
				rejection.complete(message);
			}

		});
		client.call(server.address(), client.join(), Patience.MILLIS);
		Input.CallFailed failure = client.next(Input.CallFailed.class);
		assertThat(failure.detail()).contains(clientReason);
		assertThat(failure.reason()).isEqualTo(reason);
		assertThat(rejection).succeedsWithin(Patience.LIMIT).asString().contains(serverReason);
		assertThat(server.unreadInputs()).isEmpty();
	}

}
