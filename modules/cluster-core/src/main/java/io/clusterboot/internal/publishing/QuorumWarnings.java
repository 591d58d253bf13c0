package io.clusterboot.internal.publishing;

import java.util.List;

import io.clusterboot.NodeAddress;
import io.clusterboot.QuorumMode;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.settings.QuorumSettings;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Logs at the start of a node what its voters mean for jobs and locks: that they wait
 * after the crash of one seed node, or that they can have two owners.
 */
public final class QuorumWarnings {

	private QuorumWarnings() {
	}

	/**
	 * Logs up to one line.
	 * @param usesKeys whether the application is known to have jobs or locks. If not, a
	 * wait is only information
	 * @param takeOver a sentence that states how an operator can take over
	 */
	public static void log(Logger logger, ClusterSettings settings, boolean usesKeys, String takeOver) {
		QuorumSettings quorum = settings.quorum();
		List<NodeAddress> seeds = settings.seedNodes().stream().distinct().toList();
		if (quorum.keysAfterExpiry()) {
			logger.warn("clusterboot.quorum.keys-after-expiry is true: if the network is cut until votes expire, each "
					+ "side runs each job and grants each lock, and fencing tokens do not protect the majority. "
					+ "Remove the property, unless work that runs twice does less harm than work that waits");
		}
		else if (dependsOnOneSeedNode(seeds, quorum.mode())) {
			logger.atLevel(usesKeys ? Level.WARN : Level.INFO)
				.log("Jobs and locks depend on one seed node: if {} crashes, they wait until it is back. Use three "
						+ "seed nodes, or two and clusterboot.quorum.mode=witness. "
						+ "clusterboot.quorum.keys-after-expiry=true ends the wait, at the risk of two owners. {}",
						(seeds.size() == 1) ? seeds.get(0) : "the one of the two that decides a tie", takeOver);
		}
	}

	/** On loopback, a refused connection proves the crash, so nothing waits. */
	private static boolean dependsOnOneSeedNode(List<NodeAddress> seeds, QuorumMode mode) {
		return !seeds.stream().allMatch(NodeAddress::isLoopback) && switch (mode) {
			case SEEDS -> seeds.size() <= 2;
			case WITNESS -> seeds.size() == 1;
			case NONE -> false;
		};
	}

}
