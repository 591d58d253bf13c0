package io.clusterboot.internal.joining;

import java.util.Random;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link IncarnationNumber}.
 */
class IncarnationNumberTests {

	private static final long NOW = 1_800_000_000_000L;

	@Test
	void laterNumbersOfAProcessNeverReachThoseOfAProcessThatStartsLater() {
		Random random = new Random(1);
		long first = IncarnationNumber.at(NOW);
		assertThat(Stream.generate(() -> IncarnationNumber.above(first, random)).limit(100_000))
			.allMatch((later) -> later > first && later <= IncarnationNumber.at(NOW + 1));
	}

	@Test
	void aNodeWhoseClockWasSetBackExceedsIncarnationsThatOnlyOtherMembersKnow() {
		long hour = 3_600_000;
		long known = IncarnationNumber.at(NOW + 2 * hour);
		long unknown = IncarnationNumber.at(NOW + 2 * hour + 60_000);
		long present = IncarnationNumber.at(NOW + 90_000);
		assertThat(IncarnationNumber.raised(present, known, new Random(1))).isGreaterThan(unknown);
	}

	@Test
	void numbersDoNotOverflow() {
		assertThat(IncarnationNumber.above(Long.MAX_VALUE, new Random(1))).isPositive();
		assertThat(IncarnationNumber.raised(1, Long.MAX_VALUE - 1, new Random(1))).isPositive();
	}

}
