package io.clusterboot.benchmarks.entities;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

import io.clusterboot.benchmarks.statistics.MedianRange;
import io.clusterboot.benchmarks.statistics.PairedRatio;

/** Named figures that are measured repeatedly in a small and in a large setting. */
final class Samples {

	private final Map<String, NavigableMap<Integer, List<Long>>> figures = new LinkedHashMap<>();

	void add(String measure, int size, long value) {
		this.figures.computeIfAbsent(measure, (key) -> new TreeMap<>())
			.computeIfAbsent(size, (key) -> new ArrayList<>())
			.add(value);
	}

	void report(MeasuredSystem system, Consumer<Record> out) {
		this.figures.forEach((measure, values) -> {
			Map<Integer, MedianRange> ranges = new TreeMap<>();
			values.forEach((size, series) -> ranges.put(size, MedianRange.of(series)));
			out.accept(new Summary(measure, system, ranges,
					PairedRatio.of(values.lastEntry().getValue(), values.firstEntry().getValue())));
		});
	}

	record Summary(String measure, MeasuredSystem system, Map<Integer, MedianRange> at, PairedRatio largeToSmall) {
	}

}
