package io.clusterboot.spring;

import java.time.Instant;
import java.util.Optional;

import io.clusterboot.internal.jobs.CurrentRun;

/**
 * The current run of a scheduled method with {@link OnOneMember @OnOneMember}, or of a
 * task of {@link ClusterTasks}.
 * <p>
 * The method gets its run from {@link #current()}. A reactive or suspending method also
 * finds the run in its Reactor context, under the context key {@code JobRun.class}.
 */
public interface JobRun {

	/**
	 * Returns the run of this thread. If {@code clusterboot.enabled} is {@code false}, a
	 * method that is neither reactive nor suspending has a local run, whose
	 * {@link #isOwner()} always returns {@code true}.
	 * <p>
	 * The token of a local run rises with each start of the process. With a fixed rate or
	 * delay, the due time of a local run is the time at which the run started.
	 * <p>
	 * If your code or a test calls the method of a job directly, there is no run. Use
	 * {@link #find()} in a method that must also work in a direct call.
	 * @return the run
	 * @throws IllegalStateException if this thread has no run; see {@link #find()}
	 */
	static JobRun current() {
		return find().or(() -> CurrentRun.find(CurrentRun.Local.class).map((local) -> (JobRun) local.run()))
			.orElseThrow(() -> new IllegalStateException("This thread does not run a job. Only the scheduled "
					+ "call of an @OnOneMember method has a JobRun. With clusterboot.enabled=false, "
					+ "a reactive or suspending method has none"));
	}

	/**
	 * Returns the run of this thread, if a member of a cluster has started the run.
	 * @return the run; empty in a direct call of the method, and without a cluster
	 */
	static Optional<JobRun> find() {
		return CurrentRun.find(JobRun.class);
	}

	/**
	 * Returns the name of the job, as in the endpoint.
	 * @return the name
	 */
	String job();

	/**
	 * Returns the fencing token, which is higher for each new owner. All runs of one
	 * owner have the same token. Store the token with your data before you read that
	 * data, and reject each write with a lower token.
	 * @return the token
	 */
	long token();

	/**
	 * Returns when the run was due. A run that makes up for a missed run, or repeats an
	 * interrupted one, has the original due time. A run that an operator has started has
	 * the time of the command.
	 * @return the time
	 */
	Instant dueTime();

	/**
	 * Returns whether this member is certainly the job's owner at this moment.
	 * @return false while the leader does not answer, and after the lease has ended
	 */
	boolean isOwner();

}
