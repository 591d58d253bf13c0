package io.clusterboot.internal.spring.shedlock;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongSupplier;

import org.jspecify.annotations.Nullable;

/**
 * The jobs that are late because their thread has waited for the first leader. A
 * scheduler has one thread by default, so other members may have finished the next jobs
 * of this thread too. ShedLock does not pass on when a job was due. Therefore the first
 * attempt of each job counts as due since the begin of the wait.
 */
final class Backlog {

	/** Each attempt may take this long, so a shorter wait makes no job late. */
	private static final Duration USUAL_WAIT = Duration.ofSeconds(1);

	/** How long after its wait a thread counts as late: as long as the longest wait. */
	private static final Duration CATCH_UP = Duration.ofSeconds(15);

	@SuppressWarnings("ThreadLocalUsage") // a wait concerns only the locks of one member
	private final ThreadLocal<@Nullable Wait> waits = new ThreadLocal<>();

	private final LongSupplier nanoTime;

	Backlog(LongSupplier nanoTime) {
		this.nanoTime = nanoTime;
	}

	/** The current thread has waited for the first leader until now, to run a job. */
	void onWaited(String job, Duration time) {
		if (time.compareTo(USUAL_WAIT) > 0 && this.waits.get() == null) {
			this.waits.set(new Wait(time, this.nanoTime.getAsLong(), new HashSet<>(Set.of(job))));
		}
	}

	/** Returns for how long a job that the current thread attempts may have been due. */
	Duration overdue(String job) {
		Wait wait = this.waits.get();
		if (wait == null) {
			return Duration.ZERO;
		}
		Duration since = Duration.ofNanos(this.nanoTime.getAsLong() - wait.endedAt());
		if (since.compareTo(CATCH_UP) > 0) {
			this.waits.remove();
			return Duration.ZERO;
		}
		return wait.attempted().add(job) ? wait.time().plus(since) : Duration.ZERO;
	}

	private record Wait(Duration time, long endedAt, Set<String> attempted) {
	}

}
