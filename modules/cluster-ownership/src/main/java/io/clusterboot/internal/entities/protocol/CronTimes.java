package io.clusterboot.internal.entities.protocol;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * How far the cron schedules of one shard have come, for its next holder. Each id has had
 * its runs up to one time, except those that are named. So it is small unless many runs
 * wait. The collections must not be changed.
 *
 * @param token the token of the holder
 * @param until the time up to which the runs have started
 * @param schedules the {@linkplain RunRule#key keys} of the schedules of that holder
 * @param owed the runs that were due by that time, and have not started
 */
public record CronTimes(long token, Instant until, Set<String> schedules, List<Owed> owed) {

	/**
	 * The clock of the former holder may be ahead, so a time this near may have had its
	 * run. {@link CronHandOver} needs the same value on all hosts.
	 */
	static final Duration CLOCK_DIFFERENCE = Duration.ofSeconds(1);

	/** More than the fields of an entry on the wire, without its text and its ids. */
	private static final int ENTRY_BYTES = 64;

	/** Returns the times of a holder that knows nothing of the runs before it. */
	static CronTimes unknown(long token, List<RunRule> rules, Instant now) {
		return new CronTimes(token, now.plus(CLOCK_DIFFERENCE), keys(rules), List.of());
	}

	/** Returns the present times of the ids of a shard. */
	static CronTimes of(Shard shard, List<RunRule> rules, Instant now) {
		List<ScheduledRun> runs = shard.listed.values()
			.stream()
			.flatMap((listed) -> Stream.of(listed.runs))
			.filter((run) -> run.rule().isCron())
			.toList();
		// the clock may be behind that of the former holder, or may have been set back
		Instant until = runs.stream()
			.map((run) -> (run.state == ScheduledRun.State.ADMITTED) ? Objects.requireNonNull(run.due)
					: Objects.requireNonNull(run.record).latest())
			.reduce(now, BinaryOperator.maxBy(Comparator.naturalOrder()));
		Map<List<Object>, Owed> owed = new LinkedHashMap<>();
		for (ScheduledRun run : runs) {
			if (run.isOwedBy(until)) {
				Instant due = Objects.requireNonNull(run.due);
				owed.computeIfAbsent(List.of(run.rule(), due),
						(absent) -> new Owed(run.rule().key(), due, new HashSet<>()))
					.ids()
					.add(Shards.hash(run.listed.id));
			}
		}
		return new CronTimes(shard.lock().token(), until, keys(rules), List.copyOf(owed.values()));
	}

	private static Set<String> keys(List<RunRule> rules) {
		return rules.stream().map(RunRule::key).collect(Collectors.toUnmodifiableSet());
	}

	/**
	 * Returns the time up to which an id needs no run. A schedule that is new or changed
	 * makes up for none.
	 * @param times null for an id that was not listed when its shard arrived
	 */
	static Instant doneUntil(@Nullable CronTimes times, String key, String id, Instant now) {
		if (times == null || !times.schedules.contains(key)) {
			return now.plus(CLOCK_DIFFERENCE);
		}
		for (Owed runs : times.owed) {
			if (runs.schedule().equals(key) && runs.ids().contains(Shards.hash(id))) {
				return runs.due().minusMillis(1);
			}
		}
		return times.until;
	}

	CronTimes heldUnder(long token) {
		return new CronTimes(token, this.until, this.schedules, this.owed);
	}

	/** Returns a time after which all runs are due that have not started. */
	Instant allDoneUntil() {
		return this.owed.stream()
			.map((runs) -> runs.due().minusMillis(1))
			.reduce(this.until, BinaryOperator.minBy(Comparator.naturalOrder()));
	}

	/** Returns an upper bound of its size on the wire. */
	int bytes() {
		return ENTRY_BYTES + this.schedules.stream().mapToInt(CronTimes::bytes).sum()
				+ this.owed.stream().mapToInt((runs) -> bytes(runs.schedule()) + Long.BYTES * runs.ids().size()).sum();
	}

	private static int bytes(String text) {
		return ENTRY_BYTES + text.getBytes(StandardCharsets.UTF_8).length;
	}

	/**
	 * The runs of one schedule and one time.
	 *
	 * @param schedule its key
	 * @param due when they were due
	 * @param ids the {@linkplain Shards#hash hashes} of their ids
	 */
	public record Owed(String schedule, Instant due, Set<Long> ids) {
	}

}
