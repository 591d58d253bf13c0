package io.clusterboot.routing;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.NodeId;
import io.clusterboot.internal.serving.ServingMembers;
import org.jspecify.annotations.Nullable;

/**
 * The routees of a router in one snapshot of the cluster.
 *
 * @param state the snapshot; null before the first one
 * @param list the reachable routees, sorted by id, or by number in a pool
 * @param away the unreachable ones
 * @param assignment which member runs which worker of the pool
 */
record Routees(@Nullable ClusterState state, List<Routee> list, Map<Routee.Key, Routee> away, Assignment assignment) {

	static final Routees NONE = new Routees(null, List.of(), Map.of(), Assignment.NONE);

	/** The routees in the next snapshot. They keep their counters and slow starts. */
	Routees next(ClusterState next, RouterSettings settings, long now) {
		Map<Routee.Key, Routee> before = new HashMap<>();
		this.list.forEach((routee) -> before.put(routee.key(), routee));
		List<Routee> present = new ArrayList<>();
		Map<Routee.Key, Routee> missing = new HashMap<>();
		Assignment places = assignment(next, settings);
		for (Routee routee : candidates(next, settings, places)) {
			Routee known = before.get(routee.key());
			Routee lost = this.away.get(routee.key());
			if (!routee.member().reachable()) {
				missing.put(routee.key(), (known != null) ? known : (lost != null) ? lost : routee);
			}
			else if (lost != null) {
				present.add(routee.continuing(lost, true, now));
			}
			else if (known != null) {
				boolean slow = known.share(() -> now, settings.slowStart().toNanos()) < 1;
				present.add(routee.continuing(known, slow, known.returnedAt()));
			}
			else {
				present.add(routee);
			}
		}
		return new Routees(next, List.copyOf(present), Map.copyOf(missing), places);
	}

	private Assignment assignment(ClusterState next, RouterSettings settings) {
		PoolSettings pool = settings.pool();
		return (pool != null) ? this.assignment.next(hosts(next, settings), pool) : Assignment.NONE;
	}

	/** The members that run workers, whether this node reaches them or not. */
	static List<NodeId> hosts(ClusterState state, RouterSettings settings) {
		return serving(state, settings, (member) -> true).stream().map(Member::id).toList();
	}

	private static List<Member> serving(ClusterState state, RouterSettings settings, Predicate<Member> allowed) {
		String role = settings.role();
		// no other member can take such a message in place of one on standby
		boolean includesStandby = settings.pool() == null
				&& (settings.strategy() == RoutingStrategy.BROADCAST || settings.locality() == Locality.LOCAL);
		Predicate<Member> suitable = allowed.and((member) -> role == null || member.hasRole(role))
			.and((member) -> includesStandby || !member.isStandby());
		return settings.weaklyUp() ? ServingMembers.includingWeaklyUp(state, suitable)
				: ServingMembers.of(state, suitable);
	}

	private static Collection<Routee> candidates(ClusterState state, RouterSettings settings, Assignment places) {
		Predicate<Member> allowed = (member) -> {
			Locality excluded = member.id().equals(state.self()) ? Locality.REMOTE : Locality.LOCAL;
			return settings.locality() != excluded;
		};
		PoolSettings pool = settings.pool();
		if (pool == null) {
			return serving(state, settings, allowed).stream()
				.map((member) -> Routee.of(member, settings.handler()))
				.toList();
		}
		Map<NodeId, Member> members = new HashMap<>();
		state.members().stream().filter(allowed).forEach((member) -> members.put(member.id(), member));
		List<Routee> candidates = new ArrayList<>();
		for (int worker = 0; worker < pool.maxTotal(); worker++) {
			Member host = members.get(places.host(worker));
			if (host != null) {
				candidates.add(Routee.of(host, settings.handler(), worker));
			}
		}
		return candidates;
	}

	Routees without(Collection<Routee.Key> excluded) {
		return excluded.isEmpty() ? this
				: new Routees(this.state,
						this.list.stream().filter((routee) -> !excluded.contains(routee.key())).toList(), this.away,
						this.assignment);
	}

	boolean isEmpty() {
		return this.list.isEmpty();
	}

	int size() {
		return this.list.size();
	}

}
