package io.clusterboot.simulator.cli;

import java.nio.file.Path;
import java.util.Map;

import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.simulator.scenario.Scenario;
import io.clusterboot.simulator.schedule.Schedule;
import io.clusterboot.simulator.schedule.SettingsBinder;
import org.jspecify.annotations.Nullable;

/**
 * The options of the run command that determine the schedule.
 *
 * @param scenario the scenario
 * @param file the file of the schedule, or null for a named scenario
 * @param nodes the number of nodes; 0 for the default
 * @param millis the length in virtual ms; 0 for the default
 * @param settings the properties of all nodes
 */
record RunRequest(Scenario scenario, @Nullable Path file, int nodes, long millis, Map<String, String> settings) {

	Schedule schedule(long seed) {
		Schedule schedule = this.scenario.schedule(seed, this.nodes, this.millis).withSettings(this.settings);
		// reject invalid settings before the run
		SettingsBinder.apply(ClusterSettings.builder().build(), schedule.settings());
		return schedule;
	}

	/** Returns the command that reproduces the run. */
	String reproduce(long seed) {
		StringBuilder line = new StringBuilder("java -jar testing/cluster-simulator/target/cluster-simulator.jar run ")
			.append((this.file != null) ? "--file " + this.file : this.scenario.name());
		if (this.nodes > 0) {
			line.append(" --nodes ").append(this.nodes);
		}
		line.append(" --seed ").append(seed);
		if (this.millis > 0) {
			double minutes = this.millis / 60_000.0;
			line.append(" --minutes ")
				.append((minutes == Math.rint(minutes)) ? String.valueOf((long) minutes) : minutes);
		}
		this.settings.forEach((name, value) -> line.append(" --set ").append(name).append('=').append(quoted(value)));
		return line.toString();
	}

	private static String quoted(String value) {
		return value.matches("[\\w.:,%-]*") ? value : "'" + value.replace("'", "'\\''") + "'";
	}

}
