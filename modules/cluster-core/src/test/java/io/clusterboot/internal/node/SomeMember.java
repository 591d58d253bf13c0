package io.clusterboot.internal.node;

import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

import io.clusterboot.NodeId;
import io.clusterboot.internal.election.LocalMembership;
import io.clusterboot.internal.election.Peers;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.GroupState;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.ObservationRow;
import io.clusterboot.internal.state.SeenSet;
import io.clusterboot.internal.state.Some;
import io.clusterboot.settings.ClusterSettings;

/** The real {@link Membership} and {@link Links} of a node, for tests of the election. */
public final class SomeMember {

	private final Membership membership;

	private final Links links;

	public SomeMember(int self, ClusterSettings settings, Consumer<Output> output) {
		this.membership = SomeMembership.of(self, settings, output);
		this.links = new Links(this.membership, 1);
	}

	public LocalMembership membership() {
		return this.membership;
	}

	public Peers peers() {
		return this.links;
	}

	/** Opens a link from another node, whose id is the negated number of that node. */
	public void accept(int peer) {
		this.links.accept(-peer, Some.node(peer), 0);
	}

	/** Returns the node at the other end of a link. */
	public NodeId peerOf(long link) {
		return this.links.get(link).peer;
	}

	public void update(List<MemberRecord> records) {
		this.membership.update(records);
	}

	public void update(GroupState group) {
		this.membership.update(group);
	}

	public void updateObservations(ObservationRow row) {
		this.membership.updateObservations(row);
	}

	public void mergeSeen(SeenSet seen) {
		this.membership.mergeSeen(seen);
	}

	/** Makes the member consider exactly these subjects unreachable. */
	public void unreachable(Collection<NodeId> subjects) {
		SomeMembership.unreachable(this.membership, subjects);
	}

}
