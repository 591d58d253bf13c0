package io.clusterboot.spring.autoconfigure;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link SpringBootVersionFilter}. {@code .ci/boot-versions} runs it on Spring
 * Boot 3.
 */
class SpringBootVersionFilterTests {

	private static final String CLUSTER = ClusterAutoConfiguration.class.getName();

	private static final String OTHER = SslAutoConfiguration.class.getName();

	private final MockEnvironment environment = new MockEnvironment();

	@ParameterizedTest
	@ValueSource(strings = { "4.0.0", "4.2.0-M1", "10.0.0" })
	void keepsAllCandidatesOnASupportedVersion(String version) {
		assertThat(match(version, OTHER, CLUSTER)).containsExactly(true, true);
	}

	@Test
	void failsOnSpringBoot3WithTheVersionThatIsNeeded() {
		assertThatExceptionOfType(UnsupportedSpringBootException.class)
			.isThrownBy(() -> match("3.5.16", OTHER, CLUSTER))
			.withMessage(
					"Cluster Boot requires Spring Boot 4.0 or newer, but this application uses Spring Boot 3.5.16.");
	}

	@Test
	void skipsTheClusterOnSpringBoot3IfItIsDisabled() {
		this.environment.setProperty("clusterboot.enabled", "false");
		assertThat(match("3.5.16", OTHER, CLUSTER)).containsExactly(true, false);
	}

	@Test
	void acceptsATestSliceWithoutTheClusterOnSpringBoot3() {
		assertThat(match("3.5.16", OTHER, null)).containsExactly(true, true);
	}

	private boolean[] match(String version, String... candidates) {
		SpringBootVersionFilter filter = new SpringBootVersionFilter(version);
		filter.setEnvironment(this.environment);
		return filter.match(candidates, null);
	}

}
