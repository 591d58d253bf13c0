package io.clusterboot.internal.spring.websocket;

import java.util.List;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.internal.logging.Notices;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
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
			/ | /topic               | /topic/a                   | false
			/ | /topic/              | /topic/a/b                 | true
			/ | /queue               | /queue/a                   | true
			/ | /user                | /user/ann/queue/a          | true
			/ | /user/queue/         | /user/ann/queue/a          | true
			/ | topic/**             | /topic/a                   | true
			/ | topic/a              | /topic/a/b                 | false
			/ | **                   | /topic/a                   | true
			/ | '/topic/** '         | /topic/a                   | true
			/ | /topic/**; /queue/** | /queue/a                   | true
			. | /topic/              | /topic/price.eur           | true
			. | /topic/price.        | /topic/price.eur.old       | true
			""")
	void selectsDestinations(String separator, String pattern, String destination, boolean shared) {
		assertThat(destinations(separator, pattern).contains(destination)).isEqualTo(shared);
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "/app/**", "/app", "/top/**", "/top", "/users/**", "/topic/{id:[}" })
	void rejectsPatternThatCannotMatch(String pattern) {
		assertThatExceptionOfType(InvalidSettingException.class).isThrownBy(() -> destinations("/", pattern))
			.withMessageStartingWith("clusterboot.websocket.destinations: ")
			.withMessageContaining(pattern);
	}

	@ParameterizedTest
	@ExtendWith(OutputCaptureExtension.class)
	@CsvSource(delimiter = '|', textBlock = """
			/topic          | /topic/a             | /topic/a
			/topic/*        | /topic/a/b           | /topic/a/b
			/topic/#        | /topic/a             | /topic/a
			/topic/** # all | /topic/a             | /topic/a
			/topic.**       | /topic/a             | /topic/a
			/topic/News     | /topic/news          | /topic/news
			/topic/price/*  | /topic/price.eur     | /topic/price.eur
			/queue/**       | /user/ann/queue/a    | /user/queue/a
			/queue/a        | /user/ann/queue/a    | /user/queue/a
			/user/queue     | /user/ann/queue/a    | /user/queue/a
			/topic/news     | /topic/newsletter    |
			/topic/*/{id}   | /queue/a/b           |
			/topic/**       | /user/ann/queue/a    |
			""")
	void warnsOnceOfAPatternThatNarrowlyMisses(String pattern, String destination, String advice,
			CapturedOutput output) {
		SharedDestinations destinations = destinations("/", pattern);
		assertThat(destinations.containsOrWarn(destination)).isFalse();
		assertThat(destinations.containsOrWarn(destination)).isFalse();
		if (advice != null) {
			assertThat(output).containsOnlyOnce(advice + ". '" + pattern + "' in clusterboot.websocket.destinations");
		}
		else {
			assertThat(output).doesNotContain("WARN");
		}
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void patternThatIsInUseWarnsOnlyOfTheQueuesOfUsers(CapturedOutput output) {
		SharedDestinations destinations = destinations("/", "/queue/a");
		assertThat(destinations.containsOrWarn("/queue/a")).isTrue();
		assertThat(destinations.containsOrWarn("/queue/a/local")).isFalse();
		assertThat(output).doesNotContain("WARN");
		assertThat(destinations.containsOrWarn("/user/ann/queue/a")).isFalse();
		assertThat(output).contains("WARN");
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void warnsOfTheDefaultPrefixIfUsersHaveAnother(CapturedOutput output) {
		assertThat(
				new SharedDestinations(List.of("/user/**"), new AntPathMatcher(), List.of(), "/private/", new Notices())
					.containsOrWarn("/private/ann/queue/a"))
			.isFalse();
		assertThat(output).contains("/private/queue/a. '/user/**' in");
	}

	@Test
	void followsABrokerWhosePrefixesHaveDotsAndNoSlash() {
		assertThat(new SharedDestinations(List.of("/topic"), new AntPathMatcher("."), List.of("topic."), "/user/",
				new Notices())
			.contains("topic.price.eur")).isTrue();
	}

	@Test
	void brokerWithoutPrefixesAcceptsEachPattern() {
		assertThat(new SharedDestinations(List.of("news"), new AntPathMatcher(), List.of(), "/user/", new Notices())
			.contains("news")).isTrue();
	}

	private static SharedDestinations destinations(String separator, String pattern) {
		return new SharedDestinations(List.of(pattern), new AntPathMatcher(separator), List.of("/topic", "/queue/"),
				"/user/", new Notices());
	}

}
