package io.clusterboot.internal.joining;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.clusterboot.ClusterId;
import io.clusterboot.GroupSettings;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.Limits;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.MemberTable;
import io.clusterboot.internal.state.NodeData;
import io.clusterboot.settings.ClusterSettings;
import org.jspecify.annotations.Nullable;

/**
 * Checks handshakes and join requests. No record of a node is merged before its request
 * has passed.
 */
public final class Admission {

	/**
	 * How far the clock of a joining node may be ahead of the clock of the member that
	 * admits it.
	 */
	private static final long CLOCK_TOLERANCE = IncarnationNumber.at(Duration.ofDays(1).toMillis());

	private final String clusterName;

	/**
	 * Creates the checks of a node.
	 * @param settings the settings of the node
	 */
	public Admission(ClusterSettings settings) {
		this.clusterName = settings.name();
	}

	/**
	 * Checks cluster name and protocol version.
	 * @param greeting the greeting of the other node
	 * @return the rejection; null if the node passes
	 */
	public Response.@Nullable Rejected check(Greeting greeting) {
		if (!this.clusterName.equals(greeting.clusterName())) {
			return rejected(Rejection.CLUSTER_NAME, "this is cluster '" + this.clusterName + "' and not '"
					+ greeting.clusterName() + "'. Correct clusterboot.name or clusterboot.seed-nodes");
		}
		if (greeting.oldestProtocol() > Greeting.PROTOCOL || greeting.newestProtocol() < Greeting.PROTOCOL) {
			return rejected(Rejection.PROTOCOL_VERSION,
					"this node supports protocol version " + Greeting.PROTOCOL + ", the other node "
							+ greeting.oldestProtocol() + " to " + greeting.newestProtocol()
							+ ". Use compatible releases");
		}
		return null;
	}

	/**
	 * Checks that another node does not claim the address of this node. It cannot be a
	 * later incarnation there, as this node is running.
	 * @param other the other node
	 * @param self this node
	 * @return the rejection; null if the node passes
	 */
	public static Response.@Nullable Rejected checkAddress(NodeId other, NodeId self) {
		return other.address().equals(self.address()) ? rejected(Rejection.WRONG_ADDRESS,
				other.address() + " is the address of the contacted node. Set clusterboot.host and clusterboot.port"
						+ " to an address at which other nodes reach the joining node")
				: null;
	}

	/**
	 * Checks a join request against the members table.
	 * @param members the members table
	 * @param joining the joining node
	 * @param wallClock the time of day at this node, in ms
	 * @return the rejection; null if the node passes
	 */
	public Response.@Nullable Rejected check(MemberTable members, NodeId joining, long wallClock) {
		long floor = members.highestIncarnation(joining.address());
		// after a clock was set back, the next incarnation must still exceed the highest
		// known one
		if (joining.incarnation() - CLOCK_TOLERANCE > Math.max(IncarnationNumber.at(wallClock), floor)) {
			// it would block later incarnations at the address until that time
			return rejected(Rejection.FUTURE_INCARNATION, "the clock of " + joining.address()
					+ " is more than a day ahead of the cluster. Correct it and restart the node");
		}
		boolean known = members.get(joining) != null;
		if (!known && joining.incarnation() <= floor) {
			return new Response.Rejected(Rejection.STALE_INCARNATION,
					"the same or a higher incarnation of " + joining.address() + " is known", floor);
		}
		if (!known && members.at(joining.address()) == null && members.size() >= Limits.MEMBERS) {
			return rejected(Rejection.TOO_MANY_MEMBERS, "the cluster already has " + members.size() + " members");
		}
		return null;
	}

	/**
	 * Creates the records of joining nodes. They replace earlier incarnations at the same
	 * addresses.
	 * @param members the members table
	 * @param joins the requests
	 * @return the changes
	 */
	public static Delta records(MemberTable members, Collection<Request.Join> joins) {
		List<MemberRecord> joining = new ArrayList<>();
		List<NodeData> data = new ArrayList<>();
		Set<NodeId> removed = new TreeSet<>();
		for (Request.Join join : joins) {
			NodeId id = join.from().self();
			joining.add(MemberRecord.of(id, MemberStatus.JOINING, 0, join.roles(), join.appVersion()));
			GroupSettings wanted = join.wanted().equals(members.group().settings()) ? null : join.wanted();
			data.add(NodeData.of(id, 1, join.metadata(), null, wanted));
			MemberRecord before = members.at(id.address());
			if (before != null && before.id().incarnation() < id.incarnation()) {
				removed.add(before.id());
			}
		}
		return new Delta(joining, List.copyOf(removed), members.removalsAfter(removed.size()), List.of(), data);
	}

	/**
	 * Checks the handshake of a link: the dialling node must belong to the same cluster
	 * and address this incarnation. An unknown node passes, as the record of its join may
	 * not have arrived yet.
	 * @param greeting the greeting of the dialling node
	 * @param theirs its cluster
	 * @param target the node that it wants to reach
	 * @param ours the cluster of this node
	 * @param self this node
	 * @param members the members table
	 * @return the rejection; null if the node passes
	 */
	public Response.@Nullable Rejected checkLink(Greeting greeting, ClusterId theirs, NodeId target, ClusterId ours,
			NodeId self, MemberTable members) {
		Response.Rejected refused = check(greeting);
		if (refused != null) {
			return refused;
		}
		Response.Rejected impostor = checkAddress(greeting.self(), self);
		if (impostor != null) {
			return impostor;
		}
		if (!theirs.equals(ours)) {
			return rejected(Rejection.FOREIGN_CLUSTER,
					"this node belongs to cluster " + ours + " and the other one to " + theirs);
		}
		if (!target.equals(self)) {
			return rejected(Rejection.WRONG_INCARNATION, "this is " + self + " and not " + target);
		}
		if (members.isRemoved(greeting.self())) {
			return rejected(Rejection.REMOVED, greeting.self() + " was removed from this cluster");
		}
		return null;
	}

	/**
	 * Creates the answer of a node that leaves or has ended. Other nodes compare its
	 * text, so it must not change.
	 * @param self the address of the node
	 * @return the rejection
	 */
	public static Response.Rejected shuttingDown(NodeAddress self) {
		return rejected(Rejection.SHUTTING_DOWN, self + " is shutting down");
	}

	/**
	 * Creates a rejection.
	 * @param reason the reason
	 * @param message the reason as text
	 * @return the rejection
	 */
	public static Response.Rejected rejected(Rejection reason, String message) {
		return new Response.Rejected(reason, message, 0);
	}

}
