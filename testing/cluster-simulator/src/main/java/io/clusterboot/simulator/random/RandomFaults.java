package io.clusterboot.simulator.random;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;

import io.clusterboot.simulator.schedule.Fault;
import io.clusterboot.simulator.schedule.NetworkFault;
import io.clusterboot.simulator.schedule.NetworkFault.Direction;
import io.clusterboot.simulator.schedule.NetworkFault.Traffic;
import io.clusterboot.simulator.schedule.NodeFault;
import io.clusterboot.simulator.schedule.Selector;
import io.clusterboot.simulator.schedule.Spread;
import io.clusterboot.simulator.schedule.TimedFault;
import org.jspecify.annotations.Nullable;

/**
 * Draws random faults. Each schedule uses only some kinds of faults, because rare
 * combinations would hardly occur if all kinds were always active (Groce et al., Swarm
 * Testing, ISSTA 2012).
 */
final class RandomFaults {

	private static final long SECOND = 1000;

	/**
	 * The limit of clock jumps. Jumps go up to two hours, and a node whose clock is a day
	 * ahead of the others cannot join.
	 */
	private static final int MAX_CLOCK_JUMPS = 11;

	private final Random random;

	private final List<Integer> candidates;

	/** The nodes that do not start at the beginning of the run. */
	private final List<Integer> reserve;

	/** The seed nodes that the nodes were last configured with. */
	private List<Integer> seeds;

	private final List<Function<RandomFaults, Drawn>> classes;

	/** The share of the cuts that refuse connections: none, half or all. */
	private final double refusingShare;

	private int clockJumps;

	/**
	 * A random fault and its duration.
	 *
	 * @param fault the fault
	 * @param duration the duration in ms
	 * @param then a second fault while the first one lasts or soon after it, or null
	 */
	private record Drawn(Fault fault, long duration, @Nullable NodeFault then) {
	}

	RandomFaults(Random random, List<Integer> candidates, List<Integer> reserve, List<Integer> seeds,
			boolean hasWitness) {
		this.random = random;
		this.candidates = candidates;
		this.reserve = reserve;
		this.seeds = seeds;
		this.classes = swarm(random, hasWitness);
		this.refusingShare = random.nextInt(3) / 2.0;
	}

	private static List<Function<RandomFaults, Drawn>> swarm(Random random, boolean hasWitness) {
		List<Function<RandomFaults, Drawn>> all = new ArrayList<>(List.of(RandomFaults::crash, RandomFaults::start,
				RandomFaults::restart, RandomFaults::leave, RandomFaults::down, RandomFaults::pause, RandomFaults::slow,
				RandomFaults::stall, RandomFaults::clockJump, RandomFaults::replay, RandomFaults::cut,
				RandomFaults::oneWayCut, RandomFaults::restartInCut, RandomFaults::replace, RandomFaults::reconfigure,
				RandomFaults::badLinks, RandomFaults::loss, RandomFaults::delay, RandomFaults::resets,
				RandomFaults::slowReceiver, RandomFaults::restartBehindProxy));
		if (hasWitness) {
			all.add(RandomFaults::witnessAway);
		}
		List<Function<RandomFaults, Drawn>> chosen = new ArrayList<>(all);
		chosen.removeIf((kind) -> random.nextBoolean());
		return chosen.isEmpty() ? List.of(all.get(random.nextInt(all.size()))) : chosen;
	}

	/** Draws faults for a period, all of which end within it. */
	List<TimedFault> between(long from, long to) {
		List<TimedFault> faults = new ArrayList<>();
		long meanGap = (2 + this.random.nextInt(18)) * SECOND;
		for (long at = from; at < to - SECOND; at += 1 + this.random.nextLong(2 * meanGap)) {
			List<Integer> seedsBefore = this.seeds;
			Drawn drawn = this.classes.get(this.random.nextInt(this.classes.size())).apply(this);
			if (drawn.fault() instanceof NodeFault.Restart restart && at + restart.spread().millis() > to) {
				this.seeds = seedsBefore;
				continue;
			}
			long duration = Math.min(drawn.duration(), to - at);
			faults.add(TimedFault.once(drawn.fault(), at, drawn.fault().lasts() ? Math.max(1, duration) : 0));
			if (drawn.then() != null) {
				faults.add(TimedFault.once(drawn.then(), at + this.random.nextLong(Math.max(1, duration)), 0));
			}
		}
		return faults;
	}

	private Drawn crash() {
		return now(new NodeFault.Crash(few(), spread()));
	}

	private Drawn start() {
		return now(new NodeFault.Start(some(this.candidates.size()), spread()));
	}

	private Drawn restart() {
		return now(
				new NodeFault.Restart(few(), this.random.nextLong(10 * SECOND), this.random.nextBoolean(), spread()));
	}

	private Drawn leave() {
		return now(new NodeFault.Leave(few(), spread()));
	}

	private Drawn down() {
		return now(new NodeFault.Down(some(1), Selector.OTHERS));
	}

	/** Restarts one side of a split, or some nodes, as an operator may do. */
	private Drawn restartInCut() {
		Selector side = some(Math.max(1, this.candidates.size() - 1));
		Selector restarted = switch (this.random.nextInt(4)) {
			case 0 -> few();
			case 1 -> Selector.of(this.candidates);
			default -> side;
		};
		return new Drawn(cutOf(traffic(side, Direction.BOTH)), Math.max(10 * SECOND, outage()),
				new NodeFault.Restart(restarted, this.random.nextLong(10 * SECOND), false, spread()));
	}

	/** Kills processes behind a proxy, and mostly starts them again. */
	private Drawn restartBehindProxy() {
		Selector nodes = few();
		NodeFault end = (this.random.nextInt(3) == 0) ? new NodeFault.Crash(nodes, spread())
				: new NodeFault.Restart(nodes, this.random.nextLong(10 * SECOND), false, spread());
		Selector proxied = this.random.nextBoolean() ? nodes : Selector.of(this.candidates);
		return new Drawn(new NodeFault.Proxy(proxied, this.random.nextBoolean()), Math.max(10 * SECOND, outage()), end);
	}

	/** Replaces nodes with others at new addresses. */
	private Drawn replace() {
		return new Drawn(new NodeFault.Crash(few(), spread()), 20 * SECOND,
				new NodeFault.Start(this.reserve.isEmpty() ? few() : Selector.of(this.reserve), spread()));
	}

	/**
	 * Performs a rolling restart that changes a setting which must be equal at all nodes.
	 */
	private Drawn reconfigure() {
		Spread oneByOne = new Spread((10 + this.random.nextLong(50)) * SECOND, false);
		Selector others = null;
		Map<String, String> settings = Map.of();
		if (this.random.nextInt(3) == 0 && !this.seeds.isEmpty()) {
			others = Selector.of(otherSeeds());
		}
		else {
			settings = Map.of(RandomSchedules.OBSERVERS, String.valueOf(4 + this.random.nextInt(7)));
		}
		return now(new NodeFault.Restart(Selector.of(this.candidates), this.random.nextLong(5 * SECOND), true, oneByOne,
				others, settings));
	}

	/** Adds or removes one seed node. */
	private List<Integer> otherSeeds() {
		List<Integer> other = new ArrayList<>(this.seeds);
		Integer changed = this.candidates.get(this.random.nextInt(this.candidates.size()));
		if (!other.remove(changed)) {
			other.add(changed);
		}
		if (!other.isEmpty()) {
			Collections.sort(other);
			this.seeds = other;
		}
		return this.seeds;
	}

	private Drawn pause() {
		return duration(new NodeFault.Pause(few()));
	}

	private Drawn slow() {
		return duration(new NodeFault.Slow(few(), 1 + this.random.nextLong(300)));
	}

	private Drawn stall() {
		long most = SECOND / 2 + this.random.nextLong(6 * SECOND);
		return duration(new NodeFault.Stall(few(), 100, most, 500, 5 * SECOND));
	}

	private Drawn witnessAway() {
		Selector nodes = (this.random.nextInt(3) == 0) ? Selector.of(this.candidates) : some(this.candidates.size());
		return new Drawn(new NodeFault.WitnessAway(nodes), outage(), null);
	}

	private Drawn clockJump() {
		long hours = this.random.nextLong(4) - 2;
		return now(new NodeFault.ClockJump(few(), (++this.clockJumps <= MAX_CLOCK_JUMPS) ? hours * 3600 * SECOND : 0));
	}

	private Drawn replay() {
		return now(new NodeFault.Replay(some(1)));
	}

	private Drawn cut() {
		return new Drawn(cutOf(traffic(some(Math.max(1, this.candidates.size() - 1)), Direction.BOTH)), outage(), null);
	}

	private Drawn oneWayCut() {
		return new Drawn(cutOf(traffic(few(), direction())), outage(), null);
	}

	/** Cuts only some links of one node. */
	private Drawn badLinks() {
		Selector one = some(1);
		Traffic links = new Traffic(one, new Selector("random 25% of not " + one.text()), direction());
		return new Drawn(cutOf(links), outage(), null);
	}

	private Fault cutOf(Traffic traffic) {
		return new NetworkFault.Cut(traffic, this.random.nextDouble() < this.refusingShare);
	}

	private Drawn loss() {
		double rate = (1 + this.random.nextInt(18)) * 5 / 100.0;
		return duration(new NetworkFault.Loss(traffic(few(), direction()), rate));
	}

	private Drawn delay() {
		long most = 10 + this.random.nextLong(3 * SECOND);
		return duration(new NetworkFault.Delay(traffic(few(), direction()), 0, most));
	}

	private Drawn resets() {
		return duration(
				new NetworkFault.Resets(traffic(few(), Direction.BOTH), SECOND + this.random.nextLong(20 * SECOND)));
	}

	private Drawn slowReceiver() {
		return duration(new NetworkFault.SlowReceiver(few(), 200 + this.random.nextInt(5000)));
	}

	private static Drawn now(Fault fault) {
		return new Drawn(fault, 0, null);
	}

	private Drawn duration(Fault fault) {
		return new Drawn(fault, length(), null);
	}

	private static Traffic traffic(Selector nodes, Direction direction) {
		return new Traffic(nodes, Selector.OTHERS, direction);
	}

	private Direction direction() {
		return Direction.values()[this.random.nextInt(Direction.values().length)];
	}

	private Spread spread() {
		return switch (this.random.nextInt(3)) {
			case 0 -> Spread.NONE;
			case 1 -> new Spread(1 + this.random.nextLong(50), true);
			default -> new Spread(1 + this.random.nextLong(5 * SECOND), true);
		};
	}

	/**
	 * Returns a duration that is mostly short, and sometimes long enough for a node to be
	 * downed.
	 */
	private long length() {
		return switch (this.random.nextInt(4)) {
			case 0 -> 1 + this.random.nextLong(2 * SECOND);
			case 1, 2 -> SECOND + this.random.nextLong(15 * SECOND);
			default -> 10 * SECOND + this.random.nextLong(50 * SECOND);
		};
	}

	/**
	 * Returns a duration that is sometimes long enough for votes and the long lease of
	 * the witness to expire.
	 */
	private long outage() {
		return (this.random.nextInt(5) == 0) ? 30 * SECOND + this.random.nextLong(60 * SECOND + 1) : length();
	}

	private Selector few() {
		return some(Math.max(1, this.candidates.size() / 3));
	}

	private Selector some(int most) {
		List<Integer> shuffled = new ArrayList<>(this.candidates);
		Collections.shuffle(shuffled, this.random);
		return Selector.of(shuffled.stream().limit(1 + this.random.nextInt(most)).sorted().toList());
	}

}
