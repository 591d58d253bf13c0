package io.clusterboot.benchmarks.ownership;

import io.clusterboot.benchmarks.local.Output;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests that the command measures the system that needs no server. */
@Tag("long")
@Tag("turn-ownership")
class LocksCommandTests {

	@Test
	void measuresTheTimeAndTheRate() {
		assertThat(Output.of(new LocksCommand(), "range", "--system=clusterboot", "--warmup-rounds=0", "--rounds=3",
				"--millis=50"))
			.allSatisfy((line) -> assertThat(line.at("/range/min").asLong()).isPositive())
			.extracting((line) -> line.path("measure").asString())
			.containsExactly("medianNanos", "perSecond");
	}

}
