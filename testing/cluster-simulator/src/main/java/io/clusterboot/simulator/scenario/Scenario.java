package io.clusterboot.simulator.scenario;

import java.util.List;

import io.clusterboot.simulator.random.RandomSchedules;
import io.clusterboot.simulator.schedule.Schedule;

/**
 * A named schedule, or a named generator of schedules.
 *
 * @param name the name
 * @param description what the scenario shows, in one line
 * @param nodes the default number of nodes, or 0 if it depends on the seed
 * @param sizes other useful numbers of nodes
 * @param isRandom whether each seed has its own schedule
 * @param source provides the schedules
 */
public record Scenario(String name, String description, int nodes, List<Integer> sizes, boolean isRandom,
		Source source) {

	/**
	 * Creates a scenario with one schedule for all seeds.
	 * @param schedule the schedule
	 * @return the scenario
	 */
	public static Scenario fixed(Schedule schedule) {
		return new Scenario(schedule.name(), schedule.description(), schedule.nodes(), schedule.sizes(), false,
				(name, seed, nodes, millis) -> resized(schedule, nodes, millis));
	}

	private static Schedule resized(Schedule schedule, int nodes, long millis) {
		Schedule sized = (nodes > 0) ? schedule.withNodes(nodes) : schedule;
		boolean measures = sized.measureFrom() > 0;
		sized = sized.withWire(sized.wire() && (measures || sized.nodes() <= Schedule.MAX_ENCODED_NODES));
		return (millis > 0) ? sized.withMillis(millis) : sized;
	}

	/** Creates a scenario with a different random schedule for each seed. */
	static Scenario random(String name, String description, Source source) {
		return new Scenario(name, description, 0, List.of(), true, source);
	}

	/**
	 * Returns the schedule to run.
	 * @param seed the seed of the run
	 * @param nodes the number of nodes; 0 for the default
	 * @param millis the length in virtual ms; 0 for the default
	 * @return the schedule
	 */
	public Schedule schedule(long seed, int nodes, long millis) {
		long length = (millis == 0 && this.isRandom) ? RandomSchedules.MILLIS : millis;
		return this.source.schedule(this.name, seed, nodes, length);
	}

	/** Provides the schedule of a run. */
	@FunctionalInterface
	public interface Source {

		Schedule schedule(String name, long seed, int nodes, long millis);

	}

}
