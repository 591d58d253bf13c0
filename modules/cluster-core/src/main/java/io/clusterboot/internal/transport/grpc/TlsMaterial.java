package io.clusterboot.internal.transport.grpc;

import java.util.List;

import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509KeyManager;

import io.clusterboot.internal.secret.Secrets;
import org.jspecify.annotations.Nullable;

/**
 * The material of mutual TLS.
 *
 * @param keyManagers the node's own certificate and key
 * @param trustManagers the authorities to trust
 * @param peerName the name in the certificates of all nodes; null if each names the host
 * of its node
 */
public record TlsMaterial(List<KeyManager> keyManagers, List<TrustManager> trustManagers, @Nullable String peerName) {

	/** Replaces the host in a handshake with a secret, where no name is checked. */
	private static final String SECRET_PEER_NAME = "clusterboot";

	public TlsMaterial {
		keyManagers = List.copyOf(keyManagers);
		trustManagers = List.copyOf(trustManagers);
	}

	public TlsMaterial(List<KeyManager> keyManagers, List<TrustManager> trustManagers) {
		this(keyManagers, trustManagers, null);
	}

	/** Returns the material of shared secrets. */
	public static TlsMaterial of(Secrets.Keys keys) {
		return new TlsMaterial(List.of(keys.keyManager()), List.of(keys.trustManager()), SECRET_PEER_NAME);
	}

	/** Returns whether other nodes accept the certificate of this node for a host. */
	public boolean covers(String host) {
		return this.peerName != null || this.keyManagers.stream()
			.filter(X509KeyManager.class::isInstance)
			.map((keys) -> ReloadableTls.ownChain((X509KeyManager) keys))
			.anyMatch((chain) -> chain.length > 0 && CertificateNames.of(chain[0]).include(host));
	}

}
