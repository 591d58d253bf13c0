package io.clusterboot.internal.transport.grpc;

import java.util.List;

import javax.net.ssl.KeyManager;
import javax.net.ssl.TrustManager;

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

	public TlsMaterial {
		keyManagers = List.copyOf(keyManagers);
		trustManagers = List.copyOf(trustManagers);
	}

	public TlsMaterial(List<KeyManager> keyManagers, List<TrustManager> trustManagers) {
		this(keyManagers, trustManagers, null);
	}

}
