package io.clusterboot.benchmarks.local;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

import io.clusterboot.benchmarks.statistics.MedianRange;
import io.clusterboot.benchmarks.statistics.PairedRatio;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * A benchmark whose systems all stay up and take turns in random order, because the speed
 * of a machine changes within seconds. Prints lines of JSON: each turn, and then for each
 * measure the range of each system and the ratio of the first system to each other one.
 */
@Command(mixinStandardHelpOptions = true, showDefaultValues = true)
public abstract class Comparison extends BenchmarkCommand {

	private final Deque<AutoCloseable> started = new ArrayDeque<>();

	private final List<String> known;

	@Option(names = "--system", split = ",", description = "The systems. The first is compared with the others.")
	private Set<String> systems;

	@Option(names = "--warmup-rounds", description = "The number of earlier rounds that do not count.")
	private int warmupRounds;

	@Option(names = "--rounds", description = "The number of rounds that count.")
	private int rounds;

	@Option(names = "--millis", description = "The duration of a measure in each turn.")
	private int millis;

	/** Creates a command with the defaults of its options. */
	protected Comparison(List<String> systems, int warmupRounds, int rounds, int millis) {
		this.known = systems;
		this.systems = new LinkedHashSet<>(systems);
		this.warmupRounds = warmupRounds;
		this.rounds = rounds;
		this.millis = millis;
	}

	/** Starts one of the systems, and returns when it is ready for its first turn. */
	protected abstract Contender start(String system) throws Exception;

	/**
	 * Closes a part of a system after the run, before those that were started earlier.
	 */
	protected final <T extends AutoCloseable> T closeAtEnd(T part) {
		this.started.push(part);
		return part;
	}

	protected final Duration duration() {
		return Duration.ofMillis(this.millis);
	}

	@Override
	public final Integer call() throws Exception {
		require(this.known.containsAll(this.systems), "--system must be among " + this.known);
		require(this.rounds >= PairedRatio.MIN_ROUNDS, "--rounds must be at least " + PairedRatio.MIN_ROUNDS);
		require(this.warmupRounds >= 0, "--warmup-rounds must not be negative");
		require(this.millis > 0, "--millis must be positive");
		try {
			Map<String, Contender> contenders = new LinkedHashMap<>();
			for (String system : this.systems) {
				contenders.put(system, start(system));
			}
			takeTurns(contenders).forEach(this::summarize);
			return 0;
		}
		finally {
			for (AutoCloseable part : this.started) {
				part.close();
			}
		}
	}

	/** Returns the figures of the rounds that count, by measure and system. */
	private Map<String, Map<String, List<Long>>> takeTurns(Map<String, Contender> contenders) throws Exception {
		Map<String, Map<String, List<Long>>> series = new TreeMap<>();
		List<Map.Entry<String, Contender>> order = new ArrayList<>(contenders.entrySet());
		for (int round = -this.warmupRounds; round < this.rounds; round++) {
			Collections.shuffle(order);
			for (Map.Entry<String, Contender> turn : order) {
				Map<String, Long> figures = turn.getValue().measure(duration(), round < 0);
				printJson(new Turn(round, turn.getKey(), new TreeMap<>(figures)));
				if (round >= 0) {
					figures.forEach((measure, figure) -> series.computeIfAbsent(measure, (key) -> new TreeMap<>())
						.computeIfAbsent(turn.getKey(), (key) -> new ArrayList<>())
						.add(figure));
				}
			}
		}
		return series;
	}

	private void summarize(String measure, Map<String, List<Long>> series) {
		series.forEach((system, figures) -> printJson(new Range(measure, system, MedianRange.of(figures))));
		String first = this.systems.iterator().next();
		List<Long> own = Objects.requireNonNull(series.remove(first));
		series.forEach((other, figures) -> printJson(new Ratio(measure, first, other, PairedRatio.of(own, figures))));
	}

	record Turn(int round, String system, Map<String, Long> figures) {
	}

	record Range(String measure, String system, MedianRange range) {
	}

	record Ratio(String measure, String system, String against, PairedRatio ratio) {
	}

}
