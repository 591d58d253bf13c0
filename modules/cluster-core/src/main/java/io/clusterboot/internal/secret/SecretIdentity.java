package io.clusterboot.internal.secret;

import java.net.Socket;
import java.security.KeyPair;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;

import org.jspecify.annotations.Nullable;

/**
 * Presents the key of a secret, as client and as server, whichever authorities the other
 * side asks for.
 */
final class SecretIdentity extends X509ExtendedKeyManager {

	private static final String ALIAS = "secret";

	private final PrivateKey key;

	private final X509Certificate certificate;

	SecretIdentity(KeyPair keys) {
		this.key = keys.getPrivate();
		this.certificate = SecretCertificate.of(keys);
	}

	private @Nullable String aliasFor(String... keyTypes) {
		return Arrays.asList(keyTypes).contains(this.key.getAlgorithm()) ? ALIAS : null;
	}

	@Override
	public @Nullable String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
		return aliasFor(keyTypes);
	}

	@Override
	public @Nullable String chooseEngineClientAlias(String[] keyTypes, Principal[] issuers, SSLEngine engine) {
		return aliasFor(keyTypes);
	}

	@Override
	public @Nullable String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
		return aliasFor(keyType);
	}

	@Override
	public @Nullable String chooseEngineServerAlias(String keyType, Principal[] issuers, SSLEngine engine) {
		return aliasFor(keyType);
	}

	@Override
	public String @Nullable [] getClientAliases(String keyType, Principal[] issuers) {
		return getServerAliases(keyType, issuers);
	}

	@Override
	public String @Nullable [] getServerAliases(String keyType, Principal[] issuers) {
		return (aliasFor(keyType) != null) ? new String[] { ALIAS } : null;
	}

	@Override
	public X509Certificate[] getCertificateChain(String alias) {
		return new X509Certificate[] { this.certificate };
	}

	@Override
	public PrivateKey getPrivateKey(String alias) {
		return this.key;
	}

}
