package io.clusterboot.internal.transport.grpc;

import java.net.Socket;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.PKIXReason;
import java.security.cert.X509Certificate;
import java.time.Instant;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

import io.clusterboot.internal.secret.OtherSecretException;
import io.clusterboot.internal.secret.SecretCertificate;
import org.jspecify.annotations.Nullable;

/**
 * Explains why a trust manager rejects a certificate. The trust manager alone decides.
 */
final class CertificateCheck extends X509ExtendedTrustManager {

	private final X509ExtendedTrustManager delegate;

	CertificateCheck(X509ExtendedTrustManager delegate) {
		this.delegate = delegate;
	}

	/**
	 * Describes a certificate of a chain that is not valid now; null if there is none.
	 */
	static @Nullable String findDateProblem(X509Certificate... chain) {
		Instant now = Instant.now();
		for (X509Certificate certificate : chain) {
			Instant from = certificate.getNotBefore().toInstant();
			Instant until = certificate.getNotAfter().toInstant();
			if (now.isAfter(until)) {
				return name(certificate) + " expired on " + until + ". Renew it";
			}
			if (now.isBefore(from)) {
				return name(certificate) + " is not valid before " + from
						+ ". Check the clocks of the member and of the authority";
			}
		}
		return null;
	}

	/** Describes that the certificate of a peer lacks a name; null if it contains it. */
	static @Nullable String findNameProblem(X509Certificate certificate, String host) {
		CertificateNames names = CertificateNames.of(certificate);
		return names.include(host) ? null
				: DecodingLimits
					.shortened(nameAndDate(certificate) + " does not name its host " + host + ", only " + names
							+ ". Add this name to its subject alternative names, or check clusterboot.ssl.peer-name");
	}

	private static void check(X509Certificate[] chain, @Nullable String host, Validation validation)
			throws CertificateException {
		try {
			validation.run();
		}
		catch (CertificateException ex) {
			if (SecretCertificate.isOfASecret(chain[0])) {
				throw new OtherSecretException(
						"it uses a shared secret and this member uses certificates: " + TlsFailures.SAME_TLS);
			}
			throw new CertificateException(describe(chain, host, ex), ex);
		}
	}

	private static String describe(X509Certificate[] chain, @Nullable String host, CertificateException failure) {
		String problem = findDateProblem(chain);
		if (problem == null && hasUnknownAuthority(failure.getCause())) {
			problem = nameAndDate(chain[0]) + " was issued by the unknown authority '"
					+ chain[chain.length - 1].getIssuerX500Principal()
					+ "'. If that authority is yours, add it to the trust store of all members";
		}
		if (problem == null && host != null) {
			problem = findNameProblem(chain[0], host);
		}
		return (problem != null) ? problem : nameAndDate(chain[0]) + " is invalid: " + failure.getMessage();
	}

	/** The signature is invalid if another authority has the same name. */
	private static boolean hasUnknownAuthority(@Nullable Throwable cause) {
		return cause instanceof CertPathBuilderException || (cause instanceof CertPathValidatorException invalid
				&& (invalid.getReason() == PKIXReason.NO_TRUST_ANCHOR
						|| invalid.getReason() == CertPathValidatorException.BasicReason.INVALID_SIGNATURE));
	}

	private static String nameAndDate(X509Certificate certificate) {
		return name(certificate) + " (valid until " + certificate.getNotAfter().toInstant() + ")";
	}

	private static String name(X509Certificate certificate) {
		String subject = certificate.getSubjectX500Principal().toString();
		String name = subject.isEmpty() ? CertificateNames.of(certificate).toString() : subject;
		return "the certificate '" + name.replaceAll("\\p{Cntrl}", " ") + "'";
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
		check(chain, null, () -> this.delegate.checkClientTrusted(chain, authType));
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
			throws CertificateException {
		check(chain, null, () -> this.delegate.checkClientTrusted(chain, authType, socket));
	}

	@Override
	public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
			throws CertificateException {
		check(chain, null, () -> this.delegate.checkClientTrusted(chain, authType, engine));
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
		check(chain, null, () -> this.delegate.checkServerTrusted(chain, authType));
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
			throws CertificateException {
		check(chain, null, () -> this.delegate.checkServerTrusted(chain, authType, socket));
	}

	@Override
	public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
			throws CertificateException {
		check(chain, engine.getPeerHost(), () -> this.delegate.checkServerTrusted(chain, authType, engine));
	}

	@Override
	public X509Certificate[] getAcceptedIssuers() {
		return this.delegate.getAcceptedIssuers();
	}

	private interface Validation {

		void run() throws CertificateException;

	}

}
