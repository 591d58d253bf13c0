package io.clusterboot.simulator.run;

import java.util.ArrayList;
import java.util.List;

import io.clusterboot.simulator.schedule.ScheduleReader;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests what the members observe of the faults that {@link FaultInjector} injects.
 */
class FaultInjectorTests {

	@Test
	void aRefusingCutMakesARunningMemberSeemCrashed() {
		assertPasses("""
				faults:
				  - { cut: 2, refuses: true, at: 10s, for: 5s }
				expectations:
				  - { suspected: 2, evidence: crashed, at: 10s, within: 1s }
				  - { agreed: all, at: 15s, within: 15s }
				""");
	}

	@Test
	void aOneWayRefusingCutRefusesOnlyTheConnectionsInItsDirection() {
		String lateJoin = """
				seed-nodes: 0
				started: "[0-1]"
				faults:
				  - { cut: 2, refuses: true, direction: %s, at: 5s }
				  - { start: 2, at: 10s }
				expectations:
				  - { members: all, at: 10s, within: 1s }
				""";
		assertPasses(lateJoin.formatted("in"));
		assertThat(violations(lateJoin.formatted("out"))).hasSize(1);
	}

	@Test
	void aProxyHidesThatAProcessHasCrashed() {
		String crash = """
				faults:
				  - { proxy: %s, silent: %s, at: 5s }
				  - { crash: 2, at: 10s }
				expectations:
				  - { unreachable: 2, at: 10s, within: 10s }
				  - { suspected: 2, evidence: crashed, at: 10s, within: 10s }
				""";
		assertPasses(crash.formatted(1, false));
		for (boolean silent : List.of(false, true)) {
			assertThat(violations(crash.formatted(2, silent))).singleElement().asString().contains("crashed");
		}
	}

	@Test
	void onlyASilentProxyKeepsTheLinksToACrashedProcessOpen() {
		assertThat(traceOfCrashBehindProxy(false)).anyMatch((line) -> line.matches(".*-> n2 +Hello.*"));
		assertThat(traceOfCrashBehindProxy(true)).noneMatch((line) -> line.matches(".*-> n2 +Hello.*"));
	}

	private static List<String> traceOfCrashBehindProxy(boolean silent) {
		List<String> lines = new ArrayList<>();
		Simulation.runWithTrace(ScheduleReader.read("""
				name: proxy
				nodes: 3
				duration: 11s
				faults:
				  - { proxy: 2, silent: %s, at: 10s }
				  - { crash: 2, at: 10s }
				""".formatted(silent)), 1, lines::add);
		return lines.stream().takeWhile((line) -> !line.contains("end of")).toList();
	}

	@Test
	void aTakeOverGivesAMinorityALeader() {
		assertPasses("""
				faults:
				  - { crash: "[0-1]", at: 10s }
				  - { take-over: 2, at: 20s }
				expectations:
				  - { primary: none, at: 19s }
				  - { primary: 2, at: 20s, within: 5s }
				""");
	}

	@Test
	void votesOfCrashedNodesExpireAtOnceOnLoopback() {
		String crash = """
				loopback: %s
				faults:
				  - { crash: "[0-1]", at: 10s }
				expectations:
				  - { primary: %s, at: 28s }
				""";
		assertPasses(crash.formatted(true, 2));
		assertPasses(crash.formatted(false, "none"));
	}

	private static void assertPasses(String fields) {
		assertThat(violations(fields)).isEmpty();
	}

	private static List<Violation> violations(String fields) {
		return Simulation.run(ScheduleReader.read("name: faults\nnodes: 3\nduration: 30s\n" + fields), 1).violations();
	}

}
