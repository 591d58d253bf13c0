package io.clusterboot.benchmarks.local;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Command;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link Comparison}. */
class ComparisonTests {

	private final List<String> closed = new ArrayList<>();

	@Test
	void dividesTheFirstSystemByTheOtherWithoutTheWarmUp() {
		assertThat(Output.of(new Sample(), "ratio", "--system=slow,fast")).singleElement().satisfies((line) -> {
			assertThat(line.path("against").asString()).isEqualTo("fast");
			assertThat(line.at("/ratio/mean").asDouble()).isEqualTo(0.25);
		});
		assertThat(this.closed).containsExactly("fast", "slow");
	}

	@Test
	void closesTheSystemsAndPrintsNoRatioAfterAFailure() {
		StringWriter out = new StringWriter();
		assertThat(execute(out, "--system=fast,broken")).isOne();
		assertThat(out.toString()).contains("Wrong answer").doesNotContain("\"ratio\"");
		assertThat(this.closed).containsExactly("broken", "fast");
	}

	@Test
	void rejectsAnUnknownSystem() {
		StringWriter out = new StringWriter();
		assertThat(execute(out, "--system=other")).isEqualTo(2);
		assertThat(out.toString()).contains("--system must be among [fast, slow, broken]");
	}

	private int execute(StringWriter out, String argument) {
		return new CommandLine(new Sample()).setOut(new PrintWriter(out))
			.setErr(new PrintWriter(out))
			.execute(argument);
	}

	@Command(name = "sample")
	private final class Sample extends Comparison {

		Sample() {
			super(List.of("fast", "slow", "broken"), 2, 3, 1);
		}

		@Override
		protected Contender start(String system) {
			closeAtEnd(() -> ComparisonTests.this.closed.add(system));
			return (duration, warmup) -> {
				if (system.equals("broken")) {
					throw new IllegalStateException("Wrong answer");
				}
				return Map.of("rate", (system.equals("fast") && !warmup) ? 400L : 100L);
			};
		}

	}

}
