package io.clusterboot.routing;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

import io.clusterboot.MemberLoad;
import io.clusterboot.internal.offers.Offers;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

/**
 * Tests for {@link RouteeSelector} with any number of routees.
 */
class RouteeSelectorPropertyTests {

	private static final int KEYS = 2000;

	private static Routees routees(RouterSettings settings, int... numbers) {
		return Routees.NONE.next(new FakeMembers().up(numbers).state(), new Offers(), settings, 0);
	}

	private static Routees routees(RoutingStrategy strategy, int... numbers) {
		return routees(RouterFixture.settings(strategy), numbers);
	}

	private static RouteeSelector selector(RoutingStrategy strategy, long seed) {
		return RouteeSelector.by(RouterFixture.settings(strategy), new FakeTime().environment(seed));
	}

	private static int chosen(RouteeSelector selector, Routees routees, Object key) {
		return FakeMembers.number(selector.of(routees, key).id());
	}

	@Property(tries = 25)
	void aRouteeThatJoinsOrLeavesMovesOnlyItsShareOfTheKeys(@ForAll @IntRange(min = 1, max = 40) int count,
			@ForAll @IntRange(max = 40) int place, @ForAll int salt) {
		RouteeSelector selector = selector(RoutingStrategy.CONSISTENT_HASH, 1);
		int changed = place % (count + 1);
		Routees with = routees(RoutingStrategy.CONSISTENT_HASH, IntStream.rangeClosed(0, count).toArray());
		Routees without = routees(RoutingStrategy.CONSISTENT_HASH,
				IntStream.rangeClosed(0, count).filter((number) -> number != changed).toArray());
		int moved = 0;
		for (int key = 0; key < KEYS; key++) {
			int before = chosen(selector, without, salt + "/" + key);
			int after = chosen(selector, with, salt + "/" + key);
			if (before != after) {
				assertThat(after).isEqualTo(changed);
				moved++;
			}
		}
		double share = 1.0 / (count + 1);
		// five standard deviations
		assertThat((double) moved / KEYS).isCloseTo(share, within(5 * Math.sqrt(share * (1 - share) / KEYS)));
	}

	@Property(tries = 25)
	void allSendersChooseTheSameRouteeForAKey(@ForAll @IntRange(min = 1, max = 40) int count, @ForAll String key,
			@ForAll long one, @ForAll long other) {
		RouterSettings settings = RouterFixture.settings(RoutingStrategy.CONSISTENT_HASH);
		Routees atOnce = routees(settings, IntStream.range(0, count).toArray());
		Routees oneByOne = Routees.NONE;
		FakeMembers members = new FakeMembers();
		for (int number = count - 1; number >= 0; number--) {
			oneByOne = oneByOne.next(members.up(number).state(), new Offers(), settings, number);
		}
		assertThat(chosen(selector(RoutingStrategy.CONSISTENT_HASH, one), atOnce, key))
			.isEqualTo(chosen(selector(RoutingStrategy.CONSISTENT_HASH, other), oneByOne, key));
	}

	@Property(tries = 25)
	void equalByteArraysAreTheSameKey(@ForAll byte[] key) {
		RouteeSelector selector = selector(RoutingStrategy.CONSISTENT_HASH, 1);
		Routees routees = routees(RoutingStrategy.CONSISTENT_HASH, 1, 2, 3, 4, 5, 6, 7);
		assertThat(chosen(selector, routees, key.clone())).isEqualTo(chosen(selector, routees, key));
	}

	@Property(tries = 25)
	void roundRobinSpreadsMessagesEvenly(@ForAll @IntRange(min = 1, max = 50) int count,
			@ForAll @IntRange(max = 500) int messages, @ForAll long seed) {
		RouteeSelector selector = selector(RoutingStrategy.ROUND_ROBIN, seed);
		Routees routees = routees(RoutingStrategy.ROUND_ROBIN, IntStream.range(0, count).toArray());
		Map<Integer, Integer> counts = new HashMap<>();
		for (int i = 0; i < messages; i++) {
			counts.merge(chosen(selector, routees, "any"), 1, Integer::sum);
		}
		int least = messages / count;
		for (int number = 0; number < count; number++) {
			assertThat(counts.getOrDefault(number, 0)).isBetween(least, (messages % count == 0) ? least : least + 1);
		}
	}

	@Property(tries = 25)
	void roundRobinStaysEvenForTheOtherRouteesDuringASlowStart(@ForAll @IntRange(min = 3, max = 20) int count,
			@ForAll long seed) {
		RouterSettings settings = RouterFixture.settings(RoutingStrategy.ROUND_ROBIN);
		FakeTime time = new FakeTime();
		FakeMembers members = new FakeMembers().up(IntStream.range(0, count).toArray());
		Routees away = Routees.NONE.next(members.reachable(0, false).state(), new Offers(), settings, time.now());
		Routees routees = away.next(members.reachable(0, true).state(), new Offers(), settings, time.now());
		RouteeSelector selector = RouteeSelector.by(settings, time.environment(seed));
		Map<Integer, Integer> counts = new HashMap<>();
		for (int i = 0; i < 1000; i++) {
			counts.merge(chosen(selector, routees, "any"), 1, Integer::sum);
		}
		List<Integer> others = IntStream.range(1, count).mapToObj((number) -> counts.getOrDefault(number, 0)).toList();
		assertThat(others.stream().mapToInt(Integer::intValue).max().orElseThrow()
				- others.stream().mapToInt(Integer::intValue).min().orElseThrow())
			.isLessThanOrEqualTo(1);
		assertThat(counts.getOrDefault(0, 0)).isLessThan(others.get(0));
	}

	@Property(tries = 25)
	void weightedRandomFollowsTheWeights(@ForAll @IntRange(min = 1, max = 8) int count,
			@ForAll @IntRange(min = 1, max = 9) int first, @ForAll long seed) {
		int draws = 4000;
		Routees routees = routees(RoutingStrategy.RANDOM, IntStream.range(0, count).toArray());
		RouteeSelector selector = RouteeSelector.weighted(new Random(seed),
				(routee) -> weight(first, FakeMembers.number(routee.id())));
		double total = IntStream.range(0, count).map((number) -> weight(first, number)).sum();
		int[] counts = new int[count];
		for (int i = 0; i < draws; i++) {
			counts[chosen(selector, routees, "any")]++;
		}
		for (int number = 0; number < count; number++) {
			double share = weight(first, number) / total;
			assertThat((double) counts[number] / draws).isCloseTo(share,
					within(0.001 + 6 * Math.sqrt(share * (1 - share) / draws)));
		}
	}

	private static int weight(int first, int number) {
		return 1 + (first * (number + 1)) % 7;
	}

	@Property(tries = 25)
	void adaptiveAlsoSelectsABusyRoutee(@ForAll @IntRange(max = 1000) int busy, @ForAll long seed) {
		RouterSettings settings = RouterFixture.settings(RoutingStrategy.ADAPTIVE);
		FakeMembers members = new FakeMembers().up(1, 2).load(1, new MemberLoad(busy, busy, busy, busy * 1000));
		Routees routees = Routees.NONE.next(members.load(2, new MemberLoad(0, 0, 0, 0)).state(), new Offers(), settings,
				0);
		RouteeSelector selector = selector(RoutingStrategy.ADAPTIVE, seed);
		long got = IntStream.range(0, 4000).filter((i) -> chosen(selector, routees, "any") == 1).count();
		assertThat(got).isBetween(5L, 2200L);
	}

}
