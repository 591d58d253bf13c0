package io.clusterboot.simulator.random;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

import io.clusterboot.simulator.schedule.IntervalExpectation;
import io.clusterboot.simulator.schedule.NodeFault;
import io.clusterboot.simulator.schedule.NodeSettings;
import io.clusterboot.simulator.schedule.Schedule;
import io.clusterboot.simulator.schedule.Selector;
import io.clusterboot.simulator.schedule.Spread;
import io.clusterboot.simulator.schedule.StateExpectation;
import io.clusterboot.simulator.schedule.TimedExpectation;
import io.clusterboot.simulator.schedule.TimedFault;

/**
 * Draws random schedules: the number of nodes, their settings and the faults. The same
 * seed results in the same schedule. A schedule contains all random choices, so that
 * {@link Shrinker} can reduce it. The schedules of even seeds have no seed nodes.
 */
public final class RandomSchedules {

	/** The default length of a random run: ten minutes, in ms. */
	public static final long MILLIS = 600_000;

	static final String OBSERVERS = "clusterboot.failure-detector.observers";

	static final String QUORUM_MODE = "clusterboot.quorum.mode";

	static final String STORE = "clusterboot.quorum.store";

	private static final List<String> STORES = List.of("database", "database", "database", "kubernetes", "kubernetes",
			"plain");

	private static final String DOWN_INDIRECTLY_CONNECTED = "clusterboot.downing.down-indirectly-connected";

	private static final long SECOND = 1000;

	private static final int MIN_NODES = 2;

	private static final int MAX_NODES = 20;

	private static final int MAX_SEEDS = 5;

	/** The time before the first fault, in which the cluster forms. */
	private static final long FORMATION_MS = 10 * SECOND;

	/** The time after the last fault, in which the nodes must form one cluster again. */
	private static final long RECOVERY_MS = 90 * SECOND;

	/**
	 * The time after the start of the last fault in which a process may still restart.
	 */
	private static final long MAX_RESTART_MS = 20 * SECOND;

	/** The time after which a group with a majority of the voters has a leader. */
	private static final long MAX_LEADERLESS_MS = 15 * SECOND;

	/** The time after which there is only one group. */
	private static final long MAX_MERGE_MS = 30 * SECOND;

	/** The time after which each singleton has an owner, once there is one group. */
	private static final long MAX_OWNERLESS_MS = 15 * SECOND;

	/** The time after which the votes of absent voters have expired. */
	private static final long VOTE_EXPIRY_MS = 30 * SECOND;

	/** The long lease of the witness, for which a process waits that is not a deputy. */
	private static final long LONG_LEASE_MS = 60 * SECOND;

	/** The time for which the successor of a crashed leader waits for former owners. */
	private static final long FORMER_OWNERS_MS = 8 * SECOND;

	/** The share of faulty nodes up to which no healthy node may be downed. */
	private static final int FAULTY_PERCENT = 20;

	private RandomSchedules() {
	}

	/**
	 * Draws a schedule with faults until the end.
	 * @param name the name of the schedule
	 * @param seed the seed
	 * @param nodes the number of nodes; 0 for a random number from 2 to 20
	 * @param millis the length in virtual ms
	 * @return the schedule
	 */
	public static Schedule safety(String name, long seed, int nodes, long millis) {
		Random random = new Random(seed * 7_368_787 + 1);
		BaseSchedule base = base(name, random, nodes, millis).forSeed(seed, random);
		base = (random.nextInt(6) == 0) ? base.withSomePlainStores(random) : base;
		// in a third of the runs the faults start immediately
		long from = (random.nextInt(3) == 0) ? 1 : FORMATION_MS;
		return new RandomLoads(seed)
			.vary(base.schedule.withFaults(base.draw(random, base.nodes()).between(from, millis)));
	}

	/**
	 * Draws a schedule like {@link #safety} for a cluster without seed nodes, in which
	 * the witness is the only voter.
	 * @param name the name of the schedule
	 * @param seed the source of all randomness
	 * @param nodes the number of nodes; 0 for a random one
	 * @param millis the duration
	 * @return the schedule
	 */
	public static Schedule seedless(String name, long seed, int nodes, long millis) {
		Random random = new Random(seed * 7_368_787 + 3);
		BaseSchedule base = base(name, random, nodes, millis).withoutSeedNodes(random);
		return new RandomLoads(seed).vary(base.schedule.withFaults(base.draw(random, base.nodes()).between(1, millis)));
	}

	/**
	 * Draws a schedule whose only faults are overloads and starts, so that the cluster
	 * must recover from each.
	 * @param name the name of the schedule
	 * @param seed the seed
	 * @param nodes the number of nodes; 0 for a random number from 2 to 20
	 * @param millis the length in virtual ms
	 * @return the schedule
	 */
	public static Schedule overload(String name, long seed, int nodes, long millis) {
		Random random = new Random(seed * 7_368_787 + 5);
		BaseSchedule base = base(name, random, nodes, millis).forSeed(seed, random);
		return new RandomLoads(seed).overloaded(base.schedule, base.reserve)
			.withExpectations(
					List.of(TimedExpectation.at(new StateExpectation.Agreed(Selector.RUNNING), SECOND, MAX_MERGE_MS)));
	}

	/**
	 * Draws a schedule whose faults end early, so that all live nodes must form one
	 * cluster at the end. In half of the schedules only a few nodes are faulty, and no
	 * other node may be downed.
	 * @param name the name of the schedule
	 * @param seed the seed
	 * @param nodes the number of nodes; 0 for a random number from 2 to 20
	 * @param millis the length in virtual ms
	 * @return the schedule
	 */
	public static Schedule liveness(String name, long seed, int nodes, long millis) {
		Random random = new Random(seed * 7_368_787 + 2);
		BaseSchedule base = base(name, random, nodes, millis).forSeed(seed, random);
		long end = Math.max(millis / 2, millis - RECOVERY_MS);
		boolean fewFaulty = random.nextBoolean();
		List<Integer> faulty = new ArrayList<>(base.nodes());
		if (fewFaulty) {
			Collections.shuffle(faulty, random);
			faulty = faulty.subList(0, Math.max(1, faulty.size() * FAULTY_PERCENT / 100));
		}
		List<TimedFault> faults = new ArrayList<>(
				base.draw(random, faulty).between(Math.min(FORMATION_MS, end / 2), end));
		boolean seedless = base.seeds.isEmpty();
		boolean majorityIsHealthy = 2 * base.seeds.stream().filter(faulty::contains).count() < base.seeds.size();
		long last = end + MAX_RESTART_MS;
		// a few faulty nodes may remain stopped, but a starting node needs a seed node
		boolean allReturn = !fewFaulty || random.nextBoolean() || (!seedless && faulty.containsAll(base.seeds));
		if (allReturn) {
			faults.add(TimedFault.once(new NodeFault.Start(Selector.ALL, Spread.NONE), last, 0));
		}
		boolean votersReturn = seedless || allReturn || majorityIsHealthy;
		long expiry = votersReturn ? 0 : VOTE_EXPIRY_MS;
		// it takes two faulty nodes to lose a leader and all its deputies
		boolean awaitsLongLease = seedless && faulty.size() > 1 && faults.stream().anyMatch(RandomSchedules::kills);
		long leaderless = awaitsLongLease ? LONG_LEASE_MS : expiry + MAX_LEADERLESS_MS;
		long merge = awaitsLongLease ? LONG_LEASE_MS + FORMER_OWNERS_MS : expiry + MAX_MERGE_MS;
		long ownerless = awaitsLongLease ? LONG_LEASE_MS + FORMER_OWNERS_MS : MAX_MERGE_MS + MAX_OWNERLESS_MS;
		List<TimedExpectation> expectations = new ArrayList<>();
		expectations.add(TimedExpectation.at(new StateExpectation.Agreed(Selector.RUNNING), last, merge));
		expectations.add(TimedExpectation.at(new StateExpectation.Agreed(Selector.RUNNING), millis, 0));
		expectations.add(TimedExpectation.at(new StateExpectation.Primary(Selector.RUNNING), last, leaderless));
		// a leader that owes its majority to expired votes grants no keys
		if (votersReturn) {
			expectations.add(TimedExpectation.at(new StateExpectation.Owned(Selector.RUNNING), last, ownerless));
		}
		expectations.add(new TimedExpectation(new IntervalExpectation.MaxRejoins(1, Selector.ALL), last, 0,
				TimedExpectation.END));
		if (fewFaulty && majorityIsHealthy && protectHealthyMembers(base.schedule.settings())) {
			expectations.add(TimedExpectation
				.always(new IntervalExpectation.NeverDowned(new Selector("not " + Selector.of(faulty).text()))));
		}
		return new RandomLoads(seed).sometimesOverloaded(base.schedule.withFaults(faults), end, faulty)
			.withExpectations(expectations);
	}

	private static boolean kills(TimedFault timed) {
		return timed.fault() instanceof NodeFault.Crash
				|| (timed.fault() instanceof NodeFault.Restart restart && !restart.leaves());
	}

	/**
	 * Returns whether the settings protect healthy members from a faulty minority. They
	 * do not if every group acts, or if one report or one bad link is sufficient to down
	 * a member.
	 */
	private static boolean protectHealthyMembers(Map<String, String> settings) {
		return !settings.containsKey("clusterboot.failure-detector.reachability")
				&& !settings.containsKey(DOWN_INDIRECTLY_CONNECTED) && !"none".equals(settings.get(QUORUM_MODE));
	}

	private static BaseSchedule base(String name, Random random, int nodes, long millis) {
		// prefer small clusters, which run faster and are sufficient for most faults
		int span = MAX_NODES - MIN_NODES + 1;
		int size = (nodes > 0) ? nodes : MIN_NODES + Math.min(random.nextInt(span), random.nextInt(span));
		List<Integer> numbers = new ArrayList<>(IntStream.range(0, size).boxed().toList());
		if (random.nextBoolean()) {
			Collections.shuffle(numbers, random);
		}
		int seeds = (random.nextInt(5) == 0) ? size : Math.min(size, 1 + random.nextInt(MAX_SEEDS));
		// the other nodes start later, at new addresses
		int first = (random.nextInt(3) == 0) ? Math.max(seeds, size * 2 / 3) : size;
		Schedule schedule = Schedule.withoutFaults(name, size, millis)
			.withWire(random.nextInt(10) == 0)
			.withSeedNodes(Selector.of(sorted(numbers.subList(0, seeds))))
			.withStarted((first < size) ? Selector.of(sorted(numbers.subList(0, first))) : Selector.ALL)
			.withOwnership()
			.withSettings(settings(random));
		return new BaseSchedule(schedule, sorted(numbers.subList(0, seeds)), sorted(numbers.subList(first, size)));
	}

	private static List<Integer> sorted(List<Integer> numbers) {
		return numbers.stream().sorted().toList();
	}

	private static Map<String, String> settings(Random random) {
		Map<String, String> settings = new LinkedHashMap<>();
		int mode = random.nextInt(20);
		if (mode < 4) {
			settings.put(QUORUM_MODE, (mode == 0) ? "none" : "witness");
		}
		if (random.nextInt(4) == 0) {
			settings.put("clusterboot.quorum.expire-after", random.nextBoolean() ? "never" : "1m");
		}
		if (random.nextInt(10) == 0) {
			settings.put(DOWN_INDIRECTLY_CONNECTED, "true");
		}
		if (random.nextInt(4) == 0) {
			settings.put(OBSERVERS, String.valueOf(4 + random.nextInt(7)));
		}
		if (random.nextInt(8) == 0) {
			settings.put("clusterboot.failure-detector.reachability", "any-observer");
		}
		if (random.nextInt(8) == 0) {
			settings.put("clusterboot.downing.stable-after", (2 + random.nextInt(10)) + "s");
		}
		return settings;
	}

	/**
	 * A schedule without faults.
	 *
	 * @param schedule the schedule
	 * @param seeds the seed nodes
	 * @param reserve the nodes that do not start at the beginning
	 */
	private record BaseSchedule(Schedule schedule, List<Integer> seeds, List<Integer> reserve) {

		BaseSchedule forSeed(long seed, Random random) {
			return (seed % 2 == 0) ? withoutSeedNodes(random) : this;
		}

		BaseSchedule withoutSeedNodes(Random random) {
			Schedule seedless = this.schedule.withSeedNodes(Selector.NONE)
				.withSettings(Map.of(QUORUM_MODE, "witness"))
				.withSettings(Map.of("clusterboot.contact-points.enabled", "true"))
				.withSettings(Map.of(STORE, STORES.get(random.nextInt(STORES.size()))));
			return new BaseSchedule(seedless, List.of(), this.reserve);
		}

		/** Some nodes use the witness without deputies. */
		BaseSchedule withSomePlainStores(Random random) {
			List<Integer> some = nodes().stream().filter((node) -> random.nextBoolean()).toList();
			return (some.isEmpty() || !this.seeds.isEmpty()) ? this
					: new BaseSchedule(
							this.schedule.withNodeSettings(
									List.of(new NodeSettings(Selector.of(some), null, Map.of(STORE, "plain")))),
							this.seeds, this.reserve);
		}

		List<Integer> nodes() {
			return IntStream.range(0, this.schedule.nodes()).boxed().toList();
		}

		RandomFaults draw(Random random, List<Integer> candidates) {
			return new RandomFaults(random, candidates, this.reserve, this.seeds,
					"witness".equals(this.schedule.settings().get(QUORUM_MODE)));
		}

	}

}
