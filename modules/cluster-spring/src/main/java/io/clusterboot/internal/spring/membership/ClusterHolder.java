package io.clusterboot.internal.spring.membership;

import io.clusterboot.Cluster;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.runtime.ClusterRuntime;

import org.springframework.beans.factory.BeanFactory;

/**
 * The cluster for the beans of this library. A test may replace the bean of type
 * {@link Cluster} with a mock, on which they could not run.
 *
 * @param cluster the node, or the application's own bean
 * @param services what the node does for its features
 */
public record ClusterHolder(Cluster cluster, NodeServices services) {

	public ClusterHolder(Cluster cluster) {
		this(cluster, NodeServices.of(cluster));
	}

	/**
	 * Returns the cluster of a context, which may have only a bean of the application.
	 */
	public static Cluster clusterIn(BeanFactory beans) {
		return beans.getBeanProvider(ClusterHolder.class)
			.getIfAvailable(() -> new ClusterHolder(beans.getBean(Cluster.class)))
			.cluster();
	}

	/** Returns the node, where a condition has found it. */
	public ClusterRuntime runtime() {
		return (ClusterRuntime) this.cluster;
	}

	public void close() {
		runtime().close();
	}

}
