package io.clusterboot.routing;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToDoubleFunction;
import java.util.random.RandomGenerator;

import io.clusterboot.Member;
import io.clusterboot.MemberLoad;
import org.jspecify.annotations.Nullable;

/**
 * Picks one of the routees for a message. Safe for use by many threads.
 */
@FunctionalInterface
interface RouteeSelector {

	/**
	 * Picks a routee.
	 * @param routees at least one
	 * @param key the routing key of the message; null if it has none
	 */
	Routee of(Routees routees, @Nullable Object key);

	/**
	 * Returns the selector of a strategy. For a strategy that sends to several routees,
	 * it picks the first one.
	 */
	static RouteeSelector by(RouterSettings settings, RouterEnvironment environment) {
		RandomGenerator random = environment.random();
		long slowStartNs = settings.slowStart().toNanos();
		ToDoubleFunction<Routee> share = (routee) -> routee.share(environment.clock(), slowStartNs);
		return switch (settings.strategy()) {
			case ROUND_ROBIN -> roundRobin(random, share);
			case CONSISTENT_HASH -> new RendezvousHash();
			case LEAST_OUTSTANDING -> leastOutstanding(random, share);
			case ADAPTIVE -> weighted(random, (routee) -> spare(routee.member()) * share.applyAsDouble(routee));
			case RANDOM, BROADCAST, TAIL_CHOPPING -> weighted(random, share);
		};
	}

	/**
	 * A member without a known load counts as half busy. A busy member still gets a few
	 * messages, because its load may have changed since its last report.
	 */
	private static double spare(Member member) {
		MemberLoad load = member.load();
		return (load != null) ? Math.max(0.01, load.spare()) : 0.5;
	}

	/**
	 * Picks the routees in turn. A routee with less than its full share is sometimes
	 * skipped. Each router starts at a random routee. Otherwise, routers that start
	 * together would send their first messages to the same one.
	 */
	private static RouteeSelector roundRobin(RandomGenerator random, ToDoubleFunction<Routee> share) {
		AtomicInteger turn = new AtomicInteger(random.nextInt());
		return (routees, key) -> {
			int size = routees.size();
			Routee chosen = routees.list().get(Math.floorMod(turn.getAndIncrement(), size));
			for (int i = 1; i < size && isSkipped(share.applyAsDouble(chosen), random); i++) {
				chosen = routees.list().get(Math.floorMod(turn.getAndIncrement(), size));
			}
			return chosen;
		};
	}

	/** Picks a routee with the fewest asks that wait for a reply. */
	private static RouteeSelector leastOutstanding(RandomGenerator random, ToDoubleFunction<Routee> share) {
		return (routees, key) -> {
			int size = routees.size();
			int start = random.nextInt(size);
			Routee best = routees.list().get(start);
			long least = Long.MAX_VALUE;
			for (int i = 0; i < size; i++) {
				Routee routee = routees.list().get((start + i) % size);
				// a skipped one counts as busier than all others
				long count = routee.outstanding().get()
						+ (isSkipped(share.applyAsDouble(routee), random) ? Integer.MAX_VALUE : 0);
				if (count < least) {
					best = routee;
					least = count;
				}
			}
			return best;
		};
	}

	private static boolean isSkipped(double share, RandomGenerator random) {
		return share < 1 && random.nextDouble() >= share;
	}

	/** Picks a random routee, with a probability in proportion to its weight. */
	static RouteeSelector weighted(RandomGenerator random, ToDoubleFunction<Routee> weight) {
		return (routees, key) -> {
			double total = 0;
			for (Routee routee : routees.list()) {
				total += weight.applyAsDouble(routee);
			}
			double drawn = random.nextDouble() * total;
			for (Routee routee : routees.list()) {
				drawn -= weight.applyAsDouble(routee);
				if (drawn < 0) {
					return routee;
				}
			}
			return routees.list().get(routees.size() - 1);
		};
	}

}
