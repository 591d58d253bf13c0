package com.example.shop;

import io.clusterboot.Cluster;

/**
 * Divides a limit of requests among the members with the role {@code web}.
 */
class RateLimit {

	private final Cluster cluster;

	private final int total;

	RateLimit(Cluster cluster, int total) {
		this.cluster = cluster;
		this.total = total;
	}

	int share() {
		return this.total / Math.max(1, this.cluster.state().upMembers("web").size());
	}

}
