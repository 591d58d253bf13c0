package io.clusterboot.benchmarks.discovery;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.benchmarks.statistics.MedianRange;

/**
 * Writes outcomes as tables, with a row for each event and a column for each contender.
 *
 * @param outcomes the outcomes of all trials
 */
record Results(List<Outcome> outcomes) {

	/** Returns the median of the failed requests, and their range. */
	String failed() {
		return table("failed requests", List.of(Event.values()), (trials) -> {
			MedianRange failed = MedianRange.of(trials.stream().map(Outcome::failed).toList());
			return (trials.stream().allMatch(Outcome::recovered) ? "" : "at least ")
					+ format(failed, (count) -> String.format(Locale.ROOT, "%,d", count));
		});
	}

	/** Returns the median time from a fault to the last failed request, and its range. */
	String times() {
		return table("last failure after", List.of(Event.freeze, Event.kill), (trials) -> {
			List<Outcome> endless = trials.stream().filter((trial) -> !trial.recovered()).toList();
			if (!endless.isEmpty()) {
				long observed = endless.stream().mapToLong(Outcome::observedMillis).min().orElseThrow();
				return "not within " + observed / 1000 + " s"
						+ ((endless.size() < trials.size()) ? " in " + endless.size() + " of " + trials.size() : "");
			}
			List<Long> times = trials.stream()
				.map((trial) -> (trial.lastFailureMillis() != null) ? trial.lastFailureMillis() : 0L)
				.toList();
			return format(MedianRange.of(times), (millis) -> String.format(Locale.ROOT, "%.1f s", millis / 1000.0));
		});
	}

	/** Returns the sums of the failed and of all requests, and the number of trials. */
	String totals() {
		return table("in all trials", List.of(Event.values()),
				(trials) -> String.format(Locale.ROOT, "%,d of %,d in %d %s",
						trials.stream().mapToLong(Outcome::failed).sum(),
						trials.stream().mapToLong(Outcome::requests).sum(), trials.size(),
						(trials.size() == 1) ? "trial" : "trials"));
	}

	private static String format(MedianRange range, Function<Long, String> format) {
		String min = format.apply(range.min());
		String max = format.apply(range.max());
		return format.apply(range.median()) + (min.equals(max) ? "" : " (" + min + " to " + max + ")");
	}

	private String table(String title, List<Event> events, Function<List<Outcome>, String> cell) {
		List<Contender> systems = this.outcomes.stream().map(Outcome::system).distinct().sorted().toList();
		StringBuilder text = new StringBuilder(row(title, systems.stream().map(Contender::label)));
		text.append("|---").append("|---:".repeat(systems.size())).append("|\n");
		for (Event event : events) {
			text.append(row(event.label(),
					systems.stream()
						.map((system) -> trials(system, event))
						.map((trials) -> trials.isEmpty() ? "" : cell.apply(trials))));
		}
		return text.toString();
	}

	private List<Outcome> trials(Contender system, Event event) {
		return this.outcomes.stream().filter((trial) -> trial.system() == system && trial.event() == event).toList();
	}

	private static String row(String name, Stream<String> cells) {
		return cells.collect(Collectors.joining(" | ", "| " + name + " | ", " |\n"));
	}

}
