package io.clusterboot.internal.jobs;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link FailureStreaks}. */
class FailureStreaksTests {

	private final FailureStreaks streaks = new FailureStreaks();

	@Test
	void onlyFailuresOfOneJobInARowCount() {
		List.of(true, true, false, true, true).forEach((failed) -> this.streaks.onEnded("bill", failed));
		List.of(true, false).forEach((failed) -> this.streaks.onEnded("other", failed));
		assertThat(this.streaks.due(0)).isEmpty();
		this.streaks.onEnded("bill", true);
		assertThat(this.streaks.due(0)).contains("bill");
	}

	@Test
	void pausesGrowUntilThereIsAQuietTime() {
		assertThat(failEachMinute(0, 1440)).containsExactly(2, 7, 17, 37, 77, 157, 317, 637, 997, 1357);
		assertThat(failEachMinute(3000, 3020)).containsExactly(3000, 3005, 3015);
	}

	private List<Integer> failEachMinute(int from, int to) {
		List<Integer> moves = new ArrayList<>();
		for (int minute = from; minute < to; minute++) {
			this.streaks.onEnded("bill", true);
			if (this.streaks.due(minute * 60_000L).isPresent()) {
				this.streaks.onMoved(minute * 60_000L);
				moves.add(minute);
			}
		}
		return moves;
	}

}
