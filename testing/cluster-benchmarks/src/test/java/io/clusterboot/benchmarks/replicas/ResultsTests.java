package io.clusterboot.benchmarks.replicas;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link Results}. */
class ResultsTests {

	@Test
	void dividesEachBuildByThePeerWithinTheRounds() {
		Results results = new Results();
		for (long speed : List.of(1000L, 4000L, 2000L)) {
			results.add(Measure.lock, Contender.redis, new Figure(100 * speed, 10), 300_000);
			results.add(Measure.lock, Contender.clusterboot, new Figure(50 * speed, 20), 300_000);
			results.add(Measure.lock, Contender.baseline, new Figure(150 * speed, 5), 300_000);
		}
		StringWriter out = new StringWriter();
		results.print(List.of(Contender.clusterboot, Contender.redis, Contender.baseline), new PrintWriter(out));
		assertThat(out.toString().lines()).containsSubsequence(
				"| measure | Cluster Boot | Redis | ratio | ratio of the baseline |",
				"| free lock, µs | 100 | 200 | 0.50 (0.50 to 0.50) | 1.50 (1.50 to 1.50) |",
				"| measure | Cluster Boot | baseline | ratio |", "| free lock, µs | 100 | 300 | 0.33 (0.33 to 0.33) |",
				"| `lock` | 15.0 | 30.0 | 60.0 |");
	}

}
