package io.clusterboot.internal.transport.grpc;

import java.io.IOException;
import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.secret.QuickKeys;
import io.clusterboot.internal.secret.Secrets;
import io.netty.handler.ssl.SslHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests where and how often nodes compute TLS handshakes.
 */
class HandshakesTests {

	private final Secrets.Keys keys = new QuickKeys().accepting();

	private final List<String> signingThreads = new CopyOnWriteArrayList<>();

	private final TlsMaterial tls = TlsMaterial.of(new Secrets.Keys(new RecordingKey(), this.keys.trustManager()));

	private final Peer first = Peer.secure(this.tls);

	private final Peer second = Peer.secure(this.tls);

	@AfterEach
	void close() {
		this.first.close();
		this.second.close();
	}

	@Test
	void noEventLoopSignsAndNettySetsNoTimeLimit() {
		this.signingThreads.clear();
		long link = link(this.second.address());
		assertThat(this.signingThreads).isNotEmpty().allMatch((name) -> name.startsWith("cluster-tls"));
		assertThat(this.first.transport.sockets.find(this.first.transport.links.get(link).attributes())
			.pipeline()
			.get(SslHandler.class)
			.getHandshakeTimeoutMillis()).isZero();
	}

	@Test
	void secondConnectionToANodeResumesTheSession() throws IOException {
		try (BreakableProxy proxy = new BreakableProxy(this.second.address().port())) {
			NodeAddress address = new NodeAddress("127.0.0.1", proxy.port());
			link(address);
			proxy.reset();
			this.first.next(Input.LinkClosed.class);
			this.signingThreads.clear();
			link(address);
			assertThat(proxy.connections()).isEqualTo(2);
			assertThat(this.signingThreads).isEmpty();
		}
	}

	private long link(NodeAddress address) {
		long link = this.first.dial(address);
		this.first.send(link, this.first.hello(this.second.id));
		this.second.accept();
		this.first.next(Input.FrameReceived.class);
		return link;
	}

	/** Notes the threads that ask for the private key. */
	private final class RecordingKey extends X509ExtendedKeyManager {

		private final X509ExtendedKeyManager key = HandshakesTests.this.keys.keyManager();

		@Override
		public PrivateKey getPrivateKey(String alias) {
			HandshakesTests.this.signingThreads.add(Thread.currentThread().getName());
			return this.key.getPrivateKey(alias);
		}

		@Override
		public X509Certificate[] getCertificateChain(String alias) {
			return this.key.getCertificateChain(alias);
		}

		@Override
		public String chooseEngineClientAlias(String[] types, Principal[] issuers, SSLEngine engine) {
			return chooseClientAlias(types, issuers, null);
		}

		@Override
		public String chooseEngineServerAlias(String type, Principal[] issuers, SSLEngine engine) {
			return chooseServerAlias(type, issuers, null);
		}

		@Override
		public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
			return this.key.chooseClientAlias(types, issuers, socket);
		}

		@Override
		public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
			return this.key.chooseServerAlias(type, issuers, socket);
		}

		@Override
		public String[] getClientAliases(String type, Principal[] issuers) {
			return this.key.getClientAliases(type, issuers);
		}

		@Override
		public String[] getServerAliases(String type, Principal[] issuers) {
			return this.key.getServerAliases(type, issuers);
		}

	}

}
