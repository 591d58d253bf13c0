package io.clusterboot.spring.autoconfigure.messaging;

import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Jackson2PreferenceEnvironmentPostProcessor}. {@code .ci/boot-versions}
 * tests its effect on an application.
 */
class Jackson2PreferenceEnvironmentPostProcessorTests {

	private static final String JACKSON_2 = "org.springframework.boot.jackson2.";

	private static final String JACKSON_3 = "org.springframework.boot.jackson.";

	private static final String CODECS = "spring.http.codecs.preferred-json-mapper";

	private final MockEnvironment environment = new MockEnvironment();

	@Test
	void prefersJackson2IfSpringBootConfiguresOnlyThat() {
		postProcessWith(JACKSON_2);
		assertThat(this.environment.getProperty(CODECS)).isEqualTo("jackson2");
	}

	@Test
	void keepsThePreferenceOfTheApplication() {
		this.environment.setProperty(CODECS, "jackson");
		postProcessWith(JACKSON_2);
		assertThat(this.environment.getProperty(CODECS)).isEqualTo("jackson");
	}

	@Test
	void setsNothingIfSpringBootConfiguresBothVersionsOrNone() {
		postProcessWith();
		postProcessWith(JACKSON_2, JACKSON_3);
		assertThat(this.environment.getProperty(CODECS)).isNull();
	}

	private void postProcessWith(String... packages) {
		Jackson2PreferenceEnvironmentPostProcessor.addPreferences(this.environment,
				(name) -> Stream.of(packages).anyMatch(name::startsWith));
	}

}
