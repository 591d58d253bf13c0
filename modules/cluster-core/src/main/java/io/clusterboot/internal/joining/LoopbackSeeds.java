package io.clusterboot.internal.joining;

import io.clusterboot.InvalidSettingException;
import io.clusterboot.NodeAddress;
import io.clusterboot.QuorumMode;
import io.clusterboot.settings.ClusterSettings;

/**
 * The rules for seed nodes that are all on loopback. Each machine with such a list has
 * all of them, so they must not vote where there may be a second machine. A witness
 * {@linkplain ClusterSettings#groupSettings() replaces them}. Without one, the start
 * fails.
 */
public final class LoopbackSeeds {

	private LoopbackSeeds() {
	}

	/** Refuses contact points, which lead to other machines, beside such voters. */
	public static void checkContactPoints(ClusterSettings settings) {
		if (hasAllVotes(settings) && !settings.contactPoints().isEmpty()) {
			throw new InvalidSettingException("clusterboot.contact-points",
					"contact points do not vote, and the seed nodes " + settings.seedNodes()
							+ " are all on loopback, so each machine would elect its own leader and run each job. "
							+ "To run on one machine, as in development, set clusterboot.contact-points.enabled=false");
		}
	}

	/**
	 * Refuses the settings for one machine on a platform, which gives each replica its
	 * own loopback, and overlaps two of them in an update. A witness would keep the work
	 * on one of them, but several seed nodes promise a cluster that can never form.
	 * @param platform the name of the platform
	 */
	public static void checkPlatform(ClusterSettings settings, String platform) {
		if (!hasAllVotes(settings) && !areReplacedByWitness(settings)) {
			return;
		}
		String cause = settings.seedNodes().isEmpty() ? "there are no seed nodes and no contact points"
				: "the seed nodes " + settings.seedNodes() + " are all on loopback";
		throw new InvalidSettingException("clusterboot.seed-nodes",
				cause + ", so each node on " + platform + " would be a cluster of its own"
						+ (hasAllVotes(settings) ? ", and run each job" : "")
						+ ". List addresses that all members reach, or set clusterboot.seed-nodes= (empty) and "
						+ "clusterboot.contact-points.jdbc=true, each with clusterboot.security.secret. "
						+ "In a development container, set spring.main.cloud-platform=none. "
						+ "If two members never run at once, not even in an update, set clusterboot.quorum.mode=none");
	}

	/**
	 * Whether several seed nodes meet on one machine, and leave the vote to a witness.
	 */
	public static boolean areReplacedByWitness(ClusterSettings settings) {
		return settings.seedNodes().size() > 1 && settings.groupSettings().seedNodes().isEmpty();
	}

	/** A node without seed nodes is its own voter, so it counts too. */
	private static boolean hasAllVotes(ClusterSettings settings) {
		return settings.quorum().mode() == QuorumMode.SEEDS
				&& settings.seedNodes().stream().allMatch(NodeAddress::isLoopback);
	}

}
