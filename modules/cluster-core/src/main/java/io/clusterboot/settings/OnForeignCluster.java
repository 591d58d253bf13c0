package io.clusterboot.settings;

/**
 * What a member does after it has found a cluster of the same name with another id.
 */
public enum OnForeignCluster {

	/** One of the clusters, usually the smaller one, dissolves and joins the other. */
	MERGE,

	/** The member only reports the other cluster. */
	REPORT

}
