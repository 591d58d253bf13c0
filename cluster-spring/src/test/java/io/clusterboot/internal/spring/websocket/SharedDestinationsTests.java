package io.clusterboot.internal.spring.websocket;

import java.util.List;

import io.clusterboot.InvalidSettingException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.util.AntPathMatcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link SharedDestinations}.
 */
class SharedDestinationsTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			/ | /topic/**            | /topic/a/b                 | true
			/ | /topic/*             | /topic/a/b                 | false
			/ | /topic/news          | /topic/news                | true
			/ | /topic/**            | /queue/a                   | false
			/ | /**                  | /queue/a                   | true
			/ | /**                  | /app/a                     | false
			/ | /*/news              | /topic/news                | true
			/ | /user/**             | /user/ann/queue/a          | true
			/ | /user/queue/a        | /user/ann/queue/a          | true
			/ | /user/*/queue/a      | /user/ann/queue/a          | true
			/ | /user/queue/a        | /user/ann/queue/b          | false
			/ | /queue/**            | /user/ann/queue/a          | false
			. | /topic/price.*       | /topic/price.eur           | true
			. | /topic/price.*       | /topic/price.eur.old       | false
			. | /topic/**            | /topic/price.eur           | true
			. | /user/**             | /user/ann@shop.org/queue/a | true
			. | /user/*/queue/a      | /user/ann@shop.org/queue/a | true
			. | /user/queue/orders.* | /user/a.b/queue/orders.new | true
			""")
	void selectsDestinations(String separator, String pattern, String destination, boolean shared) {
		assertThat(destinations(separator, pattern).contains(destination)).isEqualTo(shared);
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "topic/**", "**", "/app/**", "/top/**", "/users/**", "/", "/topic/{id:[}" })
	void rejectsPatternThatCannotMatch(String pattern) {
		assertThatExceptionOfType(InvalidSettingException.class).isThrownBy(() -> destinations("/", pattern))
			.withMessageStartingWith("clusterboot.websocket.destinations: ")
			.withMessageContaining(pattern);
	}

	@Test
	void brokerWithoutPrefixesAcceptsEachPattern() {
		assertThat(new SharedDestinations(List.of("news"), new AntPathMatcher(), List.of(), "/user/").contains("news"))
			.isTrue();
	}

	private static SharedDestinations destinations(String separator, String pattern) {
		return new SharedDestinations(List.of(pattern), new AntPathMatcher(separator), List.of("/topic", "/queue/"),
				"/user/");
	}

}
