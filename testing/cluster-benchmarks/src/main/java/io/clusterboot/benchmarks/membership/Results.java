package io.clusterboot.benchmarks.membership;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The samples of a run, and their tables in Markdown.
 *
 * @param samples the samples
 */
record Results(List<Sample> samples) {

	static Results parse(List<JsonNode> lines) {
		return new Results(lines.stream().map((line) -> JsonMapper.shared().treeToValue(line, Sample.class)).toList());
	}

	List<Integer> sizes() {
		return this.samples.stream().map(Sample::nodes).distinct().sorted().toList();
	}

	List<Contender> systems() {
		return this.samples.stream().map(Sample::system).distinct().sorted().toList();
	}

	Optional<Summary> summary(Contender system, int nodes, Figure figure) {
		List<Sample> sorted = samplesOf(system, nodes, figure).stream()
			.sorted(Comparator.comparingDouble(Sample::value))
			.toList();
		if (sorted.isEmpty()) {
			return Optional.empty();
		}
		int last = sorted.size() - 1;
		Sample upperMiddle = sorted.get((last + 1) / 2);
		return Optional.of(new Summary(figure.convert((sorted.get(last / 2).value() + upperMiddle.value()) / 2),
				figure.convert(sorted.get(0).value()), figure.convert(sorted.get(last).value()), sorted.size(),
				upperMiddle.details().containsKey(Sample.TIMED_OUT)));
	}

	private List<Sample> samplesOf(Contender system, int nodes, Figure figure) {
		if (figure == Figure.idleOwnMillis) {
			List<Sample> all = samplesOf(system, nodes, Figure.idleCpuMillis);
			List<Sample> jvm = samplesOf(system, nodes, Figure.idleJvmMillis);
			return IntStream.range(0, Math.min(all.size(), jvm.size()))
				.mapToObj((i) -> new Sample(system, nodes, figure, all.get(i).value() - jvm.get(i).value(), Map.of()))
				.toList();
		}
		return this.samples.stream()
			.filter((sample) -> sample.system() == system && sample.nodes() == nodes && sample.figure() == figure)
			.toList();
	}

	/** Returns a heading and a table for each size. */
	String tables() {
		StringBuilder text = new StringBuilder();
		for (int nodes : sizes()) {
			text.append("\n### ").append(nodes).append(" members\n\n");
			text.append(row("measure", systems().stream().map(Contender::label), "ratio to the better peer"));
			text.append("|---".repeat(systems().size() + 2)).append("|\n");
			for (Figure figure : Figure.values()) {
				List<String> cells = systems().stream()
					.map((system) -> summary(system, nodes, figure).map(Summary::cell).orElse(""))
					.toList();
				if (!cells.stream().allMatch(String::isEmpty)) {
					text.append(row(figure.label(), cells.stream(), ratio(nodes, figure)));
				}
			}
			text.append(falseAlarms(nodes));
		}
		return text.toString();
	}

	/** Names the systems that were not at rest while they should have been idle. */
	private String falseAlarms(int nodes) {
		return this.samples.stream()
			.filter((sample) -> sample.nodes() == nodes && sample.details().getOrDefault(Sample.FALSE_ALARMS, 0.0) > 0)
			.map((sample) -> "\n" + sample.system().label() + " reported running members as lost while it was idle.\n")
			.distinct()
			.collect(Collectors.joining());
	}

	private String ratio(int nodes, Figure figure) {
		Optional<Summary> peer = systems().stream()
			.filter(Contender::isPeer)
			.flatMap((system) -> summary(system, nodes, figure).stream())
			.min(Comparator.comparingDouble(Summary::median));
		return summary(Contender.clusterboot, nodes, figure)
			.flatMap((own) -> peer.filter((best) -> !own.timedOut() && !best.timedOut() && best.median() > 0)
				.map((best) -> format(own.median() / best.median())))
			.orElse("");
	}

	private static String row(String first, Stream<String> cells, String last) {
		return cells.collect(Collectors.joining(" | ", "| " + first + " | ", " | " + last + " |\n"));
	}

	/** Writes two significant digits, which is all that a few samples are worth. */
	static String format(double value) {
		BigDecimal rounded = BigDecimal.valueOf(value).round(new MathContext(2));
		return String.format(Locale.ROOT, "%,." + Math.max(rounded.scale() + 2 - rounded.precision(), 0) + "f",
				rounded);
	}

	/**
	 * The samples of one figure, in the unit of its label.
	 *
	 * @param median the median
	 * @param min the lowest value
	 * @param max the highest value
	 * @param count the number of samples
	 * @param timedOut whether the median is only a lower bound
	 */
	record Summary(double median, double min, double max, int count, boolean timedOut) {

		String text() {
			return (this.timedOut ? "over " : "") + format(this.median);
		}

		String cell() {
			return (this.count == 1) ? text() : text() + " (" + format(this.min) + " to " + format(this.max) + ")";
		}

	}

}
