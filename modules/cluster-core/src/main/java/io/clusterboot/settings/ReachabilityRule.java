package io.clusterboot.settings;

/**
 * The rule by which observers' reports make a member unreachable.
 */
public enum ReachabilityRule {

	/** Most of a member's observers must report it as unreachable. */
	VERDICT,

	/** The report of a single observer is enough, as in Akka. */
	ANY_OBSERVER

}
