package io.clusterboot.lighthouse;

import java.util.List;
import java.util.stream.Stream;

import io.clusterboot.NodeAddress;
import io.clusterboot.settings.ClusterSettings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.stereotype.Component;

/**
 * Adds the address of the lighthouse to its seed nodes, so that it can form a cluster and
 * all lighthouses can share one list. A lighthouse without a fixed port is not a seed
 * node, because other nodes cannot know its address. This is not a customizer, as those
 * run before a node has looked for itself among the seed nodes.
 */
@Component
class SelfSeedPostProcessor implements BeanPostProcessor {

	private static final Logger logger = LoggerFactory.getLogger(SelfSeedPostProcessor.class);

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		return (bean instanceof ClusterSettings settings) ? withSelf(settings) : bean;
	}

	static ClusterSettings withSelf(ClusterSettings settings) {
		NodeAddress self = settings.address();
		List<NodeAddress> seeds = settings.seedNodes();
		if (self.port() == 0) {
			logger.warn(
					"clusterboot.port is 0: this lighthouse is not a seed node, because other members cannot know its port. "
							+ "Set a fixed port");
			return settings;
		}
		List<NodeAddress> all = Stream.concat(seeds.stream(), Stream.of(self)).distinct().toList();
		return settings.toBuilder().seedNodes(all).build();
	}

}
