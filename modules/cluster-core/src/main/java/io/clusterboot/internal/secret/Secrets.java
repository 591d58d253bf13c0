package io.clusterboot.internal.secret;

import java.security.KeyPair;
import java.util.List;
import java.util.stream.Stream;

import javax.net.ssl.X509ExtendedKeyManager;

/**
 * The secrets of one node.
 *
 * @param own the secret that the node proves to others, and accepts
 * @param accepted further secrets that it accepts, during a rotation
 */
public record Secrets(SharedSecret own, List<SharedSecret> accepted) {

	public Secrets {
		accepted = List.copyOf(accepted);
	}

	/**
	 * Derives the key of each secret once, in parallel. This is slow by design, so never
	 * call it on an event loop.
	 */
	public Keys deriveKeys(String clusterName) {
		List<KeyPair> keys = Stream.concat(Stream.of(this.own), this.accepted.stream())
			.distinct()
			.toList()
			.parallelStream()
			.map((secret) -> secret.deriveKeys(clusterName))
			.toList();
		return new Keys(new SecretIdentity(keys.get(0)),
				new SecretTrust(keys.stream().map(KeyPair::getPublic).toList()));
	}

	/**
	 * What TLS needs.
	 *
	 * @param keyManager presents the key of the own secret
	 * @param trustManager trusts the keys of all secrets
	 */
	public record Keys(X509ExtendedKeyManager keyManager, SecretTrust trustManager) {
	}

}
