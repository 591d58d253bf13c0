package io.clusterboot;

/**
 * Why an observer cannot reach a subject, from the weakest to the strongest evidence.
 */
public enum Evidence {

	/**
	 * Another member can reach the subject, so only the link between observer and subject
	 * is bad. This is not an accusation.
	 */
	LINK,

	/**
	 * The subject has been silent for too long, and other members could not reach it
	 * either.
	 */
	UNREACHABLE,

	/**
	 * The host of the subject refuses connections. Usually the process has ended, but a
	 * firewall can refuse connections to one that runs.
	 */
	CRASHED

}
