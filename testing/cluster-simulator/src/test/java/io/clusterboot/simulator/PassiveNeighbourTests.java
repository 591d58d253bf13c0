package io.clusterboot.simulator;

import io.clusterboot.simulator.run.Result;
import io.clusterboot.simulator.run.Simulation;
import io.clusterboot.simulator.schedule.ScheduleReader;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a cluster in which most neighbours are passive is cheap, and still detects
 * failures in the usual time.
 */
class PassiveNeighbourTests {

	@Test
	void anIdleNodeSendsAboutThreeFramesASecond() {
		assertThat(run("duration: 60s\nmeasure-from: 20s").framesPerNodePerSecond()).isBetween(2.0, 3.3);
	}

	@Test
	void allMembersDetectAWholeSplitWithinFiveSeconds() {
		Result result = run("""
				duration: 32s
				faults:
				  - cut: "[0%-50%]"
				    at: 25s
				    for: 1m
				""");
		assertThat(result.detectionMillis()).isBetween(3500L, 5000L);
	}

	@Test
	void aPauseOfThreeSecondsMakesNoMemberUnreachable() {
		Result result = run("""
				duration: 35s
				faults:
				  - pause: 7
				    at: 25s
				    for: 3s
				""");
		assertThat(result.falsePositives()).isZero();
		assertThat(result.detectionMillis()).isZero();
	}

	@Test
	void aBriefPauseOfOneMemberHardlyDelaysTheDetectionOfAnother() {
		Result result = run("""
				duration: 30s
				faults:
				  - pause: 3
				    at: 6s
				    for: 2s
				  - pause: 7
				    at: 18s
				    for: 1m
				""");
		assertThat(result.detectionMillis()).isBetween(3500L, 5500L);
	}

	private static Result run(String yaml) {
		Result result = Simulation.run(ScheduleReader.read("name: test\ndescription: A test\nnodes: 16\n" + yaml), 1);
		assertThat(result.violations()).isEmpty();
		return result;
	}

}
