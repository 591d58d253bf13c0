package io.clusterboot;

import java.util.List;

/**
 * The settings that must be the same on all members. A member whose own configuration
 * differs uses the settings in force. The settings in force change once all members are
 * configured with the same new values.
 *
 * @param observers how many members observe each member
 * @param quorum whose votes make a group primary
 * @param seedNodes the seed nodes that vote, in the order of their addresses
 */
public record GroupSettings(int observers, QuorumMode quorum, List<NodeAddress> seedNodes) {

	public GroupSettings {
		seedNodes = seedNodes.stream().sorted().distinct().toList();
	}

}
