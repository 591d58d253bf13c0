package io.clusterboot.settings;

/**
 * How the reports of observers become a verdict.
 */
public enum ReachabilityRule {

	/** Several observers must report a member as unreachable. */
	VERDICT,

	/** The report of a single observer is enough, as in Akka. */
	ANY_OBSERVER

}
