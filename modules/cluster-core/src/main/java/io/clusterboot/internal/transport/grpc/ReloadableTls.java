package io.clusterboot.internal.transport.grpc;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;

import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509KeyManager;
import javax.net.ssl.X509TrustManager;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.secret.SecretTrust;
import io.clusterboot.internal.secret.Secrets;
import io.clusterboot.internal.secret.SharedSecret;
import io.grpc.netty.GrpcSslContexts;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNegotiator;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import org.jspecify.annotations.Nullable;

/**
 * Mutual TLS for connections in both directions, with replaceable material. New material
 * applies to later handshakes, so that a renewed certificate needs no restart.
 */
final class ReloadableTls {

	private static final String[] PROTOCOLS = { "TLSv1.3", "TLSv1.2" };

	private static final ApplicationProtocolConfig HTTP_2 = new ApplicationProtocolConfig(
			ApplicationProtocolConfig.Protocol.ALPN, ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
			ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT, "h2");

	private final SslContext server = new ForwardingContext(() -> present().server);

	private volatile CompletableFuture<Contexts> present;

	/**
	 * Prepares the material.
	 * @throws IllegalArgumentException if a certificate and key, or the authorities to
	 * trust, are missing
	 */
	ReloadableTls(TlsMaterial material) {
		this.present = CompletableFuture.completedFuture(contexts(material));
	}

	/** Prepares the keys of a secret in the background. Each use waits for that. */
	ReloadableTls(CompletableFuture<Secrets.Keys> keys, Executor executor) {
		this.present = keys.thenApplyAsync((derived) -> contexts(TlsMaterial.of(derived)), executor);
	}

	/**
	 * Replaces the material.
	 * @throws IllegalArgumentException as the constructor
	 */
	void reload(TlsMaterial material) {
		this.present = CompletableFuture.completedFuture(contexts(material));
	}

	private Contexts present() {
		try {
			return this.present.join();
		}
		catch (CompletionException ex) {
			throw (ex.getCause() instanceof RuntimeException cause) ? cause : ex;
		}
	}

	/** Returns the context of a server, which always uses the current material. */
	SslContext server() {
		// no port opens before the material has proved usable
		present();
		return this.server;
	}

	/** Returns the context for the next connection that this node opens to an address. */
	SslContext client(NodeAddress address) {
		Contexts contexts = present();
		return (contexts.trust instanceof SecretTrust) ? new ResumingContext(contexts.client, address)
				: contexts.client;
	}

	/** Returns the name in the certificates of all nodes; null if there is none. */
	@Nullable String peerName() {
		return present().peerName;
	}

	/** Returns whether the material is that of a shared secret. */
	boolean usesSecret() {
		return present().trust instanceof SecretTrust;
	}

	/**
	 * Describes why the peer of a session is not the node at a host; null if it is. The
	 * key of a secret is checked again, because a resumed session skips the trust
	 * manager, and the servers in one Java 17 process accept each other's tickets.
	 */
	@Nullable String findPeerProblem(@Nullable SSLSession session, String host) {
		Contexts contexts = present();
		try {
			if (session == null || !(session.getPeerCertificates()[0] instanceof X509Certificate certificate)) {
				return "the member has no X.509 certificate";
			}
			return (contexts.trust instanceof SecretTrust secrets) ? secrets.findProblem(certificate) : CertificateCheck
				.findNameProblem(certificate, Objects.requireNonNullElse(contexts.peerName, host));
		}
		catch (SSLPeerUnverifiedException ex) {
			return "the member has no certificate";
		}
	}

	/**
	 * Returns when the first certificate in the chain of this node expires; null with a
	 * secret, for which it does not wait.
	 */
	@Nullable Instant expiry() {
		return this.present.isDone() ? present().expiry : null;
	}

	static X509Certificate[] ownChain(X509KeyManager keys) {
		String alias = keys.chooseClientAlias(new String[] { "EC", "RSA", "EdDSA", "RSASSA-PSS" }, null, null);
		X509Certificate[] chain = (alias != null) ? keys.getCertificateChain(alias) : null;
		return (chain != null) ? chain : new X509Certificate[0];
	}

	private static Contexts contexts(TlsMaterial material) {
		KeyManager key = first(material.keyManagers(), X509KeyManager.class, "a certificate and its key");
		TrustManager trust = first(material.trustManagers(), X509TrustManager.class, "the authorities to trust");
		if (trust instanceof SecretTrust) {
			Contexts contexts = contexts(key, trust, material.peerName(), null, SharedSecret.PROTOCOL);
			TrialHandshake.run(contexts.client, contexts.server);
			return contexts;
		}
		if (trust instanceof X509ExtendedTrustManager extended) {
			trust = new CertificateCheck(extended);
		}
		X509Certificate[] chain = ownChain((X509KeyManager) key);
		String problem = CertificateCheck.findDateProblem(chain);
		if (problem != null) {
			Loggers.NETWORK.error("Other nodes will reject this member: {}", problem);
		}
		Instant expiry = Stream.of(chain)
			.map((certificate) -> certificate.getNotAfter().toInstant())
			.min(Comparator.naturalOrder())
			.orElse(null);
		return contexts(key, trust, material.peerName(), expiry, PROTOCOLS);
	}

	private static Contexts contexts(KeyManager key, TrustManager trust, @Nullable String peerName,
			@Nullable Instant expiry, String... protocols) {
		try {
			SslContextBuilder builder = SslContextBuilder.forClient().keyManager(key).trustManager(trust);
			JdkSslContext client = (JdkSslContext) GrpcSslContexts.configure(builder, SslProvider.JDK)
				.protocols(protocols)
				.build();
			// Netty's builder of a server runs a slow test of the JDK first
			SslContext server = new JdkSslContext(client.context(), false, client.cipherSuites(),
					IdentityCipherSuiteFilter.INSTANCE, HTTP_2, ClientAuth.REQUIRE, protocols, false);
			return new Contexts(server, client, trust, peerName, expiry);
		}
		catch (SSLException ex) {
			throw new IllegalArgumentException("The TLS material cannot be used: " + ex.getMessage(), ex);
		}
	}

	private static <T> T first(List<T> from, Class<? extends T> type, String what) {
		return from.stream()
			.filter(type::isInstance)
			.findFirst()
			.orElseThrow(() -> new IllegalArgumentException("Mutual TLS needs " + what));
	}

	private record Contexts(SslContext server, SslContext client, TrustManager trust, @Nullable String peerName,
			@Nullable Instant expiry) {
	}

	/** Delegates each handshake to another context. */
	@SuppressWarnings("deprecation") // The class to extend names a deprecated type.
	private static class ForwardingContext extends SslContext {

		private final Supplier<SslContext> target;

		ForwardingContext(Supplier<SslContext> target) {
			this.target = target;
		}

		@Override
		public boolean isClient() {
			return this.target.get().isClient();
		}

		@Override
		public List<String> cipherSuites() {
			return this.target.get().cipherSuites();
		}

		@Override
		public ApplicationProtocolNegotiator applicationProtocolNegotiator() {
			return this.target.get().applicationProtocolNegotiator();
		}

		@Override
		public SSLEngine newEngine(ByteBufAllocator allocator) {
			return this.target.get().newEngine(allocator);
		}

		@Override
		public SSLEngine newEngine(ByteBufAllocator allocator, String host, int port) {
			return this.target.get().newEngine(allocator, host, port);
		}

		@Override
		public SSLSessionContext sessionContext() {
			return this.target.get().sessionContext();
		}

		@Override
		protected SslHandler newHandler(ByteBufAllocator allocator, boolean startTls) {
			return this.target.get().newHandler(allocator);
		}

		@Override
		protected SslHandler newHandler(ByteBufAllocator allocator, boolean startTls, Executor tasks) {
			return this.target.get().newHandler(allocator, tasks);
		}

	}

	/**
	 * Resumes the last session with an address, which halves the cost of a handshake. The
	 * JDK keeps sessions by host and port, but with a secret all nodes have one name and
	 * no port. A node that does not know the session makes a full handshake.
	 */
	private static final class ResumingContext extends ForwardingContext {

		private final int sessionKey;

		ResumingContext(SslContext client, NodeAddress address) {
			super(() -> client);
			this.sessionKey = address.toString().hashCode() & Integer.MAX_VALUE;
		}

		@Override
		public SSLEngine newEngine(ByteBufAllocator allocator, String host, int port) {
			return super.newEngine(allocator, host, this.sessionKey);
		}

	}

}
