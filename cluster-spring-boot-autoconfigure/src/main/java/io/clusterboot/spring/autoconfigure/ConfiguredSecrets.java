package io.clusterboot.spring.autoconfigure;

import java.util.List;
import java.util.stream.IntStream;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.secret.Secrets;
import io.clusterboot.internal.secret.SharedSecret;
import org.jspecify.annotations.Nullable;

/**
 * Reads the shared secrets from {@link ClusterProperties}. They are not checked during
 * binding, because Spring Boot reports the value of a property that fails to bind.
 */
final class ConfiguredSecrets {

	static final String SECRET = "clusterboot.security.secret";

	static final String ACCEPTED = "clusterboot.security.accepted-secrets";

	private ConfiguredSecrets() {
	}

	/**
	 * Return the secrets, or null if there are none.
	 * @throws InvalidSettingException if one is unfit, or would have no effect
	 */
	static @Nullable Secrets of(ClusterProperties properties) {
		if (properties.security().secret() != null && properties.ssl().isActive()) {
			throw new InvalidSettingException(SECRET,
					"a member uses either a secret or certificates. Remove it, or the properties clusterboot.ssl.*");
		}
		return of(properties.security());
	}

	static @Nullable Secrets of(ClusterProperties.Security security) {
		String secret = security.secret();
		List<String> accepted = security.acceptedSecrets();
		if (secret == null) {
			if (!accepted.isEmpty()) {
				throw new InvalidSettingException(ACCEPTED, "has no effect without " + SECRET);
			}
			return null;
		}
		return new Secrets(SharedSecret.of(SECRET, secret),
				IntStream.range(0, accepted.size())
					.mapToObj((index) -> SharedSecret.of(ACCEPTED + "[" + index + "]", accepted.get(index)))
					.toList());
	}

}
