package io.clusterboot.spring.autoconfigure.metrics;

import io.clusterboot.Cluster;
import io.clusterboot.MemberStatus;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

/**
 * {@link MeterBinder} for the state of the cluster as seen by this member.
 */
public class ClusterMetrics implements MeterBinder {

	private final Cluster cluster;

	/**
	 * Create new metrics.
	 * @param cluster the cluster to measure
	 */
	public ClusterMetrics(Cluster cluster) {
		this.cluster = cluster;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		for (MemberStatus status : MemberStatus.values()) {
			if (status != MemberStatus.REMOVED) {
				Gauge.builder("clusterboot.members", this.cluster, (cluster) -> count(cluster, status))
					.description("Members of the cluster with this status")
					.tag("status", status.name())
					.baseUnit("members")
					.register(registry);
			}
		}
		Gauge.builder("clusterboot.unreachable", this.cluster, (cluster) -> cluster.state().unreachable().size())
			.description("Members of the cluster that are unreachable")
			.baseUnit("members")
			.register(registry);
		Gauge.builder("clusterboot.agreed", this.cluster, (cluster) -> cluster.state().agreed() ? 1 : 0)
			.description("1 if all reachable members have seen the current state, else 0")
			.register(registry);
		Gauge.builder("clusterboot.primary", this.cluster, (cluster) -> cluster.isPrimary() ? 1 : 0)
			.description("1 if this member belongs to the primary group, else 0")
			.register(registry);
		Gauge.builder("clusterboot.keys.waiting", this.cluster, (cluster) -> cluster.state().keysWait() ? 1 : 0)
			.description("1 if singletons and locks wait for missing seed nodes although there is a leader, else 0")
			.register(registry);
		Gauge.builder("clusterboot.leader", this.cluster, (cluster) -> cluster.isLeader() ? 1 : 0)
			.description("1 if this member is the leader, else 0")
			.register(registry);
	}

	private static double count(Cluster cluster, MemberStatus status) {
		return cluster.state().members().stream().filter((member) -> member.status() == status).count();
	}

}
