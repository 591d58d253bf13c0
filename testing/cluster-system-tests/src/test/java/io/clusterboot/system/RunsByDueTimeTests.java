package io.clusterboot.system;

import java.time.Duration;
import java.time.Instant;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for {@link RunsByDueTime}, with a job that is due every 10 s.
 */
class RunsByDueTimeTests {

	@Test
	void acceptsALateRunThatMakesUpForAMissedOne() {
		RunsByDueTime runs = runsAt(10, 29, 30);
		assertThatNoException().isThrownBy(runs::assertNoneRepeated);
		assertThatNoException().isThrownBy(() -> runs.assertNoneLost(second(0), second(39)));
	}

	@Test
	void seesTwoRunsInOneSecond() {
		assertRepeated(runsAt(10, 20, 20, 30), 20);
	}

	@Test
	void seesALateRepeat() {
		assertRepeated(runsAt(10, 20, 29, 30), 20);
	}

	@Test
	void seesALostRunAtTheStartInTheMiddleAndAtTheEnd() {
		assertLost(runsAt(20, 30), 10);
		assertLost(runsAt(10, 30), 20);
		assertLost(runsAt(10, 20), 30);
	}

	@Test
	void aLostRunAndARepeatedOneDoNotCancel() {
		RunsByDueTime runs = runsAt(10, 13, 30);
		assertRepeated(runs, 10);
		assertLost(runs, 20);
	}

	@Test
	void rejectsATimeSpanInWhichNoRunWasDue() {
		assertThatExceptionOfType(AssertionError.class)
			.isThrownBy(() -> runsAt(10).assertNoneLost(second(10), second(19)))
			.withMessageContaining("due times");
	}

	private static void assertRepeated(RunsByDueTime runs, int due) {
		assertThatExceptionOfType(AssertionError.class).isThrownBy(runs::assertNoneRepeated)
			.withMessageContainingAll("repeated runs", "[" + second(due) + "=");
	}

	private static void assertLost(RunsByDueTime runs, int due) {
		assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> runs.assertNoneLost(second(0), second(30)))
			.withMessageContainingAll("lost runs", "[" + second(due) + "]");
	}

	private static RunsByDueTime runsAt(int... seconds) {
		RunsByDueTime runs = new RunsByDueTime(Duration.ofSeconds(10));
		for (int second : seconds) {
			runs.add(second(second), "node");
		}
		return runs;
	}

	private static Instant second(int second) {
		return Instant.ofEpochSecond(second);
	}

}
