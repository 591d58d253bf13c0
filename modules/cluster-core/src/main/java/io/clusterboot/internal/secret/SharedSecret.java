package io.clusterboot.internal.secret;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.spec.EdECPrivateKeySpec;
import java.security.spec.NamedParameterSpec;
import java.util.regex.Pattern;

import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.logging.Printable;
import org.jspecify.annotations.Nullable;

/**
 * A secret that the nodes of a cluster share. No message and no {@code toString()}
 * contains any part of it.
 * <p>
 * Its key is the Ed25519 key (RFC 8032) whose 32 private bytes are the result of
 * PBKDF2-HMAC-SHA256 (RFC 8018). Nodes of all versions must derive the same key, so the
 * parameters never change.
 */
public final class SharedSecret {

	/** Tells a user how to make a secret. */
	public static final String HOW_TO_CREATE = "Create a random secret with: openssl rand -hex 32";

	/** The only version of TLS that encrypts the certificates of a handshake. */
	public static final String PROTOCOL = "TLSv1.3";

	static final String ALGORITHM = "Ed25519";

	/** The TLS of the JDK does not recognize the Ed25519 keys of other providers. */
	static final String PROVIDER = "SunEC";

	private static final int MIN_LENGTH = 32;

	/**
	 * Any client obtains the public key, and can test guesses against it. The number is
	 * that of the OWASP Password Storage Cheat Sheet.
	 */
	private static final int ITERATIONS = 600_000;

	private static final int WARM_UP_ITERATIONS = 20_000;

	/** The cluster name follows, so that a guess applies to one name only. */
	private static final String SALT_PREFIX = "clusterboot-secret-v1:";

	private static final String BYTE_ORDER_MARK = "\uFEFF";

	/** How platforms refer to a stored secret. Such a text is easy to guess. */
	private static final Pattern REFERENCE = Pattern
		.compile("(?i)(@Microsoft\\.|arn:aws|sm://|op://|vault:.*#).*|\\{\\{.*}}|\\(\\(.*\\)\\)");

	private final String text;

	private SharedSecret(String text) {
		this.text = text;
	}

	/**
	 * Checks a secret, {@linkplain #withoutPadding without its padding}.
	 * @param source the property or other place that the text is from
	 * @param text the secret
	 * @throws InvalidSettingException if the text is not fit to be a secret
	 */
	public static SharedSecret of(String source, String text) {
		String secret = withoutPadding(text);
		String problem = findProblem(secret);
		if (problem != null) {
			throw new InvalidSettingException(source, problem + ". " + HOW_TO_CREATE);
		}
		return new SharedSecret(secret);
	}

	/** Removes the white space and the byte order mark that files add to a text. */
	public static String withoutPadding(String text) {
		return (text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text).strip();
	}

	private static @Nullable String findProblem(String secret) {
		if (secret.isEmpty()) {
			return "the secret is empty";
		}
		if (secret.contains("${") || secret.startsWith("$(")) {
			return "the secret contains a placeholder that was not resolved. Set the variable that it names";
		}
		if (REFERENCE.matcher(secret).matches()) {
			return "the secret is a reference that the platform has not resolved. Check its name and the permissions";
		}
		// Java decodes other characters by the locale, and differently for each format
		if (!secret.chars().allMatch((character) -> character >= ' ' && character <= '~')) {
			return "the secret must be one line of printable ASCII characters";
		}
		// some formats of variables remove them, and others do not
		if (secret.matches("([\"']).*\\1")) {
			return "the secret is enclosed in quotation marks. Remove them";
		}
		return (secret.length() < MIN_LENGTH) ? "the secret has fewer than " + MIN_LENGTH + " characters" : null;
	}

	/**
	 * Runs a short derivation, so that the JVM compiles it. Only the optimizing compiler
	 * uses the SHA instructions of a processor, and later in a start its queue is long.
	 */
	public static void warmUp() {
		try {
			derive("warm-up", new byte[1], WARM_UP_ITERATIONS);
		}
		catch (GeneralSecurityException ex) {
			throw unsupported(ex);
		}
	}

	private static byte[] derive(String text, byte[] salt, int iterations) throws GeneralSecurityException {
		return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
			.generateSecret(new PBEKeySpec(text.toCharArray(), salt, iterations, 256))
			.getEncoded();
	}

	/** Derives the key pair, which takes a processor up to a second. */
	KeyPair deriveKeys(String clusterName) {
		try {
			byte[] salt = (SALT_PREFIX + clusterName).getBytes(StandardCharsets.UTF_8);
			return keysOf(derive(this.text, salt, ITERATIONS));
		}
		catch (GeneralSecurityException ex) {
			throw unsupported(ex);
		}
	}

	/**
	 * The JDK computes a public key only in a generator, which takes the private key from
	 * its source of randomness. That is not specified, so a signature proves it.
	 */
	private static KeyPair keysOf(byte[] seed) throws GeneralSecurityException {
		PrivateKey key = KeyFactory.getInstance(ALGORITHM, PROVIDER)
			.generatePrivate(new EdECPrivateKeySpec(NamedParameterSpec.ED25519, seed));
		KeyPairGenerator generator = KeyPairGenerator.getInstance(ALGORITHM, PROVIDER);
		generator.initialize(NamedParameterSpec.ED25519, new Seed(seed));
		KeyPair keys = new KeyPair(generator.generateKeyPair().getPublic(), key);
		byte[] message = SALT_PREFIX.getBytes(StandardCharsets.UTF_8);
		Signature verifier = Signature.getInstance(ALGORITHM, PROVIDER);
		verifier.initVerify(keys.getPublic());
		verifier.update(message);
		if (!verifier.verify(sign(key, message))) {
			throw new GeneralSecurityException("the public key does not belong to the private key");
		}
		return keys;
	}

	static byte[] sign(PrivateKey key, byte[] message) throws GeneralSecurityException {
		Signature signer = Signature.getInstance(ALGORITHM, PROVIDER);
		signer.initSign(key);
		signer.update(message);
		return signer.sign();
	}

	static IllegalStateException unsupported(GeneralSecurityException cause) {
		return new IllegalStateException(
				"This Java runtime cannot derive a key from the shared secret, which needs "
						+ "the SHA-256 of the provider SUN and the Ed25519 of SunEC (module jdk.crypto.ec): "
						+ Printable.clause(cause.getMessage())
						+ ". A runtime in FIPS mode may lack them. Use certificates there (clusterboot.ssl.bundle)",
				cause);
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof SharedSecret secret && this.text.equals(secret.text);
	}

	@Override
	public int hashCode() {
		return this.text.length();
	}

	@Override
	public String toString() {
		return "******";
	}

	/** Supplies the derived bytes instead of random ones. */
	@SuppressWarnings("serial")
	private static final class Seed extends SecureRandom {

		private final byte[] seed;

		private Seed(byte[] seed) {
			this.seed = seed;
		}

		@Override
		public void nextBytes(byte[] bytes) {
			System.arraycopy(this.seed, 0, bytes, 0, Math.min(bytes.length, this.seed.length));
		}

	}

}
