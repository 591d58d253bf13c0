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
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * How far the cron schedules of one shard have come, for its next holder. Each id has had
 * its runs up to one time, except those that are named. So it is small unless many runs
 * wait. The collections must not be changed.
 *
 * @param token the token of the holder
 * @param until the time up to which the runs may have started
 * @param schedules the {@linkplain RunRule#key keys} of the schedules of that holder
 * @param owed the runs that were due by that time, and have not started
 * @param running the runs that may have started, and have not ended
 */
public record CronTimes(long token, Instant until, Set<String> schedules, List<Runs> owed, List<Runs> running) {

	/**
	 * The clock of the former holder may be ahead, so a time this near may have had its
	 * run.
	 */
	static final Duration CLOCK_DIFFERENCE = Duration.ofSeconds(1);

	/** More than the fields of an entry on the wire, without its text and its ids. */
	private static final int ENTRY_BYTES = 64;

	/** Returns the times of a holder that knows nothing of the runs before it. */
	static CronTimes unknown(long token, List<RunRule> rules, Instant now) {
		return new CronTimes(token, now.plus(CLOCK_DIFFERENCE), keys(rules), List.of(), List.of());
	}

	/** Returns the last times of a shard, whose ids start no further run. */
	static CronTimes last(Shard shard, List<RunRule> rules, Instant now) {
		// the clock may be behind that of the former holder, or may have been set back
		return of(shard, rules, now, (run) -> run.state == ScheduledRun.State.ADMITTED).heldUnder(shard.lock().token());
	}

	/**
	 * Returns the times of a shard in which each announced run counts as started. They
	 * name no owed run before the first id has had its turn.
	 */
	static CronTimes announced(Shard shard, List<RunRule> rules, Instant now) {
		Instant earliest = shard.listed.isEmpty() ? now
				: (shard.progress != null) ? shard.progress.until() : Instant.EPOCH;
		return of(shard, rules, earliest, (run) -> run.number != 0);
	}

	private static CronTimes of(Shard shard, List<RunRule> rules, Instant earliest, Predicate<ScheduledRun> started) {
		List<ScheduledRun> runs = shard.listed.values()
			.stream()
			.flatMap((listed) -> Stream.of(listed.runs))
			.filter((run) -> rules.contains(run.rule()))
			.toList();
		Instant until = runs.stream()
			.map((run) -> started.test(run) ? Objects.requireNonNull(run.due)
					: Objects.requireNonNull(run.record).latest())
			.reduce(earliest, BinaryOperator.maxBy(Comparator.naturalOrder()));
		return new CronTimes(shard.lock().token(), until, keys(rules),
				group(runs, (run) -> !started.test(run) && run.due != null && !run.due.isAfter(until)),
				group(runs, started));
	}

	private static List<Runs> group(List<ScheduledRun> runs, Predicate<ScheduledRun> condition) {
		Map<List<Object>, Runs> groups = new LinkedHashMap<>();
		for (ScheduledRun run : runs) {
			if (condition.test(run)) {
				Instant due = Objects.requireNonNull(run.due);
				groups
					.computeIfAbsent(List.of(run.rule(), due),
							(absent) -> new Runs(run.rule().key(), due, new HashSet<>()))
					.ids()
					.add(Shards.hash(run.listed.id));
			}
		}
		return List.copyOf(groups.values());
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
		for (Runs runs : times.owed) {
			if (runs.schedule().equals(key) && runs.ids().contains(Shards.hash(id))) {
				return runs.due().minusMillis(1);
			}
		}
		return times.until;
	}

	CronTimes heldUnder(long token) {
		return new CronTimes(token, this.until, this.schedules, this.owed, List.of());
	}

	/** Returns these times without any statement about some schedules. */
	CronTimes without(List<String> keys) {
		return new CronTimes(this.token, this.until,
				this.schedules.stream().filter((key) -> !keys.contains(key)).collect(Collectors.toUnmodifiableSet()),
				this.owed.stream().filter((runs) -> !keys.contains(runs.schedule())).toList(), this.running);
	}

	/** Returns times by which no run is due up to a time. */
	CronTimes doneBy(Instant time) {
		return new CronTimes(this.token, time.isAfter(this.until) ? time : this.until, this.schedules, List.of(),
				List.of());
	}

	/** Returns a time after which all runs are due that have not ended. */
	Instant allDoneUntil() {
		return namedRuns().map((runs) -> runs.due().minusMillis(1))
			.reduce(this.until, BinaryOperator.minBy(Comparator.naturalOrder()));
	}

	/** Returns an upper bound of its size on the wire. */
	int bytes() {
		return ENTRY_BYTES + this.schedules.stream().mapToInt(CronTimes::bytes).sum()
				+ namedRuns().mapToInt((runs) -> bytes(runs.schedule()) + Long.BYTES * runs.ids().size()).sum();
	}

	private Stream<Runs> namedRuns() {
		return Stream.concat(this.owed.stream(), this.running.stream());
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
	public record Runs(String schedule, Instant due, Set<Long> ids) {
	}

}
