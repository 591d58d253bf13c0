package io.clusterboot.internal.node;

import java.util.List;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.joining.Greeting;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.NodeData;
import io.clusterboot.internal.state.Tables;
import org.jspecify.annotations.Nullable;

/**
 * The IP addresses at which members with a host name listen, according to their
 * {@link Announcement}. Immutable, so that the threads of the transport can read it.
 *
 * @param self the greeting of this node, with which it asks whether a member is there
 * @param tables the tables of this node
 */
public record AnnouncedAddresses(Greeting self, Tables tables) {

	/** Returns the member at an address; null unless it has announced IP addresses. */
	public @Nullable Entry find(NodeAddress address) {
		MemberRecord member = this.tables.members().at(address);
		NodeData data = (member != null) ? this.tables.data(member.id()) : null;
		List<String> ipAddresses = (data != null) ? Announcement.ipAddresses(data.metadata()) : List.of();
		return (data != null && !ipAddresses.isEmpty()) ? new Entry(data.id(), ipAddresses, this.self) : null;
	}

	/**
	 * The announcement of one member.
	 *
	 * @param member the member
	 * @param ipAddresses its IP addresses as unchecked text, at least one
	 * @param self the greeting of this node
	 */
	public record Entry(NodeId member, List<String> ipAddresses, Greeting self) {
	}

}
