package io.clusterboot;

/**
 * Why an observer cannot reach the member that it watches (the subject). The constants
 * are ordered from the weakest to the strongest evidence.
 */
public enum Evidence {

	/**
	 * Another member can reach the subject, so only the link between observer and subject
	 * is bad. This evidence does not count towards considering the subject unreachable.
	 */
	LINK,

	/**
	 * The subject has been silent for too long, and other members could not reach it
	 * either.
	 */
	UNREACHABLE,

	/**
	 * The subject's host refuses connections. Usually the process has ended, but a
	 * firewall can refuse connections to a running process.
	 */
	CRASHED

}
