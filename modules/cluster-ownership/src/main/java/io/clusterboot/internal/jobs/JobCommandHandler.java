package io.clusterboot.internal.jobs;

/** Carries out the commands for the jobs that this member owns. */
public interface JobCommandHandler {

	/**
	 * Carries out a command.
	 * @param name the name of one job of the singleton, or of several
	 * @throws JobCommandException if this is not possible
	 */
	void execute(JobCommand command, String singleton, String name);

}
