package io.clusterboot.internal.secret;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.MessageDigestSpi;
import java.security.Provider;
import java.security.Security;
import java.util.HexFormat;
import java.util.Random;

import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link Pbkdf2}.
 */
class Pbkdf2Tests {

	/** ASCII, two and three bytes in UTF-8, and the halves of a surrogate pair. */
	private static final String CHARACTERS = "az09 ~\u00e4\u20ac\ud83d\ude00";

	@Test
	void derivesTheVectorsOfRfc7914() throws GeneralSecurityException {
		assertThat(derive("passwd", "salt", 1))
			.isEqualTo("55ac046e56e3089fec1691c22544b605f94185216dde0465e68b9d57c20dacbc");
		assertThat(derive("Password", "NaCl", 80_000))
			.isEqualTo("4ddcd8f60b98be21830cee5ef22701f9641a4418d04c0414aeff08876b34ab56");
	}

	@Test
	void derivesTheKeysOfTheJdkForEachLengthOfPasswordAndSalt() throws GeneralSecurityException {
		long seed = Long.getLong("pbkdf2.seed", 1);
		Random random = new Random(seed);
		SecretKeyFactory jdk = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256");
		for (int length = 1; length <= 700; length++) {
			for (String characters : new String[] { CHARACTERS.substring(0, 6), CHARACTERS }) {
				StringBuilder text = new StringBuilder();
				random.ints(length, 0, characters.length()).forEach((index) -> text.append(characters.charAt(index)));
				String password = text.toString();
				byte[] salt = new byte[length];
				random.nextBytes(salt);
				int iterations = 1 + random.nextInt(20);
				assertThat(Pbkdf2.derive(password, salt, iterations)).as("seed %d, length %d", seed, length)
					.isEqualTo(jdk.generateSecret(new PBEKeySpec(password.toCharArray(), salt, iterations, 256))
						.getEncoded());
			}
		}
	}

	@Test
	void worksIfThePreferredProviderCannotCloneItsDigests() throws GeneralSecurityException {
		Provider provider = new UncloneableProvider();
		Security.insertProviderAt(provider, 1);
		try {
			assertThatExceptionOfType(CloneNotSupportedException.class)
				.isThrownBy(MessageDigest.getInstance("SHA-256")::clone);
			derivesTheVectorsOfRfc7914();
		}
		finally {
			Security.removeProvider(provider.getName());
		}
	}

	private static String derive(String password, String salt, int iterations) throws GeneralSecurityException {
		return HexFormat.of().formatHex(Pbkdf2.derive(password, salt.getBytes(StandardCharsets.UTF_8), iterations));
	}

	@SuppressWarnings("serial")
	private static final class UncloneableProvider extends Provider {

		private UncloneableProvider() {
			super("Uncloneable", "1", "SHA-256 that cannot be cloned");
			put("MessageDigest.SHA-256", UncloneableDigest.class.getName());
		}

	}

	/** Is public for its provider. */
	public static final class UncloneableDigest extends MessageDigestSpi {

		private final MessageDigest digest = MessageDigest.getInstance("SHA-256", "SUN");

		public UncloneableDigest() throws GeneralSecurityException {
		}

		@Override
		protected void engineUpdate(byte input) {
			this.digest.update(input);
		}

		@Override
		protected void engineUpdate(byte[] input, int offset, int length) {
			this.digest.update(input, offset, length);
		}

		@Override
		protected byte[] engineDigest() {
			return this.digest.digest();
		}

		@Override
		protected void engineReset() {
			this.digest.reset();
		}

	}

}
