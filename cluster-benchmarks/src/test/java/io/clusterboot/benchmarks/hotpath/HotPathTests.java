package io.clusterboot.benchmarks.hotpath;

import org.junit.jupiter.api.Test;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.VerboseMode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that each benchmark runs.
 */
class HotPathTests {

	@Test
	void runsEveryBenchmark() throws RunnerException {
		System.setProperty("jmh.ignoreLock", "true");
		Options options = new OptionsBuilder().include(JmhCommand.benchmarks(""))
			.mode(Mode.SingleShotTime)
			.forks(0)
			.warmupIterations(0)
			.measurementIterations(1)
			.param("members", "10")
			.verbosity(VerboseMode.SILENT)
			.shouldFailOnError(true)
			.build();
		assertThat(new Runner(options).run()).extracting((result) -> result.getParams().getBenchmark())
			.hasSize(5)
			.anyMatch((name) -> name.endsWith("NodeBenchmark.idleSecond"))
			.anyMatch((name) -> name.endsWith("RouterBenchmark.consistentHashOfText"));
	}

}
