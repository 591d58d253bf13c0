package io.clusterboot.spring;

import java.time.Instant;
import java.util.Optional;

import io.clusterboot.internal.jobs.CurrentRun;

/**
 * The present run of a scheduled method with {@link OnOneMember @OnOneMember}, or of a
 * task of {@link ClusterTasks}.
 * <p>
 * The method gets it from {@link #current()}. A reactive or suspending method also finds
 * it in its Reactor context, with {@code JobRun.class} as the key.
 */
public interface JobRun {

	/**
	 * Returns the run of this thread.
	 * @return the run
	 * @throws IllegalStateException if there is none; see {@link #find()}
	 */
	static JobRun current() {
		return find().orElseThrow(() -> new IllegalStateException("This thread does not run a job. Only the scheduled "
				+ "call of an @OnOneMember method has a JobRun, and only if the cluster is enabled"));
	}

	/**
	 * Returns the run of this thread, if there is one.
	 * @return empty in a direct call of the method, and without a cluster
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
	 * owner have the same token.
	 * @return the token
	 */
	long token();

	/**
	 * Returns when the run was due. A run that is made up for or repeated has its
	 * original time, and one that an operator has started has the time of the command.
	 * @return the time
	 */
	Instant dueTime();

	/**
	 * Returns whether this member certainly is the owner at this moment.
	 * @return false while the leader does not answer, and after the lease has ended
	 */
	boolean isOwner();

}
