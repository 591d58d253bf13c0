package io.clusterboot.benchmarks.discovery;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link Answers}. */
class AnswersTests {

	private static final String FAILED = "timeout";

	@Test
	void areSteadyOnceTheQuietTimeHasPassedSinceTheLastFailure() {
		assertThat(areSteady(FAILED, "a", "b")).isFalse();
		assertThat(areSteady(FAILED, "a", "b", "a")).isTrue();
	}

	@Test
	void areNotSteadyBeforeTheQuietTimeIsCovered() {
		assertThat(areSteady()).isFalse();
		assertThat(areSteady("a", "b")).isFalse();
	}

	@Test
	void areNotSteadyWhileARouteIsUnused() {
		assertThat(areSteady("b", "a", "a", "a")).isFalse();
	}

	@Test
	void areNotSteadyWhileAFormerRouteIsUsed() {
		assertThat(areSteady("a", "b", "former")).isFalse();
	}

	@Test
	void anOutcomeCountsFromTheStartOfItsEvent() {
		assertThat(Outcome.of(Contender.tuned, Event.kill, 900, oneASecond(FAILED, "a", FAILED, "a"), true))
			.isEqualTo(new Outcome(Contender.tuned, Event.kill, 4, 2, 2100L, 3100, true));
		assertThat(Outcome.of(Contender.tuned, Event.kill, 900, oneASecond("a"), true).lastFailureMillis()).isNull();
	}

	private static boolean areSteady(String... texts) {
		return oneASecond(texts).areSteady(Duration.ofSeconds(2), Set.of("a", "b"));
	}

	private static Answers oneASecond(String... texts) {
		List<Answer> answers = IntStream.range(0, texts.length)
			.mapToObj((i) -> new Answer(1000L * (i + 1), texts[i].equals(FAILED), texts[i]))
			.toList();
		return new Answers(answers);
	}

}
