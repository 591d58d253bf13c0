package io.clusterboot.simulator.random;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

import io.clusterboot.simulator.schedule.Fault;
import io.clusterboot.simulator.schedule.NetworkFault;
import io.clusterboot.simulator.schedule.NetworkFault.Direction;
import io.clusterboot.simulator.schedule.NetworkFault.Traffic;
import io.clusterboot.simulator.schedule.NodeFault;
import io.clusterboot.simulator.schedule.Schedule;
import io.clusterboot.simulator.schedule.Selector;
import io.clusterboot.simulator.schedule.Spread;
import io.clusterboot.simulator.schedule.TimedFault;

/**
 * Draws schedules in which the leader of a small cluster is replaced again and again. In
 * each round, several faults hit the leader, another member or the witness within a few
 * seconds, which {@link RandomSchedules} hardly ever do. The schedules of even seeds have
 * no seed nodes.
 */
public final class SuccessionSchedules {

	private static final long SECOND = 1000;

	private static final Selector LEADER = new Selector("leader");

	private static final Selector FOLLOWER = new Selector("random 1 of not leader");

	private static final List<Direction> DIRECTIONS = List.of(Direction.values());

	private final Random random;

	private SuccessionSchedules(long seed) {
		this.random = new Random(seed * 7_368_787 + 4);
	}

	/**
	 * Draws a schedule.
	 * @param name the name of the schedule
	 * @param seed the seed
	 * @param nodes the number of nodes; 0 for a random number from 2 to 5
	 * @param millis the length in virtual ms
	 * @return the schedule
	 */
	public static Schedule draw(String name, long seed, int nodes, long millis) {
		SuccessionSchedules schedules = new SuccessionSchedules(seed);
		int size = (nodes > 0) ? nodes : 2 + schedules.random.nextInt(4);
		Schedule empty = Schedule.withoutFaults(name, size, millis).withWire(false).withOwnership();
		Schedule schedule = (seed % 2 == 0) ? schedules.withoutSeedNodes(empty) : schedules.withSeedNodes(empty);
		return new RandomLoads(seed).vary(schedule
			.withFaults(schedules.rounds(millis, schedule.settings().containsKey(RandomSchedules.QUORUM_MODE))));
	}

	private Schedule withoutSeedNodes(Schedule schedule) {
		return schedule.withSeedNodes(Selector.NONE)
			.withSettings(Map.of(RandomSchedules.QUORUM_MODE, "witness"))
			.withSettings(Map.of("clusterboot.contact-points.enabled", "true"))
			.withSettings(Map.of(RandomSchedules.STORE, this.random.nextBoolean() ? "database" : "kubernetes"))
			.withSettings(Map.of("clusterboot.quorum.long-lease", "20s"));
	}

	private Schedule withSeedNodes(Schedule schedule) {
		int seeds = Math.min(schedule.nodes(), 2 + this.random.nextInt(3));
		return schedule.withSeedNodes(Selector.of(IntStream.range(0, seeds).boxed().toList()))
			.withSettings((this.random.nextInt(3) == 0) ? Map.of(RandomSchedules.QUORUM_MODE, "witness") : Map.of());
	}

	/** Some rounds outlast the votes and the long lease. */
	private List<TimedFault> rounds(long millis, boolean hasWitness) {
		List<TimedFault> faults = new ArrayList<>();
		for (long at = 15 * SECOND; at < millis - 5 * SECOND;) {
			long length = 2 * SECOND + this.random.nextLong(((this.random.nextInt(4) == 0) ? 60 : 12) * SECOND);
			long within = this.random.nextBoolean() ? SECOND / 2 : 4 * SECOND;
			for (int count = 2 + this.random.nextInt(3); count > 0; count--) {
				Fault fault = fault(hasWitness);
				long from = at + this.random.nextLong(within);
				long duration = (this.random.nextInt(3) == 0) ? 1 + this.random.nextLong(length) : length;
				faults.add(TimedFault.once(fault, from, fault.lasts() ? Math.min(duration, millis - from) : 0));
			}
			at += within + length;
			if (at < millis) {
				faults.add(TimedFault.once(new NodeFault.Start(Selector.ALL, Spread.NONE), at, 0));
			}
			at += 5 * SECOND + this.random.nextLong(15 * SECOND);
		}
		return faults;
	}

	private Fault fault(boolean hasWitness) {
		Selector node = this.random.nextBoolean() ? LEADER : FOLLOWER;
		Direction direction = this.random.nextBoolean() ? Direction.BOTH
				: DIRECTIONS.get(this.random.nextInt(DIRECTIONS.size()));
		Traffic traffic = new Traffic(node, Selector.OTHERS, direction);
		return switch (this.random.nextInt(hasWitness ? 12 : 8)) {
			case 0, 1, 2 -> new NetworkFault.Cut(traffic, this.random.nextBoolean());
			case 3 -> new NetworkFault.Delay(traffic, 0, 1 + this.random.nextLong(3 * SECOND));
			case 4 -> new NodeFault.Pause(node);
			case 5 -> new NodeFault.Crash(node, Spread.NONE);
			case 6, 7 ->
				new NodeFault.Restart(node, this.random.nextLong(5 * SECOND), this.random.nextInt(3) > 0, Spread.NONE);
			case 8 -> new NodeFault.WitnessAway(this.random.nextBoolean() ? FOLLOWER : Selector.ALL);
			default -> new NodeFault.WitnessAway(LEADER);
		};
	}

}
