package io.clusterboot.system;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Counts the runs of a cron job for each time at which it was due. A run that is added
 * with another time counts for the last due time before it.
 */
final class RunsByDueTime {

	private final Duration period;

	private final NavigableMap<Instant, List<String>> runs = new TreeMap<>();

	RunsByDueTime(Duration period) {
		this.period = period;
	}

	void add(Instant time, String node) {
		this.runs.computeIfAbsent(lastDue(time), (due) -> new ArrayList<>()).add(node + " at " + time);
	}

	/** Returns the first time after a given one at which the job is due. */
	Instant nextDue(Instant time) {
		return lastDue(time).plus(this.period);
	}

	private Instant lastDue(Instant time) {
		return Instant.ofEpochSecond(time.getEpochSecond() - time.getEpochSecond() % this.period.toSeconds());
	}

	void assertNoneRepeated() {
		assertThat(this.runs.entrySet()).filteredOn((due) -> due.getValue().size() > 1).as("repeated runs").isEmpty();
	}

	/** Asserts that the job ran for each due time after one time and up to another. */
	void assertNoneLost(Instant after, Instant until) {
		List<Instant> due = Stream.iterate(nextDue(after), (time) -> !time.isAfter(until), this::nextDue).toList();
		assertThat(due).as("due times after %s and up to %s", after, until).isNotEmpty();
		assertThat(due).filteredOn((time) -> !this.runs.containsKey(time)).as("lost runs in %s", this).isEmpty();
	}

	@Override
	public String toString() {
		return this.runs.toString();
	}

}
