package io.clusterboot.internal.health;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.logging.Printable;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * Reports work that takes unusually long, interrupts it after its longest time, and
 * declares it stuck if it outlasts an interrupt by the grace period. It never releases a
 * key.
 * <p>
 * The loss of a key counts only while another member could take the work. Otherwise a
 * restart would stop the only replica, and prevent no second run.
 */
final class LongWork {

	/** Limits the problems, and the lines of each stage within 10 s. */
	private static final int MAX_REPORTS = 10;

	private static final int FRAMES_IN_MESSAGE = 3;

	private final Notices notices = new Notices();

	private Map<WatchedWork, Finding> findings = Map.of();

	private long lines;

	private volatile BooleanSupplier alone = () -> false;

	/** Sets what tells whether no other node could take the work of this one. */
	void setAlone(BooleanSupplier alone) {
		this.alone = alone;
	}

	/** Returns the problems of the work that runs at a time in ns, the worst first. */
	List<Problem> check(List<WatchedWork> running, WatchdogSettings settings, long now) {
		// a lock may be held for as long as the job around it usually runs
		Set<@Nullable Thread> excused = new HashSet<>();
		for (WatchedWork work : running) {
			if (work.excusesLocks() && exceeds(work, settings.warnAfter())
					&& !exceeds(work, work.slowAfter(settings))) {
				excused.add(work.thread());
			}
		}
		Map<WatchedWork, Finding> found = new HashMap<>();
		Map<Thread, StackTraceElement[]> stacks = new HashMap<>();
		for (WatchedWork work : running) {
			Finding before = this.findings.get(work);
			Stage stage = stage(work, before, settings, now);
			if (stage != null && (stage != Stage.SLOW || !excused.contains(work.thread()))) {
				found.put(work, (before != null && before.stage() == stage) ? before : enter(stage, work, stacks, now));
			}
		}
		this.findings = found;
		List<Finding> shown = found.values()
			.stream()
			.filter((finding) -> finding.stage() != Stage.LOST
					|| exceeds(finding.work(), finding.work().slowAfter(settings)))
			.sorted(Comparator.comparing(Finding::stage).thenComparingLong((finding) -> finding.since() - now))
			.toList();
		List<Problem> problems = new ArrayList<>(shown.stream().limit(MAX_REPORTS).map(Finding::toProblem).toList());
		if (shown.size() > MAX_REPORTS) {
			problems.add(new Problem(Problem.Type.SLOW_WORK,
					"Work is slow: " + (shown.size() - MAX_REPORTS) + " more runs, holds or calls"));
		}
		return problems;
	}

	private @Nullable Stage stage(WatchedWork work, @Nullable Finding before, WatchdogSettings settings, long now) {
		Stage last = (before != null) ? before.stage() : null;
		boolean lost = (last == Stage.LOST || work.hasLostKey()) && !this.alone.getAsBoolean();
		if (before != null && last != Stage.SLOW && (last != Stage.LOST || lost)) {
			return (now - before.since() >= settings.gracePeriod().toNanos()) ? Stage.STUCK : last;
		}
		if (lost) {
			return Stage.LOST;
		}
		if (exceeds(work, work.longestTime(settings))) {
			return Stage.OVERDUE;
		}
		return exceeds(work, work.slowAfter(settings)) ? Stage.SLOW : null;
	}

	private static boolean exceeds(WatchedWork work, @Nullable Duration time) {
		return time != null && work.age().compareTo(time) >= 0;
	}

	private Finding enter(Stage stage, WatchedWork work, Map<Thread, StackTraceElement[]> stacks, long now) {
		Thread thread = work.thread();
		Throwable stack = null;
		String place = "without a thread";
		if (thread != null) {
			stack = new Throwable("Stack of thread '" + thread.getName() + "'");
			stack.setStackTrace(stacks.computeIfAbsent(thread, Thread::getStackTrace));
			place = "on thread '" + thread.getName() + "' (" + thread.getState() + ")"
					+ Stream.of(stack.getStackTrace())
						.filter((frame) -> !"java.base".equals(frame.getModuleName()))
						.limit(FRAMES_IN_MESSAGE)
						.map((frame) -> " at " + frame)
						.collect(Collectors.joining());
		}
		Finding finding = new Finding(work, stage, now, place);
		// the loss of a key has a line of its own
		if (stage != Stage.LOST) {
			work.onReported(place);
			this.notices.log((stage == Stage.STUCK) ? Level.ERROR : Level.WARN, "ownership.long-work",
					stage.name() + (this.lines++ % MAX_REPORTS), finding.toProblem().message() + advice(stage), stack);
		}
		if (stage == Stage.OVERDUE) {
			work.interrupt();
		}
		return finding;
	}

	/** Returns the end of a log line. A problem of the node stays short without it. */
	private static String advice(Stage stage) {
		return switch (stage) {
			case SLOW, LOST -> ". Other work may wait for it. If that duration is normal, raise "
					+ "clusterboot.watchdog.warn-after, and for an entity also clusterboot.entities.timeout";
			case OVERDUE -> ", and may be half done. If that duration is normal, raise its longest time, "
					+ "such as maxRunTime of @OnOneMember or clusterboot.watchdog.max-run-time";
			case STUCK -> ", and give each query and each future in that code a timeout";
		};
	}

	private enum Stage {

		STUCK, OVERDUE, LOST, SLOW

	}

	private record Finding(WatchedWork work, Stage stage, long since, String place) {

		Problem toProblem() {
			String facts = Printable
				.of(this.work.describe() + " has been busy for " + this.work.age().toSeconds() + " s, " + this.place);
			return new Problem((this.stage == Stage.STUCK) ? Problem.Type.STUCK_WORK : Problem.Type.SLOW_WORK,
					switch (this.stage) {
						case SLOW, LOST -> "Work is slow: " + facts;
						case OVERDUE -> "Work exceeds its longest time: " + facts + ". It must end now";
						case STUCK -> "Work is stuck: " + facts
								+ ". It has not ended within clusterboot.watchdog.grace-period, so liveness fails. Restart the application";
					});
		}

	}

}
