package io.clusterboot.benchmarks.entities;

import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import io.clusterboot.benchmarks.statistics.MedianRange;
import io.clusterboot.benchmarks.statistics.PairedRatio;

/** Measures the calls per second of systems that stay up and take short turns. */
final class RateMeasure implements AutoCloseable {

	private static final List<Aim> AIMS = List.of(new Aim(MeasuredSystem.engine, MeasuredSystem.ask, 0.85),
			new Aim(MeasuredSystem.engine, MeasuredSystem.pekko, 3),
			new Aim(MeasuredSystem.engine, MeasuredSystem.hazelcast, 1),
			new Aim(MeasuredSystem.spring, MeasuredSystem.ask, 0.85),
			new Aim(MeasuredSystem.spring, MeasuredSystem.exchange, 0.85),
			new Aim(MeasuredSystem.spring, MeasuredSystem.pekko, 3),
			new Aim(MeasuredSystem.spring, MeasuredSystem.hazelcast, 1));

	private final List<Pair> pairs = new ArrayList<>();

	private final Map<MeasuredSystem, Caller> callers = new EnumMap<>(MeasuredSystem.class);

	/** Starts a system, and activates its entities. */
	void add(MeasuredSystem system, int ids, int inFlight) throws InterruptedException {
		Pair pair = system.start();
		this.pairs.add(pair);
		Caller caller = new Caller(pair::call, ids, inFlight);
		caller.call(IntStream.range(0, ids));
		this.callers.put(system, caller);
	}

	void run(int warmupRounds, int rounds, Duration turn, Consumer<Record> out) throws InterruptedException {
		Map<MeasuredSystem, List<Long>> rates = new EnumMap<>(MeasuredSystem.class);
		List<MeasuredSystem> order = new ArrayList<>(this.callers.keySet());
		CompilationMXBean jit = ManagementFactory.getCompilationMXBean();
		for (int round = -warmupRounds; round < rounds; round++) {
			Collections.shuffle(order);
			long jitBefore = jit.getTotalCompilationTime();
			Map<MeasuredSystem, Long> ofRound = new EnumMap<>(MeasuredSystem.class);
			for (MeasuredSystem system : order) {
				ofRound.put(system, Objects.requireNonNull(this.callers.get(system)).rate(turn));
			}
			out.accept(new Round("round", round, ofRound, jit.getTotalCompilationTime() - jitBefore));
			if (round >= 0) {
				ofRound.forEach((system, rate) -> rates.computeIfAbsent(system, (key) -> new ArrayList<>()).add(rate));
			}
		}
		rates.forEach((system, values) -> out.accept(new Rate("rate", system, MedianRange.of(values))));
		for (Aim aim : AIMS) {
			List<Long> own = rates.get(aim.system());
			List<Long> baseline = rates.get(aim.baseline());
			if (own != null && baseline != null) {
				out.accept(
						new Ratio("ratio", aim.system(), aim.baseline(), PairedRatio.of(own, baseline), aim.ratio()));
			}
		}
	}

	@Override
	public void close() {
		this.pairs.forEach(Pair::close);
	}

	private record Aim(MeasuredSystem system, MeasuredSystem baseline, double ratio) {
	}

	record Round(String measure, int round, Map<MeasuredSystem, Long> perSecond, long jitMillis) {
	}

	record Rate(String measure, MeasuredSystem system, MedianRange perSecond) {
	}

	record Ratio(String measure, MeasuredSystem system, MeasuredSystem baseline, PairedRatio ratio, double aim) {
	}

}
