package io.clusterboot.internal.joining;

import java.util.HashSet;
import java.util.Set;

import io.clusterboot.NodeAddress;

/**
 * Decides whether the rejections in one round of queries keep a node from forming a
 * group.
 *
 * <p>
 * If two nodes have different cluster names, neither knows which one is wrong. So the
 * name that more of the answering nodes have may form a group, and after a tie none may.
 * Any other lasting rejection prevents it, however many nodes accept this one. It can
 * come from a running cluster of the same name, with which the new group could never
 * merge.
 */
final class Objections {

	private final Set<NodeAddress> sameName = new HashSet<>();

	private final Set<NodeAddress> otherName = new HashSet<>();

	private boolean incompatible;

	Objections(NodeAddress self) {
		this.sameName.add(self);
	}

	void onResponse(NodeAddress from, Response response) {
		if (response instanceof Response.Starting starting) {
			// a node may answer at several addresses
			this.sameName.add(starting.self().address());
		}
		else if (response instanceof Response.Rejected rejected) {
			if (rejected.reason() == Rejection.CLUSTER_NAME) {
				this.otherName.add(from);
			}
			else {
				this.incompatible |= !rejected.reason().isTemporary();
			}
		}
	}

	boolean preventFormation() {
		return this.incompatible || this.otherName.size() >= this.sameName.size();
	}

}
