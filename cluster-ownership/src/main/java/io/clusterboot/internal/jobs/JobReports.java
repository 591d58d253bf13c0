package io.clusterboot.internal.jobs;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.clusterboot.internal.health.WatchedWork;
import io.clusterboot.internal.jobs.RunReport.Outcome;
import io.clusterboot.internal.logging.Notices;
import org.jspecify.annotations.Nullable;

/**
 * Receives what the jobs of this member do. No method blocks or calls a job, so that a
 * job can call them while it holds its own lock.
 */
public interface JobReports {

	/** Whether no member is of the first release. */
	boolean isReadByAllMembers();

	/** Whether another member has reported that it can run the jobs of a singleton. */
	boolean hasOtherMember(String singleton);

	/** Completes when {@link #copyOfCheckpoint} knows what the reachable members know. */
	CompletableFuture<Void> collectCheckpoints(String singleton);

	/** Returns a checkpoint of a former owner, which may not be its last one. */
	Optional<String> copyOfCheckpoint(String singleton);

	/** Returns for how long this member has seen the present leader without a break. */
	Duration leaderAge();

	Notices notices();

	/** The leader has confirmed a checkpoint of this member. */
	void onCheckpoint(String singleton, long token, String checkpoint);

	/** This member has a job. It may be called again with another value. */
	void onDeclared(String job, String singleton, String role, boolean canRun);

	/** This member no longer has a job, or no longer under this name. */
	void onWithdrawn(String job);

	/** This member has become the owner. */
	void onOwned(String job, long token);

	/** This member is no longer the owner, and its runs have ended. */
	void onReleased(String job, boolean canRun);

	/** The next run of a job is known, or that there is none. */
	void onPlanned(String job, String schedule, @Nullable Instant nextRun, boolean paused);

	void onStarted(String job, long token, Instant due, Instant started, boolean manual);

	/** Returns the time of the longest known run that has succeeded, on any member. */
	Optional<Duration> longestSuccess(String job);

	/**
	 * Lets the watchdog check a run.
	 * @return what ends that
	 */
	Runnable watch(WatchedWork run);

	/** Looks for runs of a singleton that get no thread, from now on. Idempotent. */
	void watchWaits(WaitingJobs singleton);

	/** The run that started last takes unusually long. */
	void onSlow(String job, String detail);

	/** The run that started last has ended. */
	void onEnded(String job, Outcome outcome, Duration duration, String detail);

	void onSkipped(String job, long token, Instant due, String reason);

}
