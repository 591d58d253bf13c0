package io.clusterboot.internal.spring.cache;

/** What the application may declare of a cache, where a member cannot find it out. */
public enum Assumption {

	/** Each put after a miss is a load. */
	PUT_IS_LOAD,

	/** Members of one version, and other applications, evict each key that changes. */
	SAME_KEYS,

	/** No value that was read uncommitted is rolled back. */
	NO_DIRTY_READS

}
