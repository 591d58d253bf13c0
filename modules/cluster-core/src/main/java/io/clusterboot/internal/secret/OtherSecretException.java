package io.clusterboot.internal.secret;

import java.security.cert.CertificateException;

/**
 * Ends a handshake with a node whose shared secret this node does not accept.
 */
@SuppressWarnings("serial")
public final class OtherSecretException extends CertificateException {

	public OtherSecretException(String message) {
		super(message);
	}

}
