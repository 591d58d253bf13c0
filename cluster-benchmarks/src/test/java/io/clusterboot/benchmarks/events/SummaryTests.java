package io.clusterboot.benchmarks.events;

import java.util.List;

import io.clusterboot.benchmarks.statistics.MedianRange;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Summary}.
 */
class SummaryTests {

	@Test
	void leavesOutInvalidRounds() {
		List<Round> rounds = List.of(new Round(true, 100, 4, 8), Round.INVALID, new Round(true, 300, 2, 6));
		assertThat(Summary.of(EventSystem.nats, rounds)).contains(new Summary(EventSystem.nats, 2,
				new MedianRange(100, 200, 300), new MedianRange(2, 3, 4), new MedianRange(6, 7, 8)));
		assertThat(Summary.of(EventSystem.nats, List.of(Round.INVALID))).isEmpty();
	}

	@Test
	void comparesTheExactRatiosWithTheAims() {
		Summary own = summary(EventSystem.clusterboot, 2999, 100);
		assertThat(own.against(summary(EventSystem.redis, 1000, 200))).containsExactly(
				new Ratio("perSecond", EventSystem.redis, 3, "at least 3", false),
				new Ratio("p50Micros", EventSystem.redis, 0.5, "at most 1", true));
		assertThat(own.against(summary(EventSystem.nats, 2999, 50))).containsExactly(
				new Ratio("perSecond", EventSystem.nats, 1, "at least 1", true),
				new Ratio("p50Micros", EventSystem.nats, 2, null, null));
	}

	private static Summary summary(EventSystem system, long perSecond, long p50Micros) {
		return Summary.of(system, List.of(new Round(true, perSecond, p50Micros, 1000))).orElseThrow();
	}

}
