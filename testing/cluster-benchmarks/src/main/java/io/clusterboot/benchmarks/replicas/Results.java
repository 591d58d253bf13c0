package io.clusterboot.benchmarks.replicas;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.clusterboot.benchmarks.statistics.MedianRange;
import io.clusterboot.benchmarks.statistics.PairedRatio;

/**
 * The turns that count, and their tables in Markdown.
 */
final class Results {

	private final Map<Measure, List<Sample>> samples = new EnumMap<>(Measure.class);

	/** Adds a turn. Those of a measure are added round by round. */
	void add(Measure measure, Contender system, Figure figure, long cpuNanos) {
		this.samples.computeIfAbsent(measure, (key) -> new ArrayList<>()).add(new Sample(system, figure, cpuNanos));
	}

	/** Prints a table for each peer of the first system, and one of processor times. */
	void print(List<Contender> systems, PrintWriter out) {
		systems.subList(1, systems.size()).forEach((peer) -> printPeer(systems, peer, out));
		printCpu(systems, out);
	}

	void printPeer(List<Contender> systems, Contender peer, PrintWriter out) {
		Contender own = systems.get(0);
		List<Column> columns = new ArrayList<>(List.of(median(own), median(peer), ratio("ratio", own, peer)));
		if (systems.indexOf(Contender.baseline) > 0 && peer != Contender.baseline) {
			columns.add(ratio("ratio of the baseline", Contender.baseline, peer));
		}
		print("measure", this.samples.keySet().stream().filter(peer::takes).filter(own::takes).toList(), Measure::label,
				columns, out);
	}

	void printCpu(List<Contender> systems, PrintWriter out) {
		print("processor time for each operation, µs", this.samples.keySet(), (measure) -> "`" + measure + "`",
				systems.stream().map(this::cpu).toList(), out);
	}

	private Column median(Contender system) {
		return new Column(system.label(), system,
				(measure) -> measure.format(MedianRange.of(values(measure, system)).median()));
	}

	private Column ratio(String title, Contender system, Contender peer) {
		return new Column(title, system, (measure) -> {
			// a run that ended early may lack the last turn of one system
			List<Long> own = values(measure, system);
			List<Long> others = values(measure, peer);
			PairedRatio ratio = PairedRatio.of(own.subList(0, Math.min(own.size(), others.size())), others);
			return String.format(Locale.ROOT, "%.2f (%.2f to %.2f)", ratio.mean(), ratio.low(), ratio.high());
		});
	}

	private Column cpu(Contender system) {
		return new Column(system.label(), system, (measure) -> {
			long nanos = samples(measure, system).stream().mapToLong(Sample::cpuNanos).sum();
			long count = samples(measure, system).stream().mapToLong((sample) -> sample.figure().operations()).sum();
			return String.format(Locale.ROOT, "%,.1f", nanos / 1000.0 / count);
		});
	}

	private List<Long> values(Measure measure, Contender system) {
		return samples(measure, system).stream().map((sample) -> sample.figure().value()).toList();
	}

	private List<Sample> samples(Measure measure, Contender system) {
		return this.samples.getOrDefault(measure, List.of())
			.stream()
			.filter((sample) -> sample.system() == system)
			.toList();
	}

	private static void print(String title, Collection<Measure> rows, Function<Measure, String> label,
			List<Column> columns, PrintWriter out) {
		out.println();
		out.println(row(title, columns, Column::title));
		out.println("|---".repeat(columns.size() + 1) + "|");
		for (Measure measure : rows) {
			out.println(row(label.apply(measure), columns,
					(column) -> column.system().takes(measure) ? column.cell().apply(measure) : ""));
		}
	}

	private static String row(String first, List<Column> columns, Function<Column, String> cell) {
		return columns.stream().map(cell).collect(Collectors.joining(" | ", "| " + first + " | ", " |"));
	}

	private record Sample(Contender system, Figure figure, long cpuNanos) {
	}

	private record Column(String title, Contender system, Function<Measure, String> cell) {
	}

}
