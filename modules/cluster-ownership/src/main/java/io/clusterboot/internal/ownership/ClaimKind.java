package io.clusterboot.internal.ownership;

/** How the leader chooses among the processes that claim a key. */
public enum ClaimKind {

	/** The first one that claimed the key. */
	LOCK,

	/** A recently started one with few singletons. */
	SINGLETON

}
