package io.clusterboot.internal.secret;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;

import io.clusterboot.InvalidSettingException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link SharedSecret}. The keys were computed with {@code hashlib.pbkdf2_hmac}
 * of Python and {@code openssl pkey -pubout}. If they change, nodes of different versions
 * refuse each other.
 */
class SharedSecretTests {

	private static final String SECRET = "0123456789abcdef0123456789abcdef";

	@Test
	@Tag("slow")
	void derivesThePinnedKey() {
		assertKey(SECRET, "shop", "a1d7473b404d5c3f4b00a2aa76629fada24e55bc54fa21c276514a55b1599207");
	}

	@Test
	@Tag("slow")
	void derivesThePinnedKeyOfANameBeyondAsciiAndOfASecretLongerThanABlock() {
		assertKey("a long phrase, with spaces & signs: +/= and more than sixty-four characters in all", "b\u00fccher",
				"a0a8d2923e2034d6136be9f2ef188a9f5b059408ef584aaa6ac075ccaf4012db");
	}

	private static void assertKey(String secret, String clusterName, String publicKey) {
		byte[] encoded = SharedSecret.of("secret", secret).deriveKeys(clusterName).getPublic().getEncoded();
		assertThat(HexFormat.of().formatHex(encoded)).isEqualTo("302a300506032b6570032100" + publicKey);
	}

	@ParameterizedTest
	@ValueSource(strings = { "@Microsoft.KeyVault(VaultName=shop;SecretName=cluster)",
			" @microsoft.keyvault(VaultName=shop;SecretName=cluster)",
			"@Microsoft.AppConfiguration(Endpoint=https://example.com;Key=cluster)",
			"{{resolve:secretsmanager:shop/cluster-secret}}", "((shop-production-cluster-secret))",
			"arn:aws:ssm:eu-west-1:123456789012:parameter/shop/secret", "sm://projects/shop/secrets/cluster-secret",
			"op://production/shop/cluster-secret", "vault:secret/data/production/shop#cluster" })
	void refusesAReferenceToASecret(String reference) {
		assertThatExceptionOfType(InvalidSettingException.class).isThrownBy(() -> SharedSecret.of("source", reference))
			.withMessageContaining("reference that the platform has not resolved")
			.withMessageNotContaining("shop");
	}

	@ParameterizedTest
	@ValueSource(strings = { "@\n", "@\r\n", " @\t", "\uFEFF@\r\n\r\n" })
	void ignoresWhatFilesAdd(String form) {
		assertThat(SharedSecret.of("secret", form.replace("@", SECRET))).isEqualTo(SharedSecret.of("secret", SECRET))
			.isNotEqualTo(SharedSecret.of("secret", SECRET.replace('a', 'A')));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			``                                 | is empty
			`   `                              | is empty
			0123456789abcdef0123456789abcde    | fewer than 32 characters
			`0123456789abcdef0123456789abcde ` | fewer than 32 characters
			${CLUSTER_SECRET}                  | placeholder that was not resolved
			@${SUFFIX}                         | placeholder that was not resolved
			$(cat /run/secrets/@)              | placeholder that was not resolved
			"@"                                | quotation marks
			'@'                                | quotation marks
			@\u00e4                            | printable ASCII
			`@\\n@`                             | one line
			""")
	void refusesAnUnfitSecretWithoutShowingIt(String form, String reason) {
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> SharedSecret.of("source", form.replace("@", SECRET).replace("\\n", "\n")))
			.withMessageStartingWith("source: ")
			.withMessageContainingAll(reason, "openssl rand -hex 32")
			.withMessageNotContaining("0123");
	}

	@Test
	void isNotShownAsText() {
		SharedSecret secret = SharedSecret.of("secret", SECRET);
		assertThat(new Secrets(secret, List.of(secret)).toString()).doesNotContain("0123");
	}

	@Test
	void aCertificateIsTrustedByItsKeyAlone() throws GeneralSecurityException {
		KeyPairGenerator generator = KeyPairGenerator.getInstance("Ed25519");
		KeyPair keys = generator.generateKeyPair();
		X509Certificate certificate = SecretCertificate.of(keys);
		certificate.verify(keys.getPublic());
		SecretTrust trust = new SecretTrust(List.of(keys.getPublic()));
		trust.checkClientTrusted(new X509Certificate[] { certificate }, "EdDSA");
		X509Certificate[] behindAnother = { SecretCertificate.of(generator.generateKeyPair()), certificate };
		assertThatExceptionOfType(GeneralSecurityException.class)
			.isThrownBy(() -> trust.checkClientTrusted(behindAnother, "EdDSA"))
			.withMessage("the secret or the cluster name differs");
	}

}
