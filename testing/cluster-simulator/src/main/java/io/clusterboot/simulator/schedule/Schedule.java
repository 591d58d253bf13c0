package io.clusterboot.simulator.schedule;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * Describes a run completely, except for its seed. Times are in virtual ms since the
 * start of the run.
 *
 * @param name the name
 * @param description what the run shows, in one line
 * @param nodes the number of nodes, from 1 to 20,000
 * @param sizes other useful numbers of nodes
 * @param seedNodes the seed nodes that are configured at all nodes
 * @param started the nodes that start at the beginning
 * @param startSpread how these starts are spread over time
 * @param millis the length of the run
 * @param measureFrom when to start measuring traffic
 * @param measureUntil when to stop measuring traffic; 0 for the end of the run
 * @param wire whether frames pass the real wire encoding, which is needed to measure
 * bytes
 * @param ownership whether all nodes claim the same singletons and locks
 * @param loopback whether all nodes have loopback addresses
 * @param processor the processors of the nodes; null if work takes no time
 * @param settings the {@code clusterboot.*} properties of all nodes
 * @param nodeSettings the settings of single nodes
 * @param groups groups of nodes by name, selected once at the beginning; a group may
 * refer to those before it
 * @param faults the faults
 * @param expectations the expectations
 */
public record Schedule(String name, String description, int nodes, List<Integer> sizes, Selector seedNodes,
		Selector started, Spread startSpread, long millis, long measureFrom, long measureUntil, boolean wire,
		boolean ownership, boolean loopback, @Nullable ProcessorSettings processor, Map<String, String> settings,
		List<NodeSettings> nodeSettings, Map<String, Selector> groups, List<TimedFault> faults,
		List<TimedExpectation> expectations) {

	/**
	 * In larger clusters frames are encoded only while traffic is measured, because
	 * encoding is slow.
	 */
	public static final int MAX_ENCODED_NODES = 200;

	private static final int MAX_NODES = 20_000;

	/**
	 * Creates a schedule.
	 * @throws InvalidScheduleException if a node or group does not exist, or a time is
	 * after the end of the run
	 */
	public Schedule {
		sizes = List.copyOf(sizes);
		settings = Collections.unmodifiableMap(new LinkedHashMap<>(settings));
		nodeSettings = List.copyOf(nodeSettings);
		groups = Collections.unmodifiableMap(new LinkedHashMap<>(groups));
		faults = List.copyOf(faults);
		expectations = List.copyOf(expectations);
		if (nodes < 1 || nodes > MAX_NODES) {
			throw new InvalidScheduleException("'nodes' must be between 1 and " + MAX_NODES + ", not " + nodes);
		}
		if (millis <= 0) {
			throw new InvalidScheduleException("'duration' must be more than 0");
		}
		if (measureUntil != 0 && measureUntil <= measureFrom) {
			throw new InvalidScheduleException("'measure-until' must be later than 'measure-from'");
		}
		ScheduleValidator.check(nodes, groups, List.of(seedNodes, started), nodeSettings, faults, expectations);
		ScheduleValidator.checkTimes(millis, faults, expectations);
		if (processor == null && faults.stream().anyMatch((timed) -> timed.fault() instanceof NodeFault.Overload)) {
			throw new InvalidScheduleException("'overload' needs a 'processor'");
		}
	}

	/**
	 * Creates a schedule without faults.
	 * @param name the name
	 * @param nodes the number of nodes, of which the first three are seed nodes
	 * @param millis the length of the run
	 * @return the schedule
	 */
	public static Schedule withoutFaults(String name, int nodes, long millis) {
		return new Schedule(name, "", nodes, List.of(), seeds(nodes), Selector.ALL, Spread.NONE, millis, 0, 0, true,
				false, false, null, Map.of(), List.of(), Map.of(), List.of(), List.of());
	}

	static Selector seeds(int nodes) {
		return Selector.parse((nodes < 3) ? "[0-" + (nodes - 1) + "]" : "[0-2]");
	}

	/**
	 * Returns a copy with another number of nodes.
	 * @param count the number of nodes
	 * @return the schedule
	 * @throws InvalidScheduleException if the schedule refers to nodes that no longer
	 * exist
	 */
	public Schedule withNodes(int count) {
		Selector seeds = this.seedNodes.equals(seeds(this.nodes)) ? seeds(count) : this.seedNodes;
		return new Schedule(this.name, this.description, count, this.sizes, seeds, this.started, this.startSpread,
				this.millis, this.measureFrom, this.measureUntil, this.wire, this.ownership, this.loopback,
				this.processor, this.settings, this.nodeSettings, this.groups, this.faults, this.expectations);
	}

	/**
	 * Returns a copy with another length.
	 * @param duration the length in ms
	 * @return the schedule
	 * @throws InvalidScheduleException if a fault or expectation is planned for a later
	 * time
	 */
	public Schedule withMillis(long duration) {
		return new Schedule(this.name, this.description, this.nodes, this.sizes, this.seedNodes, this.started,
				this.startSpread, duration, Math.min(this.measureFrom, duration / 2),
				Math.min(this.measureUntil, duration), this.wire, this.ownership, this.loopback, this.processor,
				this.settings, this.nodeSettings, this.groups, this.faults, this.expectations);
	}

	/**
	 * Returns a copy with additional settings, which take precedence over the settings of
	 * all nodes.
	 * @param more the properties
	 * @return the schedule
	 */
	public Schedule withSettings(Map<String, String> more) {
		Map<String, String> all = new LinkedHashMap<>(this.settings);
		more.forEach((name, value) -> {
			all.keySet().removeIf((old) -> FieldReader.canonical(old).equals(FieldReader.canonical(name)));
			all.put(name, value);
		});
		return new Schedule(this.name, this.description, this.nodes, this.sizes, this.seedNodes, this.started,
				this.startSpread, this.millis, this.measureFrom, this.measureUntil, this.wire, this.ownership,
				this.loopback, this.processor, all, this.nodeSettings, this.groups, this.faults, this.expectations);
	}

	/**
	 * Returns a copy with other seed nodes.
	 * @param seeds the seed nodes
	 * @return the schedule
	 */
	public Schedule withSeedNodes(Selector seeds) {
		return new Schedule(this.name, this.description, this.nodes, this.sizes, seeds, this.started, this.startSpread,
				this.millis, this.measureFrom, this.measureUntil, this.wire, this.ownership, this.loopback,
				this.processor, this.settings, this.nodeSettings, this.groups, this.faults, this.expectations);
	}

	/**
	 * Returns a copy with other nodes that start at the beginning.
	 * @param first the nodes
	 * @return the schedule
	 */
	public Schedule withStarted(Selector first) {
		return new Schedule(this.name, this.description, this.nodes, this.sizes, this.seedNodes, first,
				this.startSpread, this.millis, this.measureFrom, this.measureUntil, this.wire, this.ownership,
				this.loopback, this.processor, this.settings, this.nodeSettings, this.groups, this.faults,
				this.expectations);
	}

	/**
	 * Returns a copy with other settings of single nodes.
	 * @param other the settings
	 * @return the schedule
	 * @throws InvalidScheduleException if a node does not exist
	 */
	public Schedule withNodeSettings(List<NodeSettings> other) {
		return new Schedule(this.name, this.description, this.nodes, this.sizes, this.seedNodes, this.started,
				this.startSpread, this.millis, this.measureFrom, this.measureUntil, this.wire, this.ownership,
				this.loopback, this.processor, this.settings, other, this.groups, this.faults, this.expectations);
	}

	/**
	 * Returns a copy with or without wire encoding.
	 * @param encoded whether frames pass the real wire encoding
	 * @return the schedule
	 */
	public Schedule withWire(boolean encoded) {
		return new Schedule(this.name, this.description, this.nodes, this.sizes, this.seedNodes, this.started,
				this.startSpread, this.millis, this.measureFrom, this.measureUntil, encoded, this.ownership,
				this.loopback, this.processor, this.settings, this.nodeSettings, this.groups, this.faults,
				this.expectations);
	}

	/**
	 * Returns a copy in which all nodes claim singletons and locks.
	 * @return the schedule
	 */
	public Schedule withOwnership() {
		return new Schedule(this.name, this.description, this.nodes, this.sizes, this.seedNodes, this.started,
				this.startSpread, this.millis, this.measureFrom, this.measureUntil, this.wire, true, this.loopback,
				this.processor, this.settings, this.nodeSettings, this.groups, this.faults, this.expectations);
	}

	/**
	 * Returns a copy in which the work of the nodes takes time.
	 * @param other the processors
	 * @return the schedule
	 */
	public Schedule withProcessor(ProcessorSettings other) {
		return new Schedule(this.name, this.description, this.nodes, this.sizes, this.seedNodes, this.started,
				this.startSpread, this.millis, this.measureFrom, this.measureUntil, this.wire, this.ownership,
				this.loopback, other, this.settings, this.nodeSettings, this.groups, this.faults, this.expectations);
	}

	/**
	 * Returns a copy with other faults.
	 * @param other the faults
	 * @return the schedule
	 */
	public Schedule withFaults(List<TimedFault> other) {
		return new Schedule(this.name, this.description, this.nodes, this.sizes, this.seedNodes, this.started,
				this.startSpread, this.millis, this.measureFrom, this.measureUntil, this.wire, this.ownership,
				this.loopback, this.processor, this.settings, this.nodeSettings, this.groups, other, this.expectations);
	}

	/**
	 * Returns a copy with other expectations.
	 * @param other the expectations
	 * @return the schedule
	 */
	public Schedule withExpectations(List<TimedExpectation> other) {
		return new Schedule(this.name, this.description, this.nodes, this.sizes, this.seedNodes, this.started,
				this.startSpread, this.millis, this.measureFrom, this.measureUntil, this.wire, this.ownership,
				this.loopback, this.processor, this.settings, this.nodeSettings, this.groups, this.faults, other);
	}

	/**
	 * Returns the latest end of the run. An expectation at the end may extend the run.
	 * @return the time in ms, which is {@link #millis()} or later
	 */
	public long latestEnd() {
		long latest = this.millis;
		for (TimedExpectation expected : this.expectations) {
			long at = (expected.at() == TimedExpectation.END) ? this.millis : expected.at();
			latest = Math.max(latest, at + expected.within());
		}
		return latest;
	}

	/**
	 * Returns when the first fault happens.
	 * @return the time in ms; 0 without faults
	 */
	public long firstFault() {
		return this.faults.stream().mapToLong(TimedFault::at).min().orElse(0);
	}

}
