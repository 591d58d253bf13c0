package io.clusterboot.internal.jobs;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.ownership.Ownership;
import org.slf4j.event.Level;

/**
 * Moves a singleton when its {@link FailureStreaks} say so, or when a job gets no thread.
 * It is the move of an operator, which neither repeats nor loses a run.
 */
final class JobFailover {

	/** 3 s in checks of the watchdog, which do not count a pause of the process. */
	private static final int FIRST_WAIT_CHECKS = 12;

	private static final int LONGEST_WAIT_CHECKS = 200 * FIRST_WAIT_CHECKS;

	/** A limit grows with each move without a run, as all members may be busy. */
	private final Map<WaitingJobs, Integer> waitLimits = new ConcurrentHashMap<>();

	private final Map<WaitingJobs.Wait, Integer> waited = new HashMap<>();

	private final Notices notices = new Notices(Duration.ofMinutes(5), System::nanoTime);

	private final Map<String, FailureStreaks> bySingleton = new HashMap<>();

	private final SharedJobBoard board;

	private final Ownership ownership;

	JobFailover(SharedJobBoard board, Ownership ownership) {
		this.board = board;
		this.ownership = ownership;
	}

	/** The board has the end of a run. */
	synchronized void onEnded(String job, boolean failed) {
		JobStatus status = (failed || !this.bySingleton.isEmpty())
				? this.board.read((board) -> board.status(job, Instant.now())) : null;
		if (status != null) {
			FailureStreaks streaks = this.bySingleton.computeIfAbsent(status.singleton(),
					(name) -> new FailureStreaks());
			streaks.onEnded(job, failed);
			streaks.due(Timer.now())
				.ifPresent((failing) -> this.board.read((board) -> board.successor(failing))
					.ifPresent((next) -> move(status.singleton(), next, () -> onMoved(failing, next, streaks))));
		}
	}

	/** The failures of a job count only while this member has and owns it. */
	synchronized void forget(String job) {
		this.bySingleton.values().forEach((streaks) -> streaks.onEnded(job, false));
	}

	private synchronized void onMoved(String job, NodeAddress next, FailureStreaks streaks) {
		if (streaks.onMoved(Timer.now())) {
			Loggers.OWNERSHIP.warn("Job '{}' has failed at least {} times in a row on this member. It moves to {}. "
					+ "If it succeeds there, restart this member. Otherwise correct the job. The failed runs are not repeated",
					job, FailureStreaks.LIMIT, next);
		}
	}

	void watchWaits(WaitingJobs singleton) {
		this.waitLimits.putIfAbsent(singleton, FIRST_WAIT_CHECKS);
	}

	void unwatchWaits(WaitingJobs singleton) {
		this.waitLimits.remove(singleton);
	}

	/**
	 * Moves the singletons whose scheduler stands still. Only the watchdog calls it.
	 * @return the ms until a run may wait; 0 or less if one does
	 */
	long checkWaits() {
		Map<WaitingJobs.Wait, Integer> ended = new HashMap<>(this.waited);
		this.waitLimits.forEach((singleton, limit) -> {
			List<WaitingJobs.Wait> waits = singleton.waits();
			if (waits != null && waits.isEmpty()) {
				this.waitLimits.replace(singleton, FIRST_WAIT_CHECKS);
			}
			else if (waits != null) {
				waits.forEach(ended::remove);
				waits.forEach((run) -> this.waited.merge(run, 1, Integer::sum));
				waits.stream()
					.filter((run) -> this.waited.getOrDefault(run, 1) % limit == 0)
					.findFirst()
					.ifPresent((run) -> onNoThread(singleton, run.names(), limit));
			}
		});
		// a scheduler that works off many short runs is not blocked
		List<String> advancing = ended.keySet().stream().map(WaitingJobs.Wait::scheduler).distinct().toList();
		this.waited.keySet().removeIf((run) -> advancing.contains(run.scheduler()));
		return this.waitLimits.keySet().stream().mapToLong(WaitingJobs::timerDelayMs).min().orElse(Long.MAX_VALUE);
	}

	private void onNoThread(WaitingJobs singleton, JobNames job, int limit) {
		if (!singleton.isMovable()) {
			warnNoThread(job, "It waits, because its singleton has a lifecycle bean, another run or a manual run");
			return;
		}
		this.board.read((board) -> board.successor(job.shown()))
			.ifPresentOrElse((next) -> move(job.singleton(), next, () -> {
				this.waitLimits.replace(singleton, Math.min(4 * limit, LONGEST_WAIT_CHECKS));
				warnNoThread(job, "It moves to another member");
			}), () -> warnNoThread(job, "It waits, because no other member can run it"));
	}

	private void warnNoThread(JobNames job, String result) {
		this.notices.log(Level.WARN, "ownership.job-without-thread", result,
				"Job '" + job.shown() + "' is due, but its scheduler has no free thread. " + result
						+ ". Raise spring.task.scheduling.pool.size, "
						+ "or with virtual threads spring.task.scheduling.simple.concurrency-limit. "
						+ "If another task hangs, a thread dump shows it",
				null);
	}

	private void move(String singleton, NodeAddress next, Runnable onBegun) {
		this.ownership.move(singleton, next).thenRun(onBegun).exceptionally((refusal) -> {
			Loggers.OWNERSHIP.debug("'{}' stays for now: {}", singleton, refusal.toString());
			return null;
		});
	}

}
