package io.clusterboot.simulator.schedule;

import java.util.Map;

import io.clusterboot.Evidence;
import io.clusterboot.simulator.schedule.NetworkFault.Direction;
import io.clusterboot.simulator.schedule.NetworkFault.Traffic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ScheduleReader} and {@link ScheduleWriter}.
 */
class ScheduleReaderTests {

	private static final String EVERYTHING = """
			name: everything
			description: One of each
			nodes: 10
			sizes: [20, 100]
			seed-nodes: "[0-1]"
			started: "[0-8]"
			started-scatter: 50ms
			minutes: 5
			measure-from: 10s
			measure-until: 20s
			wire: false
			loopback: true
			settings:
			  clusterboot:
			    quorum: { mode: none }
			  clusterboot.failure-detector.heartbeat-interval: 500ms
			node-settings:
			  - nodes: 3
			    seed-nodes: 0
			    settings: { clusterboot.roles: "web,worker" }
			groups:
			  sick: random 10%
			  well: not sick
			faults:
			  - start: 9
			    at: 5s
			  - crash: sick
			    over: 2s
			    at: 10s
			    every: 1m
			    times: 3
			  - restart: [4-5, 7]
			    after: 300ms
			    leaves: true
			    at: 20s
			  - restart: 8
			    leaves: true
			    seed-nodes: "[1-3]"
			    settings:
			      clusterboot.failure-detector: { observers: 5 }
			    at: 25s
			  - leave: 6
			    scatter: 100ms
			    at: 30s
			  - down: 7
			    by: leader
			    at: 40s
			  - pause: 8
			    at: 50s
			    for: 5s
			  - slow: 1
			    per-input: 20ms
			    at: 50s
			    for: 5s
			  - stall: well
			    min: 500ms
			    max: 5s
			    min-gap: 1s
			    max-gap: 4s
			    at: 50s
			  - clock-jump: all
			    by: -1h
			    at: 50s
			  - replay: 7
			    at: 50s
			  - cut: "[0%-40%]"
			    at: 60s
			    for: 10s
			    every: 20s
			  - cut: 1
			    direction: in
			    refuses: true
			    at: 60s
			  - proxy: 2
			    silent: true
			    at: 60s
			    for: 10s
			  - take-over: 0
			    at: 60s
			  - loss: sick
			    with: seeds
			    direction: out
			    rate: 12.5%
			    at: 60s
			  - delay: all
			    min: 10ms
			    max: 2s
			    at: 60s
			  - resets: random 2 of not [0-4]
			    mean: 20s
			    at: 60s
			  - slow-receiver: 2
			    bytes-per-second: 1KB
			    at: 60s
			expectations:
			  - agreed: running except sick
			    at: 20s
			    within: 5s
			  - members: "[0-8]"
			    at: 20s
			  - removed: 6
			    at: end
			    within: 10s
			  - stopped: 6
			    at: end
			  - unreachable: none
			    at: 20s
			  - suspected: 1
			    evidence: link
			    at: 20s
			  - clusters: 1
			    at: end
			  - primary: well
			    at: end
			  - statuses: [UP, weakly-up]
			    of: 1
			    at: end
			  - never-unreachable: well
			    seen-by: well
			  - never-downed: well
			    from: 10s
			    until: 1m
			  - downed: 7
			  - never-reports-unreachable: 8
			  - max-detection-steps: 1
			    of: sick
			  - max-leaderless: 5s
			  - max-agreement-time: 5s
			  - max-detection-time: 6s
			  - max-queue: 1MB
			  - max-distinct-sizes: 20
			""";

	@Test
	void readsAndWritesEveryFaultAndExpectation() {
		Schedule schedule = ScheduleReader.read(EVERYTHING);
		assertThat(schedule.faults()).hasSize(19);
		assertThat(schedule.expectations()).hasSize(19);
		String written = ScheduleWriter.write(schedule);
		assertThat(ScheduleReader.read(written)).as(written).isEqualTo(schedule);
	}

	@Test
	void aFaultForOtherNodesKeepsItsOtherFields() {
		Selector other = Selector.parse("[1, 3]");
		assertThat(ScheduleReader.read(EVERYTHING).faults()).extracting(TimedFault::fault).allSatisfy((fault) -> {
			assertThat(fault.on(other).nodes()).isEqualTo(other);
			assertThat(fault.on(other).on(fault.nodes())).isEqualTo(fault);
		});
	}

	@Test
	void readsAllFields() {
		Schedule schedule = ScheduleReader.read(EVERYTHING);
		assertThat(schedule.millis()).isEqualTo(300_000);
		assertThat(schedule.loopback()).isTrue();
		assertThat(schedule.measureFrom()).isEqualTo(10_000);
		assertThat(schedule.measureUntil()).isEqualTo(20_000);
		assertThat(schedule.startSpread()).isEqualTo(new Spread(50, true));
		assertThat(schedule.settings()).isEqualTo(
				Map.of("clusterboot.quorum.mode", "none", "clusterboot.failure-detector.heartbeat-interval", "500ms"));
		assertThat(schedule.nodeSettings()).containsExactly(
				new NodeSettings(new Selector("3"), new Selector("0"), Map.of("clusterboot.roles", "web,worker")));
		assertThat(schedule.faults())
			.contains(
					new TimedFault(new NodeFault.Crash(new Selector("sick"), new Spread(2000, false)), 10_000, 0,
							60_000, 3),
					TimedFault.once(
							new NetworkFault.Cut(new Traffic(new Selector("1"), Selector.OTHERS, Direction.IN), true),
							60_000, 0),
					TimedFault.once(new NodeFault.Proxy(new Selector("2"), true), 60_000, 10_000),
					TimedFault.once(new NodeFault.Restart(new Selector("[4-5, 7]"), 300, true, Spread.NONE), 20_000, 0),
					TimedFault.once(new NodeFault.Restart(new Selector("8"), 0, true, Spread.NONE,
							new Selector("[1-3]"), Map.of("clusterboot.failure-detector.observers", "5")), 25_000, 0),
					TimedFault.once(
							new NetworkFault.Loss(
									new Traffic(new Selector("sick"), new Selector("seeds"), Direction.OUT), 0.125),
							60_000, 0));
		assertThat(schedule.expectations()).contains(
				TimedExpectation.at(new StateExpectation.Agreed(new Selector("running except sick")), 20_000, 5000),
				TimedExpectation.at(new StateExpectation.Suspected(new Selector("1"), Evidence.LINK), 20_000, 0),
				new TimedExpectation(new IntervalExpectation.NeverDowned(new Selector("well")), 10_000, 0, 60_000),
				TimedExpectation.at(new StateExpectation.Primary(new Selector("well")), TimedExpectation.END, 0));
	}

	@Test
	void appliesDefaults() {
		Schedule schedule = ScheduleReader.read("name: small");
		assertThat(schedule).isEqualTo(Schedule.withoutFaults("small", 5, 60_000));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			crash: 1, at: 5x                       | line 4: at: '5x' is not a duration
			crash: 1                               | line 4: 'at' is missing
			crash: 7, at: 5s                       | line 4: node 7 of '7' does not exist, there are 5
			crash: sick, at: 5s                    | line 4: 'sick' is neither one of
			crash: '[3-1]', at: 5s                 | line 4: crash: '3-1' in [3-1] is neither a number
			crash: 1, at: 5s, colour: red          | line 4: 'colour' is unknown
			crash: 1, at: 5s, for: 2s              | line 4: 'crash' happens at one moment
			crash: 1, leave: 1, at: 5s             | line 4: an item must hold one fault
			explode: 1, at: 5s                     | line 4: no fault found in [explode, at]
			cut: 1, at: 5s, direction: up          | line 4: direction: 'up' is not one of [both, out, in]
			cut: 1, at: 5s, for: 9s, every: 5s     | line 4: a repeated fault needs a 'for'
			cut: 1, at: 5s, times: 5               | line 4: 'times' needs 'every'
			loss: 1, at: 5s, rate: 120%            | line 4: rate: '120%' is not a percentage between 0% and 100%
			loss: 1, at: 5s                        | line 4: 'rate' is missing
			delay: 1, at: 5s, min: 2s, max: 1s     | line 4: the minimum, 2s, is above the maximum, 1s
			pause: 1, at: -5s                      | line 4: at: '-5s' must not be negative
			pause: 1, at: 2m                       | is planned for 2m, but the run ends after 1m
			crash: '', at: 5s                      | line 4: 'crash' needs a value
			restart: 1, at: 5s, over: 1s, scatter: 1s | line 4: use either 'over' (in order) or 'scatter'
			slow-receiver: 1, at: 5s, bytes-per-second: fast | line 4: bytes-per-second: 'fast' is not a size
			""", quoteCharacter = '"')
	void reportsTheLineOfAnInvalidFault(String fault, String message) {
		String yaml = "name: wrong\nnodes: 5\nfaults:\n  - { " + fault + " }\n";
		assertThatExceptionOfType(InvalidScheduleException.class).isThrownBy(() -> ScheduleReader.read(yaml))
			.withMessageContaining(message.trim());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			agreed: all                            | line 4: 'at' is missing
			agreed: others, at: 5s                 | line 4: 'others' refers to the other end of a fault
			agreed: all, at: 2m                    | is planned for 2m, but the run ends after 1m
			clusters: many, at: 5s                 | line 4: clusters: 'many' is not a number
			primary: 7, at: 5s                     | line 4: node 7 of '7' does not exist
			statuses: [HAPPY], of: 1, at: 5s       | line 4: statuses: 'HAPPY' is not one of [joining
			suspected: 1, evidence: rumour, at: 1s | line 4: evidence: 'rumour' is not one of [link
			happy: all, at: 5s                     | line 4: no expectation found in [happy, at]
			never-downed: all, at: 5s                | line 4: 'at' is unknown
			""", quoteCharacter = '"')
	void reportsTheLineOfAnInvalidExpectation(String expectation, String message) {
		String yaml = "name: wrong\nnodes: 5\nexpectations:\n  - { " + expectation + " }\n";
		assertThatExceptionOfType(InvalidScheduleException.class).isThrownBy(() -> ScheduleReader.read(yaml))
			.withMessageContaining(message.trim());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					nodes: 5                                        | line 1: 'name' is missing
					name: x\\nname: y                               | line 2
					name: x\\nnodes: 0                              | 'nodes' must be between 1 and 20000
					name: x\\nduration: 0s                          | 'duration' must be more than 0
					name: x\\nmeasure-from: 9s\\nmeasure-until: 9s  | 'measure-until' must be later than 'measure-from'
					name: x\\nfaults: crash                         | line 2: 'faults' must be a list
					name: x\\nfaults: [crash]                       | line 2: every item of 'faults' is a mapping
					name: x\\nsettings: none                        | line 2: 'settings' is a mapping
					name: x\\nsettings: {cluster.colour: red}       | line 2: cluster.colour: the simulator has no such setting
					name: x\\nsettings: {clusterboot.min-members: many} | line 2: clusterboot.min-members: 'many' is not a number
					name: x\\nwire: perhaps                         | line 2: wire: 'perhaps' is neither true nor false
					name: x\\nspeed: 5                              | line 2: 'speed' is unknown
					name: [x                                        | invalid YAML
					- just a list                                   | a schedule must be a mapping
					""",
			quoteCharacter = '"')
	void reportsTheLineOfAnInvalidField(String yaml, String message) {
		assertThatExceptionOfType(InvalidScheduleException.class)
			.isThrownBy(() -> ScheduleReader.read(yaml.trim().replace("\\n", "\n")))
			.withMessageContaining(message.trim());
	}

	@Test
	void rejectsASmallerClusterThatLacksASelectedNode() {
		Schedule schedule = ScheduleReader.read("name: x\nnodes: 10\nfaults:\n  - {crash: 9, at: 5s}\n");
		assertThatExceptionOfType(InvalidScheduleException.class).isThrownBy(() -> schedule.withNodes(5))
			.withMessageContaining("node 9 of '9' does not exist, there are 5");
		assertThat(schedule.withNodes(100).seedNodes()).isEqualTo(new Selector("[0-2]"));
	}

	@Test
	void laterSettingsReplaceEarlierOnesRegardlessOfTheirNotation() {
		Schedule schedule = ScheduleReader.read("name: x\nsettings: {clusterboot.downing.stable-after: 5s}")
			.withSettings(Map.of("clusterboot.downing.stableAfter", "9s"));
		assertThat(schedule.settings()).isEqualTo(Map.of("clusterboot.downing.stableAfter", "9s"));
	}

}
