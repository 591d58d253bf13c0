package io.clusterboot.internal.secret;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.stream.Stream;

/** Stands for a secret in tests of the handshake, without the slow derivation. */
public final class QuickKeys {

	private final KeyPair keys;

	public QuickKeys() {
		try {
			this.keys = KeyPairGenerator.getInstance(SharedSecret.ALGORITHM).generateKeyPair();
		}
		catch (GeneralSecurityException ex) {
			throw new AssertionError(ex);
		}
	}

	public Secrets.Keys accepting(QuickKeys... others) {
		return new Secrets.Keys(new SecretIdentity(this.keys), new SecretTrust(
				Stream.concat(Stream.of(this), Stream.of(others)).map((each) -> each.keys.getPublic()).toList()));
	}

}
