package io.clusterboot.settings;

/**
 * What a node does after it has found a cluster of the same name with another id.
 */
public enum OnForeignCluster {

	/** One of the clusters, usually the smaller one, dissolves and joins the other. */
	MERGE,

	/** Only reports it. */
	REPORT

}
