package io.clusterboot.benchmarks.messaging;

import io.clusterboot.benchmarks.local.Output;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests that the command measures two builds. */
@Tag("long")
@Tag("turn-messaging")
class MessagingCommandTests {

	@Test
	void printsARatioForEachMeasure() {
		assertThat(Output.of(new MessagingCommand(), "ratio", "--baseline", System.getProperty("java.class.path"),
				"--warmup-rounds=3", "--rounds=3", "--millis=100"))
			.allSatisfy((line) -> assertThat(line.at("/ratio/mean").asDouble()).isPositive())
			.extracting((line) -> line.path("measure").asString())
			.containsExactly("ask_1", "ask_64", "tell_one_way");
	}

}
