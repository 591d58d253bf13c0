package io.clusterboot.internal.entities.protocol;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;

import io.clusterboot.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Says which candidate should have each shard of a type: the one that {@link Spread}
 * names if the shard has listed ids, and otherwise that of the rendezvous hash. A shard
 * that keeps failing goes where {@link FailingShards} sends it.
 */
final class PreferredHosts {

	private final HostedType type;

	private final PeerHosts peers;

	private final Candidacy candidacy;

	private final FailingShards failing;

	/** The hosts of the hash, as far as they were needed. */
	private final @Nullable NodeId[] hashed = new NodeId[Shards.COUNT];

	private List<NodeId> hashedAmong = List.of();

	/** The hosts of the shards with listed ids. */
	private @Nullable NodeId[] plan = new NodeId[Shards.COUNT];

	/** What that plan follows from. */
	private List<Object> planned = List.of();

	PreferredHosts(HostedType type, PeerHosts peers, Candidacy candidacy, FailingShards failing) {
		this.failing = failing;
		this.type = type;
		this.peers = peers;
		this.candidacy = candidacy;
	}

	/** Returns null without a candidate. */
	@Nullable NodeId of(Shard shard) {
		List<NodeId> candidates = this.candidacy.candidates();
		if (shard.isListed()) {
			NodeId chosen = (shard.successor != null) ? shard.successor : this.failing.targetOf(shard);
			return (chosen != null && candidates.contains(chosen)) ? chosen : this.plan[shard.number];
		}
		if (this.type.alwaysOn != null && shard.isOwned() && candidates.contains(this.peers.hosts().self())) {
			// a host with an older list would start the ids that have just left it
			return this.peers.hosts().self();
		}
		if (!candidates.equals(this.hashedAmong)) {
			Arrays.fill(this.hashed, null);
		}
		// the same list compares at once
		this.hashedAmong = candidates;
		if (this.hashed[shard.number] == null) {
			this.hashed[shard.number] = Shards.preferredHost(this.type.name, shard.number, candidates);
		}
		return this.hashed[shard.number];
	}

	boolean isSelf(Shard shard) {
		return this.peers.hosts().self().equals(of(shard));
	}

	/** Returns whether the plan may have changed. */
	boolean updatePlan() {
		IdList ids = this.type.list();
		if (ids == null) {
			return false;
		}
		@Nullable NodeId[] holders = new NodeId[Shards.COUNT];
		for (Shard shard : this.type.shards) {
			holders[shard.number] = shard.isOwned()
					? Objects.requireNonNullElse(shard.successor, this.peers.hosts().self())
					: this.peers.holder(shard.number);
		}
		List<NodeId> candidates = this.candidacy.candidates();
		@Nullable NodeId[] lenders = this.failing.lenders(candidates);
		List<Object> facts = List.of(ids, candidates, Arrays.asList(holders), Arrays.asList(lenders));
		if (facts.equals(this.planned)) {
			return false;
		}
		this.planned = facts;
		this.plan = Spread.plan(this.type.name, ids, holders, lenders, candidates);
		return true;
	}

}
