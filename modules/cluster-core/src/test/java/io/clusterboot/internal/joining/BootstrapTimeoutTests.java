package io.clusterboot.internal.joining;

import java.util.List;
import java.util.Random;

import io.clusterboot.internal.state.Some;
import io.clusterboot.internal.time.Timing;
import io.clusterboot.settings.ClusterSettings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests how the timeout factor and lateness change the calls of a starting node. */
class BootstrapTimeoutTests {

	@ParameterizedTest
	@CsvSource({ "1, 0, 3000, 3000", "1, 1500, 4500, 4500", "2, 0, 6000, 6000", "4, 0, 10000, 12000",
			"10, 1500, 10000, 20000" })
	void theFirstQueryEndsBeforeAGroupFormsAndAJoinBeforeItsTombstone(int factor, long late, long nextQuery,
			long join) {
		ClusterSettings settings = Bootstraps.settings(1, 2).toBuilder().timeoutFactor(factor).build();
		Timing timing = new Timing(settings);
		timing.lateness().add(late, 0);
		Bootstrap node = new Bootstrap(settings, timing, List.of(), Some.address(1), new Random(1));
		node.start(0);
		assertThat(node.callTimeout()).isEqualTo(1500);

		node.onSlow(Some.address(2), "timed out", 1500);

		assertThat(node.callTimeout()).isEqualTo(nextQuery);
		assertThat(node.joinTimeout()).isEqualTo(join);
	}

	@ParameterizedTest
	@CsvSource({ "0, 3", "1499, 3", "1500, 2" })
	void aLateNodeRepeatsItsJoinOnceBeforeItTriesAnotherMember(long late, int next) {
		ClusterSettings settings = Bootstraps.settings(2, 3);
		Timing timing = new Timing(settings);
		Bootstrap node = new Bootstrap(settings, timing, List.of(), Some.address(1), new Random(1));
		node.start(0);
		Bootstraps.primary(node, 2, 1);
		Bootstraps.primary(node, 3, 2);
		timing.lateness().add(late, 3000);

		assertThat(node.onSlowJoin(Some.address(2), "timed out", 3000))
			.containsExactly(new BootstrapAction.JoinAt(Some.address(next)));
		assertThat(node.onSlowJoin(Some.address(next), "timed out", 12_000)).isEmpty();
	}

}
