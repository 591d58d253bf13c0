package io.clusterboot.internal.secret;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;

import javax.security.auth.x500.X500Principal;

/**
 * The self-signed certificate in which TLS carries the key of a secret (RFC 5280, section
 * 4.1). Only its key matters: it names no host and does not expire. The JDK has no API
 * that writes a certificate.
 */
public final class SecretCertificate {

	private static final X500Principal SUBJECT = new X500Principal("CN=Cluster Boot shared secret");

	private static final int INTEGER = 0x02;

	private static final int BIT_STRING = 0x03;

	private static final int OBJECT_IDENTIFIER = 0x06;

	private static final int UTC_TIME = 0x17;

	private static final int GENERALIZED_TIME = 0x18;

	private static final int SEQUENCE = 0x30;

	private static final int VERSION = 0xA0;

	/** The identifier 1.3.101.112 (RFC 8410, section 3). */
	private static final byte[] ED25519 = der(SEQUENCE, der(OBJECT_IDENTIFIER, new byte[] { 43, 101, 112 }));

	private SecretCertificate() {
	}

	/** Returns whether a certificate claims to be from a secret, which proves nothing. */
	public static boolean isOfASecret(X509Certificate certificate) {
		return SUBJECT.equals(certificate.getSubjectX500Principal());
	}

	static X509Certificate of(KeyPair keys) {
		byte[] version3 = der(VERSION, der(INTEGER, new byte[] { 2 }));
		byte[] serialNumber = der(INTEGER, new byte[] { 1 });
		byte[] always = der(SEQUENCE, der(UTC_TIME, "700101000000Z".getBytes(StandardCharsets.US_ASCII)),
				der(GENERALIZED_TIME, "99991231235959Z".getBytes(StandardCharsets.US_ASCII)));
		byte[] content = der(SEQUENCE, version3, serialNumber, ED25519, SUBJECT.getEncoded(), always,
				SUBJECT.getEncoded(), keys.getPublic().getEncoded());
		try {
			byte[] signature = der(BIT_STRING, new byte[] { 0 }, SharedSecret.sign(keys.getPrivate(), content));
			return (X509Certificate) CertificateFactory.getInstance("X.509", "SUN")
				.generateCertificate(new ByteArrayInputStream(der(SEQUENCE, content, ED25519, signature)));
		}
		catch (GeneralSecurityException ex) {
			throw SharedSecret.unsupported(ex);
		}
	}

	/** Encodes a value of less than 64 KiB (ITU-T X.690, section 8.1). */
	private static byte[] der(int tag, byte[]... parts) {
		ByteArrayOutputStream content = new ByteArrayOutputStream();
		for (byte[] part : parts) {
			content.writeBytes(part);
		}
		ByteArrayOutputStream value = new ByteArrayOutputStream();
		value.write(tag);
		if (content.size() > 0xFF) {
			value.write(0x82);
			value.write(content.size() >> 8);
		}
		else if (content.size() > 0x7F) {
			value.write(0x81);
		}
		value.write(content.size());
		value.writeBytes(content.toByteArray());
		return value.toByteArray();
	}

}
