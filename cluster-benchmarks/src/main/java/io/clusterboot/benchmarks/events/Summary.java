package io.clusterboot.benchmarks.events;

import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

import io.clusterboot.benchmarks.statistics.MedianRange;

/**
 * The figures of a system over its valid rounds.
 *
 * @param system the system
 * @param validRounds the number of rounds that count
 * @param perSecond the rate
 * @param p50Micros the median time to the last listener
 * @param p99Micros the 99th percentile of that time
 */
record Summary(EventSystem system, int validRounds, MedianRange perSecond, MedianRange p50Micros,
		MedianRange p99Micros) {

	/** Returns the summary, unless no round is valid. */
	static Optional<Summary> of(EventSystem system, List<Round> rounds) {
		List<Round> valid = rounds.stream().filter(Round::valid).toList();
		if (valid.isEmpty()) {
			return Optional.empty();
		}
		return Optional.of(new Summary(system, valid.size(), range(valid, Round::perSecond),
				range(valid, Round::p50Micros), range(valid, Round::p99Micros)));
	}

	private static MedianRange range(List<Round> rounds, ToLongFunction<Round> figure) {
		return MedianRange.of(rounds.stream().map(figure::applyAsLong).toList());
	}

	/** Divides the medians by those of another system. */
	List<Ratio> against(Summary other) {
		double rate = (double) this.perSecond.median() / other.perSecond.median();
		double time = (double) this.p50Micros.median() / other.p50Micros.median();
		EventSystem peer = other.system;
		return switch (peer) {
			case redis -> List.of(Ratio.atLeast(3, "perSecond", peer, rate), Ratio.atMost(1, "p50Micros", peer, time));
			case nats -> List.of(Ratio.atLeast(1, "perSecond", peer, rate), Ratio.withoutAim("p50Micros", peer, time));
			case hazelcast, clusterboot ->
				List.of(Ratio.withoutAim("perSecond", peer, rate), Ratio.withoutAim("p50Micros", peer, time));
		};
	}

}
