package io.clusterboot.internal.ownership;

import java.util.List;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.ownership.v1.OwnershipHandover;
import io.clusterboot.internal.ownership.v1.OwnershipProcess;

/**
 * What a term leaves to its successor: only these processes can own keys. See
 * {@link Succession}.
 *
 * @param ballots the ballots of the term
 */
record Handover(List<Long> ballots, List<Owner> owners) {

	static Handover of(OwnershipHandover wire) {
		return new Handover(wire.getBallotsList(),
				wire.getOwnersList()
					.stream()
					.map((owner) -> new Owner(owner.getProcess(),
							new NodeId(new NodeAddress(owner.getHost(), owner.getPort()), owner.getIncarnation())))
					.toList());
	}

	OwnershipHandover toWire() {
		OwnershipHandover.Builder wire = OwnershipHandover.newBuilder().addAllBallots(this.ballots);
		for (Owner owner : this.owners) {
			NodeAddress address = owner.member().address();
			wire.addOwners(OwnershipProcess.newBuilder()
				.setProcess(owner.process())
				.setHost(address.host())
				.setPort(address.port())
				.setIncarnation(owner.member().incarnation()));
		}
		return wire.build();
	}

	/**
	 * A process that may own keys.
	 *
	 * @param member its node when it last reported
	 */
	record Owner(long process, NodeId member) {
	}

}
