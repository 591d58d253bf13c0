package io.clusterboot.sample.tour;

import io.clusterboot.Cluster;
import io.clusterboot.spring.ClusterEntity;

import org.springframework.context.annotation.Profile;

/**
 * Counts without a lock. The sample has no database, so a counter restarts from zero when
 * it moves to another member.
 */
@Profile("tour")
@ClusterEntity(Counter.class)
class MemoryCounter implements Counter {

	private final Cluster cluster;

	private long count;

	MemoryCounter(Cluster cluster) {
		this.cluster = cluster;
	}

	@Override
	public String increment() {
		this.count++;
		return this.count + ", counted on " + this.cluster.self().address();
	}

}
