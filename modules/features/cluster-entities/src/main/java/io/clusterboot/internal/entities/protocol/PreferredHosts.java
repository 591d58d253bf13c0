package io.clusterboot.internal.entities.protocol;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

import io.clusterboot.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Says which candidate should have each shard of a type: the one that {@link Spread}
 * names if the shard has listed ids, and otherwise that of the rendezvous hash. A shard
 * that keeps failing goes where {@link FailingShards} sends it.
 */
final class PreferredHosts {

	private final HostedType type;

	/** All types of this host. */
	private final List<HostedType> types;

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

	PreferredHosts(HostedType type, List<HostedType> types, PeerHosts peers, Candidacy candidacy,
			FailingShards failing) {
		this.failing = failing;
		this.type = type;
		this.types = types;
		this.peers = peers;
		this.candidacy = candidacy;
	}

	/** Returns null without a candidate. */
	@Nullable NodeId of(Shard shard) {
		List<NodeId> candidates = this.candidacy.candidates();
		if (shard.isListed()) {
			NodeId chosen = (shard.successor() != null) ? shard.successor() : this.failing.targetOf(shard);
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
					? Objects.requireNonNullElse(shard.successor(), this.peers.hosts().self())
					: this.peers.holder(shard.number);
		}
		List<NodeId> candidates = this.candidacy.candidates();
		@Nullable NodeId[] lenders = this.failing.lenders(candidates);
		boolean few = Spread.tolerance(ids, candidates) == 0;
		int[] others = few ? loadsOfOtherTypes(candidates) : new int[candidates.size()];
		Set<NodeId> broken = this.failing.broken(lenders, holders);
		List<Object> facts = List.of(ids, candidates, broken, Arrays.asList(holders), Arrays.asList(lenders),
				IntStream.of(others).boxed().toList());
		if (facts.equals(this.planned)) {
			return false;
		}
		this.planned = facts;
		this.plan = Spread.plan(this.type.name, ids, holders, new Spread.Loans(lenders, broken), candidates, others);
		this.type.loads = few ? new Loads(candidates, count(ids, holders, lenders), count(ids, this.plan, lenders))
				: null;
		return true;
	}

	/**
	 * The types plan in the order of their names, so each sees the moves of those before
	 * it. Only types with the same hosts count, as each of these has the same view.
	 */
	private int[] loadsOfOtherTypes(List<NodeId> candidates) {
		int[] sums = new int[candidates.size()];
		for (HostedType other : this.types) {
			Loads loads = other.loads;
			if (!other.equals(this.type) && loads != null && loads.hosts().equals(candidates)) {
				Map<NodeId, Integer> ids = (other.name.compareTo(this.type.name) < 0) ? loads.planned() : loads.held();
				Arrays.setAll(sums, (host) -> sums[host] + ids.getOrDefault(candidates.get(host), 0));
			}
		}
		return sums;
	}

	private static Map<NodeId, Integer> count(IdList ids, @Nullable NodeId[] hosts, @Nullable NodeId[] lenders) {
		Map<NodeId, Integer> loads = new HashMap<>();
		for (int shard = 0; shard < Shards.COUNT; shard++) {
			NodeId host = (lenders[shard] != null) ? lenders[shard] : hosts[shard];
			if (host != null) {
				loads.merge(host, ids.of(shard).size(), Integer::sum);
			}
		}
		return loads;
	}

	/** How many ids of a type each of its candidates has, and should have. */
	record Loads(List<NodeId> hosts, Map<NodeId, Integer> held, Map<NodeId, Integer> planned) {
	}

}
