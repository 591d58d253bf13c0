package io.clusterboot.spring.autoconfigure;

import java.util.List;
import java.util.stream.Stream;

import io.clusterboot.internal.secret.SharedSecret;

import org.springframework.boot.actuate.endpoint.SanitizableData;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.StringUtils;

/**
 * Configuration that hides the shared secrets in endpoints that are set to show values.
 * This includes the variables that placeholders take them from.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(SanitizingFunction.class)
class SecretSanitizingConfiguration {

	@Bean
	SanitizingFunction clusterSecretSanitizingFunction(ClusterProperties properties) {
		ClusterProperties.Security security = properties.security();
		List<String> secrets = Stream.concat(Stream.ofNullable(security.secret()), security.acceptedSecrets().stream())
			.filter(StringUtils::hasText)
			.map(SharedSecret::withoutPadding)
			.toList();
		return (data) -> isSecret(data, secrets) ? data.withSanitizedValue() : data;
	}

	/** The name finds a secret that another property source overrides. */
	private static boolean isSecret(SanitizableData data, List<String> secrets) {
		return data.getKey().replaceAll("\\P{Alnum}", "").matches("(?i)clusterbootsecurity.*secret.*")
				|| secrets.stream().anyMatch((secret) -> String.valueOf(data.getValue()).contains(secret));
	}

}
