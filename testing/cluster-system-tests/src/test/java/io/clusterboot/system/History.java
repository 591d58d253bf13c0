package io.clusterboot.system;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * The work of all replicas by one clock, and the rules that it must keep: work for a key
 * never overlaps, no run with a due time is doubled, and tokens never fall. A key is a
 * lock, a job, or one of the {@link Partitions}.
 * <p>
 * There is one exception. A frozen owner does not notice that it is replaced. After the
 * thaw it may briefly continue the one piece of work that it was granted before, with a
 * token below that of its successor.
 */
final class History {

	/** An interrupt comes at once after a thaw, and work then has 1.5 s to end. */
	private static final Duration THAW_ALLOWANCE = Duration.ofSeconds(2);

	private final List<Work> work;

	private final List<Freeze> freezes;

	History(List<Work> work, List<Freeze> freezes) {
		this.work = work.stream().sorted(Comparator.comparing(Work::start)).toList();
		this.freezes = List.copyOf(freezes);
	}

	/** Returns all work, by its start. */
	List<Work> all() {
		return this.work;
	}

	/** Returns the work for a key, by its start. */
	List<Work> of(String key) {
		return this.work.stream().filter((piece) -> piece.key().equals(key)).toList();
	}

	List<Finding> violations() {
		return findings().filter((finding) -> finding.kind() != Kind.THAWED_OWNER).toList();
	}

	/** Returns the work for which the exception was needed. */
	List<Work> ofThawedOwners() {
		return findings().filter((finding) -> finding.kind() == Kind.THAWED_OWNER)
			.map(Finding::work)
			.distinct()
			.toList();
	}

	private Stream<Finding> findings() {
		return this.work.stream()
			.map(Work::key)
			.distinct()
			.map(this::of)
			.flatMap((ofKey) -> Stream.of(overlaps(ofKey), doubledRuns(ofKey), fallingTokens(ofKey)))
			.flatMap(List::stream);
	}

	private List<Finding> overlaps(List<Work> ofKey) {
		List<Finding> findings = new ArrayList<>();
		List<Work> running = new ArrayList<>();
		for (Work next : ofKey) {
			running.removeIf((earlier) -> !earlier.end().isAfter(next.start()));
			for (Work earlier : running) {
				findings.add((earlier.token() < next.token()) ? conflict(Kind.OVERLAP, earlier, next, ofKey)
						: conflict(Kind.OVERLAP, next, earlier, ofKey));
			}
			running.add(next);
		}
		return findings;
	}

	private static List<Finding> doubledRuns(List<Work> ofKey) {
		List<Finding> findings = new ArrayList<>();
		Map<Instant, Work> byDueTime = new HashMap<>();
		for (Work run : ofKey) {
			Work first = (run.due() != null) ? byDueTime.putIfAbsent(run.due(), run) : null;
			if (first != null) {
				findings.add(new Finding(Kind.DOUBLED_RUN, run, first));
			}
		}
		return findings;
	}

	private List<Finding> fallingTokens(List<Work> ofKey) {
		List<Finding> findings = new ArrayList<>();
		Work highest = ofKey.get(0);
		for (Work next : ofKey.subList(1, ofKey.size())) {
			// All runs and instances of one owner have the same token, but each hold has
			// a new one.
			boolean sameOwner = !next.isHold() && next.token() == highest.token()
					&& next.process() == highest.process();
			if (next.token() > highest.token()) {
				highest = next;
			}
			else if (!sameOwner) {
				findings.add(conflict(Kind.FALLING_TOKEN, next, highest, ofKey));
			}
		}
		return findings;
	}

	private Finding conflict(Kind kind, Work stale, Work successor, List<Work> ofKey) {
		boolean excused = stale.token() < successor.token() && this.freezes.stream()
			.anyMatch((freeze) -> freeze.start().isBefore(successor.start()) && continuesAfter(freeze, stale, ofKey));
		return new Finding(excused ? Kind.THAWED_OWNER : kind, stale, successor);
	}

	private static boolean continuesAfter(Freeze freeze, Work stale, List<Work> ofKey) {
		return !stale.end().isAfter(freeze.end().plus(THAW_ALLOWANCE)) && ofKey.stream()
			.filter((piece) -> piece.process() == freeze.process() && piece.end().isAfter(freeze.end()))
			.findFirst()
			.filter(stale::equals)
			.isPresent();
	}

	/**
	 * Returns the keys for which no work has begun after a time. An idle cluster breaks
	 * no rule, so a test also demands that there is none.
	 */
	List<String> idleSince(Instant time, List<String> keys) {
		return keys.stream()
			.filter((key) -> of(key).stream().noneMatch((piece) -> piece.start().isAfter(time)))
			.toList();
	}

	/** Returns the longest time within a period in which no work for a key went on. */
	Duration longestGap(String key, Instant from, Instant to) {
		Duration longest = Duration.ZERO;
		Instant busyUntil = from;
		for (Work piece : of(key)) {
			if (piece.end().isAfter(busyUntil) && piece.start().isBefore(to)) {
				longest = longer(longest, Duration.between(busyUntil, piece.start()));
				busyUntil = piece.end();
			}
		}
		return longer(longest, Duration.between(busyUntil, to));
	}

	/** Returns the longest such time of any of some keys. */
	Duration longestGap(List<String> keys, Instant from, Instant to) {
		return keys.stream().map((key) -> longestGap(key, from, to)).reduce(Duration.ZERO, History::longer);
	}

	/**
	 * Returns the work for partitions that some processes have begun before all others
	 * had ended theirs. If the size of the range differs, any two ids may share data.
	 */
	List<Work> earlyPartitionsOf(List<Long> processes) {
		Map<Boolean, List<Work>> theirs = this.work.stream()
			.filter(Work::isOfPartition)
			.collect(Collectors.partitioningBy((piece) -> processes.contains(piece.process())));
		Instant end = theirs.get(false).stream().map(Work::end).max(Comparator.naturalOrder()).orElse(Instant.MIN);
		return theirs.get(true).stream().filter((piece) -> piece.start().isBefore(end)).toList();
	}

	private static Duration longer(Duration one, Duration other) {
		return (one.compareTo(other) > 0) ? one : other;
	}

	List<Work> interruptedSince(Instant time) {
		return this.work.stream()
			.filter((piece) -> piece.interrupted() != null && piece.interrupted().isAfter(time))
			.toList();
	}

	/**
	 * A hold of a lock, a run of a job or a tenant, or a run or an instance of a
	 * partition.
	 *
	 * @param key the name of the lock, the job, the partition or the schedule of a tenant
	 * @param process the id of the process
	 * @param token the fencing token
	 * @param due when the run of a job or of a tenant was due; otherwise null
	 * @param start when it began
	 * @param end the last time at which it certainly went on
	 * @param interrupted when its thread was interrupted, if it was
	 */
	record Work(String key, long process, long token, @Nullable Instant due, Instant start, Instant end,
			@Nullable Instant interrupted) {

		boolean isOfPartition() {
			return this.key.startsWith(Partitions.PREFIX);
		}

		boolean isHold() {
			return this.due == null && !isOfPartition();
		}

		boolean isOf(List<ClusterProcess> nodes) {
			return nodes.stream().anyMatch((node) -> node.pid() == this.process);
		}

	}

	/** A process was stopped at the start, and did not continue before the end. */
	record Freeze(long process, Instant start, Instant end) {
	}

	/** Two pieces of work for one key that conflict. */
	record Finding(Kind kind, Work work, Work other) {
	}

	enum Kind {

		OVERLAP, DOUBLED_RUN, FALLING_TOKEN, THAWED_OWNER

	}

}
