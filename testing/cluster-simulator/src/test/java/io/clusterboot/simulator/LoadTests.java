package io.clusterboot.simulator;

import java.util.List;

import io.clusterboot.simulator.run.Simulation;
import io.clusterboot.simulator.run.Violation;
import io.clusterboot.simulator.schedule.InvalidScheduleException;
import io.clusterboot.simulator.schedule.ProcessorSettings;
import io.clusterboot.simulator.schedule.Schedule;
import io.clusterboot.simulator.schedule.ScheduleReader;
import io.clusterboot.simulator.schedule.ScheduleWriter;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Shows that schedules with a processor can fail, for the right reason.
 */
class LoadTests {

	private static final String OVERLOAD = """
			name: overload
			nodes: 3
			duration: 70s
			wire: false
			ownership: true
			processor:
			  frame: 1ms
			faults:
			  - overload: all
			    threads: 1000
			    at: 15s
			    for: 20s
			""";

	@Test
	void aScheduleWithAProcessorIsReadAsItWasWritten() {
		Schedule schedule = ScheduleReader.read(OVERLOAD);
		assertThat(schedule.processor()).isEqualTo(new ProcessorSettings(1, 1, 1000, 50_000));
		assertThat(ScheduleReader.read(ScheduleWriter.write(schedule))).isEqualTo(schedule);
	}

	@Test
	void anOverloadNeedsAProcessor() {
		assertThatExceptionOfType(InvalidScheduleException.class)
			.isThrownBy(() -> ScheduleReader.read(OVERLOAD.replace("processor:\n  frame: 1ms\n", "")))
			.withMessageContaining("'overload' needs a 'processor'");
	}

	@Test
	void aHeavyOverloadCostsTheOwnersOnlyWhileItLasts() {
		assertThat(violations(OVERLOAD + """
				expectations:
				  - max-ownerless: 10s
				    from: 15s
				  - idle: all
				    at: 30s
				""")).hasSize(2)
			.anyMatch((kind) -> kind.contains("max-ownerless"))
			.anyMatch((kind) -> kind.contains("idle"));
	}

	@Test
	void aClusterThatStaysBusyAfterALoadViolatesTheRecovery() {
		assertThat(violations("""
				name: expensive-frames
				nodes: 8
				started: "0"
				seed-nodes: "0"
				wire: false
				processor:
				  shared-by: 8
				  frame: 20ms
				faults:
				  - start: all
				    at: 10s
				""")).containsExactly("invariant 17");
	}

	@Test
	void formationsAndChangesOfTheLeaderAreNoticed() {
		assertThat(violations("""
				name: leader-leaves
				nodes: 3
				duration: 20s
				faults:
				  - leave: leader
				    at: 10s
				expectations:
				  - never-forms: 0
				  - never-forms: "[1-2]"
				  - max-leader-changes: 0
				  - max-leader-changes: 1
				""")).containsExactly("expected {never-forms=0}", "expected {max-leader-changes=0}");
	}

	private static List<String> violations(String yaml) {
		return Simulation.run(ScheduleReader.read(yaml), 1).violations().stream().map(Violation::kind).toList();
	}

}
