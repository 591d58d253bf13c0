package io.clusterboot.internal.ownership;

import java.time.Duration;

import io.clusterboot.internal.ownership.LockTimeout.Verdict;
import io.clusterboot.internal.time.LeaseTimes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LockTimeout}. Times are in ms.
 */
class LockTimeoutTests {

	@ParameterizedTest
	@CsvSource(textBlock = """
			# timeout, for the first leader, held, limit
			-5,        0,                    false, 1000
			1,         0,                    false, 1000
			1,         0,                    true,  1
			3000,      0,                    false, 3000
			0,         15000,                false, 15000
			2000,      15000,                true,  2000
			20000,     15000,                false, 20000
			0,         300,                  false, 1000
			""")
	void waitsForTheAnswerButNotLongerThanItsTimeoutForAHolder(long timeout, long first, boolean held, long limit) {
		assertThat(LockTimeout.of(Duration.ofMillis(timeout), nanos(first), Duration.ZERO).limit(held))
			.isEqualTo(nanos(limit));
	}

	@ParameterizedTest
	@CsvSource({ "1, 0, 15000, 15000", "4, 0, 60000, 15000", "4, 0, 44000, 1000", "4, 90000, 60000, 90000" })
	void theFactorDelaysNoStartThatCannotGetALeader(int factor, long timeout, long first, long limit) {
		assertThat(LockTimeout.of(Duration.ofMillis(timeout), nanos(first), Duration.ZERO)
			.withoutFactor(new LeaseTimes(factor))
			.limit(false)).isEqualTo(nanos(limit));
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			# timeout, for the first leader, overdue, waited, told held, vacancy, held before, verdict
			0,    0,     0,    900,  false, 10,   true,  ACCEPTED
			9000, 15000, 0,    8000, true,  0,    true,  ACCEPTED
			0,    15000, 0,    8000, false, 9000, true,  ACCEPTED
			0,    15000, 0,    8000, false, 9000, false, ACCEPTED
			0,    15000, 0,    8000, false, 8100, false, UNPROVEN
			0,    15000, 0,    8000, false, 7000, true,  HELD_MEANWHILE
			0,    15000, 0,    300,  false, 100,  true,  HELD_MEANWHILE
			0,    0,     8000, 1,    false, 7000, true,  HELD_MEANWHILE
			0,    0,     8000, 1,    false, 9000, true,  ACCEPTED
			# a leader without a record
			0,    15000, 0,    8000, false, 0,    false, UNPROVEN
			0,    15000, 0,    900,  false, 0,    false, ACCEPTED
			0,    15000, 0,    900,  true,  0,    false, HELD_MEANWHILE
			0,    0,     8000, 1,    false, 0,    false, UNPROVEN
			""")
	void acceptsALateGrantOnlyWithProof(long timeout, long first, long overdue, long waited, boolean held, long vacancy,
			boolean heldBefore, Verdict verdict) {
		assertThat(LockTimeout.of(Duration.ofMillis(timeout), nanos(first), Duration.ofMillis(overdue))
			.judge(new Vacancy(vacancy, heldBefore), held, nanos(waited))).isEqualTo(verdict);
	}

	private static long nanos(long millis) {
		return Duration.ofMillis(millis).toNanos();
	}

}
