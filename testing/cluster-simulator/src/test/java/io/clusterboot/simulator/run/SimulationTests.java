package io.clusterboot.simulator.run;

import io.clusterboot.simulator.schedule.Schedule;
import io.clusterboot.simulator.schedule.ScheduleReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.withinPercentage;

/**
 * Tests for {@link Simulation}, its checks of expectations and its measurements.
 */
class SimulationTests {

	private static final String FAULTS = """
			name: planted
			nodes: 5
			duration: 1m
			groups:
			  target: 4
			faults:
			  - crash: target
			    at: 20s
			expectations:
			""";

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			agreed: '[0-3]', at: 20s, within: 10s
			agreed: running, at: end
			members: '[0-3]', at: 30s
			removed: target, at: 20s, within: 10s
			stopped: target, at: 21s
			unreachable: target, at: 20s, within: 1s
			unreachable: none, at: 15s
			clusters: 1, at: end
			primary: '[0-3]', at: 30s
			statuses: [UP, DOWN], of: target, at: 20100ms
			never-unreachable: not target
			never-unreachable: target, until: 19s
			never-unreachable: target, seen-by: target
			never-downed: not target
			downed: target
			max-rejoins: 0, of: all
			max-out-of-service: 1s
			never-reports-unreachable: target
			max-detection-steps: 1, of: target
			max-leaderless: 5s, from: 10s
			max-agreement-time: 5s
			max-detection-time: 1s
			max-queue: 1MB
			max-distinct-sizes: 5
			""", quoteCharacter = '"')
	@Tag("slow")
	void passesWhenTheExpectationIsMet(String expectation) {
		assertThat(play(expectation).violations()).isEmpty();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			agreed: all, at: 20s, within: 5s               | not within 5s: 5 of 5 nodes do not agree
			members: all, at: 30s                          | node 0, 1, 2 and 2 more lists other members
			removed: '[3-4]', at: 30s                      | node 3 is still listed
			stopped: '[3-4]', at: 30s                      | node 3 still runs
			unreachable: target, at: 15s                   | node 0, 1, 2 and 1 more considers other nodes unreachable
			suspected: 3, at: 15s                          | node 3 is not suspected
			clusters: 2, at: end                           | the number of clusters is 1
			primary: target, at: 30s                       | the nodes that act are [0]
			primary: none, at: 30s                         | the nodes that act are [0]
			statuses: [LEAVING], of: 3, at: 30s            | node 3 is not listed, or has another status
			never-unreachable: all                         | considers [
					downed: 3                                      | not downed: [3], downed unexpectedly: [4]
			max-detection-steps: 0, of: target                         | in step 1
					max-agreement-time: 1ms                                 | ms until agreement:
			max-detection-time: 1ms                                 | ms until detection:
			max-queue: 10B                                     | bytes waiting on a link:
			max-distinct-sizes: 1                                       | different cluster sizes seen:
			""", quoteCharacter = '"')
	@Tag("slow")
	void reportsAnExpectationThatIsNotMet(String expectation, String message) {
		Result result = play(expectation);
		assertThat(result.passed()).as(expectation).isFalse();
		assertThat(result.violations()).singleElement()
			.satisfies((violation) -> assertThat(violation.toString()).contains(message.trim()));
	}

	private static Result play(String expectation) {
		return Simulation.run(ScheduleReader.read(FAULTS + "  - { " + expectation + " }\n"), 1);
	}

	@Test
	void aClusterWithAPausedLeaderIsLeaderless() {
		String yaml = "name: x\nfaults:\n  - {pause: 0, at: 20s, for: 10s}\nexpectations:\n  - {from: 10s, max-leaderless: ";
		assertThat(Simulation.run(ScheduleReader.read(yaml + "3s}\n"), 1).violations()).isEmpty();
		assertThat(Simulation.run(ScheduleReader.read(yaml + "1s}\n"), 1).violations()).singleElement()
			.satisfies((violation) -> assertThat(violation.message()).startsWith("ms without an acting leader: "));
	}

	@Test
	void measuresTimesWithoutLeaderAndOutOfServiceFromTheFirstFault() {
		Result result = Simulation.run(ScheduleReader.read("""
				name: half restarts
				nodes: 4
				faults:
				  - { restart: "[0-1]", after: 5s, at: 20s }
				"""), 1);
		assertThat(result.withoutLeaderMillis()).isBetween(5000L, 8000L);
		assertThat(result.outOfServiceMillis()).isBetween(1L, 5000L);
		Result quiet = Simulation.run(Schedule.withoutFaults("quiet", 3, 10_000), 1);
		assertThat(quiet.withoutLeaderMillis()).as("while the cluster forms").isBetween(1L, 3000L);
	}

	@Test
	void restartsWithOtherSettings() {
		Result result = Simulation.run(ScheduleReader.read("""
				name: another name
				nodes: 4
				faults:
				  - { restart: 3, seed-nodes: 3, settings: { clusterboot.name: other }, at: 10s }
				expectations:
				  - { clusters: 1, at: 10s }
				  - { clusters: 2, at: 20s }
				  - { agreed: "[0-2]", at: 20s }
				"""), 1);
		assertThat(result.violations()).isEmpty();
	}

	@Test
	void reportsANodeThatRejoins() {
		String yaml = "name: x\nfaults:\n  - {down: 3, by: 1, at: 20s}\nexpectations:\n  - {max-rejoins: 0, of: ";
		assertThat(Simulation.run(ScheduleReader.read(yaml + "not 3}\n"), 1).violations()).isEmpty();
		assertThat(Simulation.run(ScheduleReader.read(yaml + "all}\n"), 1).violations()).singleElement()
			.satisfies((violation) -> assertThat(violation.message()).isEqualTo("rejoins of node 3: 1, limit 0"));
	}

	@Test
	void reportsADownedMember() {
		String yaml = "name: x\nfaults:\n  - {down: 3, by: 1, at: 20s}\nexpectations:\n  - never-downed: ";
		assertThat(Simulation.run(ScheduleReader.read(yaml + "not 3\n"), 1).violations()).isEmpty();
		assertThat(Simulation.run(ScheduleReader.read(yaml + "[3]\n"), 1).violations()).singleElement()
			.satisfies((violation) -> assertThat(violation.message()).contains("n00003:7946", "was downed"));
	}

	@Test
	void reportsAMemberThatReportsOthersAsUnreachable() {
		Result result = Simulation.run(ScheduleReader.read("""
				name: reporter
				nodes: 5
				faults:
				  - cut: 4
				    at: 20s
				    for: 8s
				expectations:
				  - never-reports-unreachable: "[0-3]"
				"""), 1);
		assertThat(result.violations()).singleElement()
			.satisfies((violation) -> assertThat(violation.message()).contains("reports n00004:7946"));
	}

	@Test
	void isReproducibleFromTheSeed() {
		Schedule schedule = ScheduleReader.read(FAULTS);
		Result first = Simulation.run(schedule, 7);
		Result again = Simulation.run(schedule, 7);
		assertThat(again.hash()).isEqualTo(first.hash());
		assertThat(again.events()).isEqualTo(first.events());
		assertThat(Simulation.run(schedule, 8).hash()).isNotEqualTo(first.hash());
		assertThat(Simulation.runWithTrace(schedule, 7, new StringBuilder()::append).hash()).isEqualTo(first.hash());
	}

	@Test
	void measuresDetectionAndAgreementOfACrash() {
		Result result = Simulation.run(ScheduleReader.read(FAULTS), 1);
		assertThat(result.detectionMillis()).isBetween(1L, 1000L);
		assertThat(result.agreementMillis()).isBetween(2000L, 4000L);
		assertThat(result.virtualSeconds()).isEqualTo(60);
		assertThat(result.bytesPerNodePerSecond()).isPositive();
		assertThat(result.framesPerNodePerSecond()).isPositive();
		assertThat(result.maxQueueBytes()).isPositive();
		assertThat(result.distinctSizesSeen()).isBetween(1, 5);
	}

	@Test
	void returnsTheOutcomeOfEachFault() {
		Result result = Simulation.run(ScheduleReader.read("""
				name: incidents
				nodes: 6
				started: "[0-4]"
				started-over: 1s
				faults:
				  - { start: 5, at: 10s }
				  - { crash: 4, at: 20s }
				  - { delay: 3, min: 1ms, max: 2ms, at: 29s, for: 1s }
				  - { cut: 3, at: 30s, for: 10s }
				  - { pause: "[1-2]", at: 59s }
				"""), 1);
		assertThat(result.incidents()).extracting(FaultOutcome::what, FaultOutcome::atMillis, FaultOutcome::nodes)
			.containsExactly(tuple("start", 0L, 5), tuple("start", 10_000L, 1), tuple("crash", 20_000L, 1),
					tuple("delay", 29_000L, 1), tuple("cut", 30_000L, 1), tuple("pause", 59_000L, 2));
		assertThat(result.incidents().get(0).agreementMillis()).isBetween(800L, 4000L);
		assertThat(result.incidents().get(0).detectionMillis()).isNull();
		assertThat(result.incidents().get(1).agreementMillis()).isBetween(1L, 2000L);
		assertThat(result.incidents().get(2).agreementMillis()).isBetween(2000L, 4000L);
		assertThat(result.incidents().get(2).detectionMillis()).isBetween(1L, 1000L);
		assertThat(result.incidents().get(3).detectionMillis()).isNull();
		assertThat(result.incidents().get(4).detectionMillis()).isBetween(4000L, 6500L);
		assertThat(result.incidents().get(4).agreementMillis()).isNull();
		assertThat(result.incidents().get(5).detectionMillis()).as("not detected until the end").isNull();
	}

	@Test
	void measuresTheAgreementIfTheLeavingNodeEndsLast() {
		Result result = Simulation.run(ScheduleReader.read("""
				name: slow-leave
				faults:
				  - { delay: 4, min: 200ms, max: 200ms, at: 19s, for: 20s }
				  - { leave: 4, at: 20s }
				"""), 1);
		assertThat(result.incidents().get(2).agreementMillis()).isBetween(1L, 5000L);
	}

	@Test
	void measuresTheDetectionOfAPausedNode() {
		Result result = Simulation.run(ScheduleReader.read("name: x\nfaults:\n  - {pause: 4, at: 20s, for: 10s}\n"), 1);
		assertThat(result.detectionMillis()).isBetween(4000L, 6500L);
	}

	@Test
	void ignoresAPauseThatIsNotDetected() {
		Result result = Simulation.run(ScheduleReader.read("name: x\nfaults:\n  - {pause: 4, at: 20s, for: 2s}\n"), 1);
		assertThat(result.detectionMillis()).isZero();
	}

	@Test
	void measuresTrafficFromTheConfiguredTime() {
		String yaml = "name: x\nduration: 2m\nmeasure-from: ";
		double all = Simulation.run(ScheduleReader.read(yaml + "0s"), 1).framesPerNodePerSecond();
		double idle = Simulation.run(ScheduleReader.read(yaml + "1m"), 1).framesPerNodePerSecond();
		assertThat(idle).isPositive().isLessThan(all);
	}

	@Test
	void measuresTrafficUntilTheConfiguredTime() {
		String yaml = "name: x\nduration: 1m\nmeasure-from: 30s\nmeasure-until: 40s\n";
		Result quiet = Simulation.run(ScheduleReader.read(yaml), 1);
		Result disturbed = Simulation.run(ScheduleReader.read(yaml + "faults:\n  - {crash: '[3-4]', at: 40s}\n"), 1);
		assertThat(disturbed.framesPerNodePerSecond()).isPositive().isEqualTo(quiet.framesPerNodePerSecond());
		assertThat(disturbed.bytesPerNodePerSecond()).isPositive().isEqualTo(quiet.bytesPerNodePerSecond());
	}

	@Test
	@Tag("slow")
	void measuresTheSameBytesWhenEncodingIsLimitedToTheMeasurement() {
		String yaml = "name: x\nduration: 12s\nmeasure-from: 9s\nmeasure-until: 12s\nnodes: ";
		double all = Simulation.run(ScheduleReader.read(yaml + "200"), 1).bytesPerNodePerSecond();
		double some = Simulation.run(ScheduleReader.read(yaml + "201"), 1).bytesPerNodePerSecond();
		assertThat(some).isCloseTo(all, withinPercentage(10));
	}

	@Test
	void countsNoBytesWithoutEncoding() {
		Result result = Simulation.run(ScheduleReader.read("name: x\nwire: false"), 1);
		assertThat(result.bytesPerNodePerSecond()).isZero();
		assertThat(result.framesPerNodePerSecond()).isPositive();
	}

	@Test
	void appliesSettingsToSingleNodes() {
		Result result = Simulation.run(ScheduleReader.read("""
				name: another cluster
				nodes: 4
				node-settings:
				  - nodes: 3
				    seed-nodes: 3
				    settings: { clusterboot.name: other }
				expectations:
				  - { clusters: 2, at: 20s }
				  - { agreed: "[0-2]", at: 20s }
				"""), 1);
		assertThat(result.violations()).isEmpty();
	}

	@Test
	void aLaterViolationFailsTheResult() {
		Result result = Simulation.run(Schedule.withoutFaults("x", 3, 1000), 1);
		assertThat(result.passed()).isTrue();
		Result failed = result.and(new Violation(5, "not deterministic", "planted"));
		assertThat(failed.passed()).isFalse();
		assertThat(failed.violations()).extracting(Violation::toString)
			.containsExactly("0.005 s: not deterministic: planted");
	}

}
