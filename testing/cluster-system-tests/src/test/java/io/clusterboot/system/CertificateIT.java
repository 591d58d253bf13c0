package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Replaces the certificates of three running nodes.
 */
@Tag("long")
class CertificateIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	@Test
	void usesNewCertificatesWithoutARestart(@TempDir Path directory) throws Exception {
		CertificateAuthority authority = new CertificateAuthority(directory);
		List<String> names = List.of("tls-0", "tls-1", "tls-2");
		KeyStore first = authority.issue("first");
		names.forEach((name) -> authority.install(name, first));
		try (Fleet fleet = new Fleet(
				names.stream().map((name) -> ClusterProcess.sample(name).with(authority.arguments(name))).toList())) {
			fleet.nodes().forEach((node) -> node.withSeeds(fleet.nodes()));
			fleet.startAndAgree();
			Map<ClusterProcess, Integer> logStart = new HashMap<>();
			fleet.nodes().forEach((node) -> logStart.put(node, fleet.awaitLoggedUp(node)));
			for (ClusterProcess node : fleet.nodes()) {
				assertThat(presentedCertificate(first, node)).contains((X509Certificate) first.getCertificate("node"));
			}
			KeyStore second = authority.issue("second");
			names.forEach((name) -> authority.install(name, second));
			Optional<X509Certificate> expected = Optional.of((X509Certificate) second.getCertificate("node"));
			for (ClusterProcess node : fleet.nodes()) {
				Duration taken = Fleet.until(() -> presentedCertificate(first, node).equals(expected), TIMEOUT,
						() -> node + " presents its new certificate");
				// Spring Boot reloads the bundle after its quiet period of 1 s.
				Fleet.assertWithin("new certificate in use after the files changed", taken,
						Duration.ofSeconds(1).plus(Fleet.ALLOWANCE));
			}
			fleet.awaitCluster(fleet.nodes(), TIMEOUT);
			for (ClusterProcess node : fleet.nodes()) {
				fleet.nodes()
					.forEach((other) -> assertThat(node.loggedEvents(other.address(), logStart.get(node)))
						.as("events of %2$s at %1$s", node, other)
						.isEmpty());
			}
			ClusterProcess restarted = fleet.node(2);
			restarted.close();
			restarted.start();
			fleet.awaitCluster(fleet.nodes(), TIMEOUT);
		}
	}

	private static SSLContext client(KeyStore store) throws GeneralSecurityException {
		KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
		keys.init(store, CertificateAuthority.password());
		TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
		trust.init(store);
		SSLContext context = SSLContext.getInstance("TLS");
		context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
		return context;
	}

	/** Returns the certificate that a node presents to a new connection. */
	private static Optional<X509Certificate> presentedCertificate(KeyStore own, ClusterProcess node) {
		String[] address = node.address().split(":");
		// A new client each time, because a resumed TLS session keeps its certificate.
		try (SSLSocket socket = (SSLSocket) client(own).getSocketFactory()
			.createSocket(address[0], Integer.parseInt(address[1]))) {
			SSLParameters parameters = socket.getSSLParameters();
			parameters.setApplicationProtocols(new String[] { "h2" });
			socket.setSSLParameters(parameters);
			socket.startHandshake();
			Certificate[] chain = socket.getSession().getPeerCertificates();
			return Optional.of((X509Certificate) chain[0]);
		}
		catch (IOException ex) {
			return Optional.empty();
		}
		catch (GeneralSecurityException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
