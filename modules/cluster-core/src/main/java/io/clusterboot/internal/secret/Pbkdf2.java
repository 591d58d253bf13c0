package io.clusterboot.internal.secret;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;

/**
 * The first 32 bytes of PBKDF2-HMAC-SHA256 (RFC 8018, section 5.2). The PBKDF2 of the JDK
 * hashes four blocks in each iteration. Two of them are the padded keys, which are hashed
 * only once here (RFC 2104, section 4).
 */
final class Pbkdf2 {

	private static final int BLOCK_BYTES = 64;

	private Pbkdf2() {
	}

	static byte[] derive(String password, byte[] salt, int iterations) throws GeneralSecurityException {
		byte[] bytes = password.getBytes(StandardCharsets.UTF_8);
		byte[] key = Arrays.copyOf((bytes.length > BLOCK_BYTES) ? sha256().digest(bytes) : bytes, BLOCK_BYTES);
		MessageDigest inner = withPaddedKey(key, 0x36);
		MessageDigest outer = withPaddedKey(key, 0x5C);
		// the number of the block follows the salt
		byte[] value = Arrays.copyOf(salt, salt.length + Integer.BYTES);
		value[value.length - 1] = 1;
		byte[] result = new byte[inner.getDigestLength()];
		for (int i = 0; i < iterations; i++) {
			value = finishCopy(outer, finishCopy(inner, value));
			xor(result, value);
		}
		return result;
	}

	/** The digests of other providers may not be cloneable. */
	private static MessageDigest sha256() throws GeneralSecurityException {
		return MessageDigest.getInstance("SHA-256", "SUN");
	}

	private static MessageDigest withPaddedKey(byte[] key, int pad) throws GeneralSecurityException {
		MessageDigest digest = sha256();
		for (byte each : key) {
			digest.update((byte) (each ^ pad));
		}
		return digest;
	}

	private static byte[] finishCopy(MessageDigest digest, byte[] rest) throws GeneralSecurityException {
		try {
			return ((MessageDigest) digest.clone()).digest(rest);
		}
		catch (CloneNotSupportedException ex) {
			throw new GeneralSecurityException("SHA-256 cannot be cloned", ex);
		}
	}

	private static void xor(byte[] result, byte[] value) {
		for (int i = 0; i < result.length; i++) {
			result[i] ^= value[i];
		}
	}

}
