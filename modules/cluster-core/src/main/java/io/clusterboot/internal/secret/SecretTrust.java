package io.clusterboot.internal.secret;

import java.net.Socket;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

import org.jspecify.annotations.Nullable;

/**
 * Trusts exactly the keys of the accepted secrets. TLS proves that the other side has the
 * private key of its first certificate, so names, dates and issuers are not checked.
 */
public final class SecretTrust extends X509ExtendedTrustManager {

	/** The reason of a refusal, in the same words wherever it is reported. */
	public static final String DIFFERS = "the secret or the cluster name differs";

	private final List<byte[]> keys;

	SecretTrust(List<PublicKey> keys) {
		this.keys = keys.stream().map(PublicKey::getEncoded).toList();
	}

	/** Describes why a certificate is not trusted; null if it is. */
	public @Nullable String findProblem(X509Certificate certificate) {
		byte[] key = certificate.getPublicKey().getEncoded();
		if (this.keys.stream().anyMatch((trusted) -> Arrays.equals(trusted, key))) {
			return null;
		}
		return SecretCertificate.isOfASecret(certificate) ? DIFFERS : "it uses certificates instead of a shared secret";
	}

	private void check(X509Certificate[] chain) throws CertificateException {
		if (chain.length == 0) {
			throw new CertificateException("it has no certificate");
		}
		String problem = findProblem(chain[0]);
		if (problem != null) {
			throw SecretCertificate.isOfASecret(chain[0]) ? new OtherSecretException(problem)
					: new CertificateException(problem);
		}
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
		check(chain);
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
			throws CertificateException {
		check(chain);
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
			throws CertificateException {
		check(chain);
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
		check(chain);
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
			throws CertificateException {
		check(chain);
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
			throws CertificateException {
		check(chain);
	}

	@Override
	public X509Certificate[] getAcceptedIssuers() {
		return new X509Certificate[0];
	}

}
