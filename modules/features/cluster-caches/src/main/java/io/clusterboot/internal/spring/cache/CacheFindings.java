package io.clusterboot.internal.spring.cache;

import java.util.ArrayList;
import java.util.List;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.health.Problem;
import io.clusterboot.internal.sharing.Finding;
import io.clusterboot.internal.spring.membership.ClusterHolder;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.cache.CacheManager;
import org.springframework.cache.support.NoOpCacheManager;

/** Says whether a cache is coherent on this member. It creates and reads no cache. */
record CacheFindings(ClusterCaches caches, BeanFactory beans) {

	static final String UNSHARED = "unshared";

	List<Finding> find(String name) {
		if (!this.caches.isShared(name)) {
			boolean local = this.beans.getBeanProvider(CacheManager.class)
				.stream()
				.filter((manager) -> !CacheProviders.isRemote(manager.getClass())
						&& !(manager instanceof NoOpCacheManager))
				.anyMatch((manager) -> manager.getCacheNames().contains(name))
					|| this.beans.getBeanProvider(RegionSource.class)
						.stream()
						.anyMatch((source) -> source.hasRegion(name));
			return local ? List.of(new Finding(UNSHARED, "It is not in " + ClusterCaches.PROPERTY)) : List.of();
		}
		long lagMs = (System.nanoTime() - this.caches.currentAsOfNanos()) / 1_000_000;
		long boundMs = this.caches.maxStaleness().toMillis();
		String lag = "It had all evictions " + lagMs + " ms ago";
		String causes = causes(ClusterHolder.clusterIn(this.beans));
		if (lagMs >= boundMs) {
			return List.of(new Finding("clearing", lag + ", so it is cleared every " + boundMs + " ms. "
					+ (causes.isEmpty() ? "Another member is slow, uncallable or outside the group" : causes)));
		}
		return List.of(causes.isEmpty() ? new Finding("coherent", lag) : new Finding("behind", lag + ". " + causes));
	}

	private static String causes(Cluster cluster) {
		ClusterState state = cluster.state();
		List<String> causes = new ArrayList<>();
		state.unreachable().forEach((report) -> causes.add(report.member().address() + " is unreachable"));
		for (Problem problem : NodeServices.of(cluster).problems().current()) {
			if (problem.type() == Problem.Type.SPLIT) {
				causes.add(problem.message());
			}
		}
		return String.join(". ", causes);
	}

}
