package io.clusterboot.internal.splits;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.clusterboot.ClusterId;
import io.clusterboot.ClusterState;
import io.clusterboot.DeputyLeaseStore.Reading;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.joining.SignsOfLife;
import io.clusterboot.internal.protocol.Disconnect;
import io.clusterboot.internal.splits.Outsider.Origin;
import io.clusterboot.internal.splits.Outsider.Verdict;
import io.clusterboot.internal.splits.Reply.Answer;
import io.clusterboot.internal.splits.Viewpoint.Position;
import io.clusterboot.internal.time.OutsiderTimes;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an {@link Outsider} for each address outside the group of this node, and applies
 * the rules to them. Its answers are as of the last {@link #update}. Times are monotonic
 * ms. Not thread-safe.
 */
final class Outsiders {

	private final Map<NodeAddress, Outsider> outsiders = new TreeMap<>();

	/** The members that have joined after this node. */
	private final Map<NodeId, Join> joins = new HashMap<>();

	private final Sources sources;

	private Set<NodeAddress> inside = Set.of();

	private @Nullable ClusterState state;

	private Viewpoint view;

	private long quickJoinMs = 1000;

	private long losses;

	Outsiders(Sources sources) {
		this.sources = sources;
		this.view = sources.viewpoint(Position.SEARCHING, false, OutsiderTimes.DEFAULT, 0);
	}

	/** Sets within which time a node may join without counting as a loss. */
	void setQuickJoin(long millis) {
		this.quickJoinMs = millis;
	}

	/**
	 * Takes a reading of the lease, and returns its holder if that has just renewed it.
	 */
	void onLease(Reading reading, long now) {
		LeaseActivity lease = this.sources.lease();
		Optional<NodeAddress> renewing = lease.onReading(reading, now);
		NodeAddress holder = lease.holder();
		if (holder != null && lease.changedAt() == now) {
			Outsider node = track(holder, Origin.NEW, now);
			// a first reading may show the last write of a member that has crashed
			put(node.onSign(renewing.isPresent() ? now : node.since()));
		}
	}

	void onLeft(NodeAddress member, long now) {
		put(track(member, Origin.NEW, now).onLeft(now));
	}

	void onAnswer(NodeAddress address, Response response, long now) {
		if (response instanceof Response.Clustered clustered) {
			this.sources.onAlias(address, clustered.self().address());
		}
		ClusterId own = (this.state != null) ? this.state.clusterId() : null;
		put(track(this.sources.resolve(address), Origin.NEW, now).onAnswer(response, own, now));
	}

	void onFailure(NodeAddress address, Disconnect reason, String detail, long now) {
		put(track(this.sources.resolve(address), Origin.NEW, now).onFailure(reason, detail, now));
	}

	/**
	 * Applies the state, the sources and the time.
	 * @param awaitsCalls whether the result of a first call to a node can still be
	 * expected
	 */
	void update(ClusterState state, boolean awaitsCalls, OutsiderTimes times, long now) {
		if (state.isPrimary()) {
			this.sources.forgetLease();
		}
		this.view = this.sources.viewpoint(Position.of(state), awaitsCalls, times, now);
		Map<NodeAddress, Set<Mention>> mentions = this.sources.mentions(state, this.outsiders.keySet(), this.view);
		ClusterState earlier = (this.state != null) ? this.state : state;
		this.state = state;
		noteLostMembers(earlier, state, now);
		noteJoins(earlier, state, now);
		mentions.forEach((address, stated) -> {
			if (!this.inside.contains(address) && stated.stream().anyMatch(Mention::keeps)) {
				track(address, Origin.NEW, now);
			}
		});
		for (Outsider known : List.copyOf(this.outsiders.values())) {
			Outsider node = this.sources.withRow(known, this.view)
				.onMentions(mentions.getOrDefault(known.address(), Set.of()));
			// the row of a successor may have ended a count
			put(node);
			put(node.onVerdict(judge(node), state.clusterId() != null && state.member(node.address()).isEmpty(), now));
		}
		this.outsiders.values()
			.removeIf((node) -> !node.counts() && node.mentions().stream().noneMatch(Mention::keeps)
					&& now - node.since() > times.meetMs());
	}

	private Verdict judge(Outsider node) {
		if (!CacheRule.mayRun(node, this.view)) {
			return Verdict.ENDED;
		}
		return AlarmRule.isSplit(node, this.view) ? Verdict.SPLIT : Verdict.POSSIBLE;
	}

	private void noteLostMembers(ClusterState earlier, ClusterState state, long now) {
		Set<NodeAddress> before = this.inside;
		this.inside = new HashSet<>(Set.of(state.self().address()));
		state.members()
			.stream()
			.filter((member) -> member.reachable() && member.status() != MemberStatus.DOWN)
			.forEach((member) -> this.inside.add(member.address()));
		for (NodeAddress address : before) {
			if (!this.inside.contains(address) && address.port() != 0) {
				put(track(address, Origin.LOST, now).onLost(earlier.member(address).orElse(null)));
			}
		}
	}

	private void noteJoins(ClusterState earlier, ClusterState state, long now) {
		this.joins.keySet().removeIf((id) -> state.member(id).isEmpty());
		// A node may start and join between two lookups, so that it is never tracked.
		if (earlier.selfMember().isPresent()) {
			state.members()
				.stream()
				.filter((member) -> earlier.member(member.id()).isEmpty())
				.forEach((member) -> this.joins.put(member.id(), new Join(now, now)));
		}
		for (NodeAddress address : this.inside) {
			Outsider node = this.outsiders.remove(address);
			if (node == null || !node.standing().unheard()) {
				continue;
			}
			if (CacheRule.isLossAtJoin(node, this.quickJoinMs, now)) {
				this.losses++;
			}
			else {
				this.joins.put(state.member(address).map(Member::id).orElse(state.self()),
						new Join(node.standing().outsideSince(), now));
			}
		}
	}

	private Outsider track(NodeAddress address, Origin ifUnknown, long now) {
		return this.outsiders.computeIfAbsent(address, (key) -> Outsider.of(address, ifUnknown, now));
	}

	private void put(Outsider node) {
		Outsider before = this.outsiders.put(node.address(), node);
		if (before != null && before.counts() && !node.counts() && CacheRule.isLossAtEnd(node)) {
			this.losses++;
		}
	}

	boolean isInside(NodeAddress address) {
		return this.inside.contains(this.sources.resolve(address));
	}

	/** Returns the last time at which no node was known that may still run outside. */
	long wholeAsOf(long now) {
		return select(Outsider::counts).mapToLong((node) -> node.standing().outsideSince()).reduce(now, Math::min);
	}

	/**
	 * The same, but a new member counts as outside until its first messages have arrived.
	 * No time is sure to suffice for that, because a process that starts is busy.
	 * @param receivedAsOf the time as of which the messages of all members have arrived
	 * @param publishes whether a member may have sent any
	 */
	long wholeAsOf(long now, long receivedAsOf, Predicate<NodeId> publishes) {
		return this.joins.keySet()
			.stream()
			.filter(publishes)
			.map(this.joins::get)
			.filter((join) -> join.at() >= receivedAsOf)
			.mapToLong(Join::outsideSince)
			.reduce(wholeAsOf(now), Math::min);
	}

	/** Returns whether no address is tracked, so that time changes nothing. */
	boolean isEmpty() {
		return this.outsiders.isEmpty();
	}

	/** Returns whether no node is known that may run outside. */
	boolean isWhole() {
		return this.outsiders.values().stream().noneMatch(Outsider::counts);
	}

	/** Returns how many nodes no longer count, although their messages may be missing. */
	long losses() {
		return this.losses;
	}

	/** Describes the nodes that make a split. */
	List<String> split() {
		return describe(Outsider::isSplit);
	}

	/** Returns the strongest evidence against the nodes that make a split. */
	AlarmRule.Cause cause() {
		return select(Outsider::isSplit).map(AlarmRule::cause).max(Enum::compareTo).orElse(AlarmRule.Cause.SLOWNESS);
	}

	/** Returns whether each node that makes a split has another secret. */
	boolean onlySecretsDiffer() {
		return select(Outsider::isSplit).allMatch((node) -> node.answer() == Answer.DISTRUSTS);
	}

	/** Describes the listed addresses that have long been silent. */
	List<String> silentListed() {
		return describe((node) -> AlarmRule.isSilentContactPoint(node, this.view));
	}

	/** Describes the nodes that seem to run, and that a new node has to meet. */
	List<String> unmet() {
		return describe((node) -> ReadinessRule.mustMeet(node, this.view));
	}

	/** Returns the nodes that a starting node waits for, instead of forming a group. */
	SignsOfLife signsOfLife(long now) {
		return new SignsOfLife(
				this.sources.lease()
					.runningMembers(this.view.times(), now)
					.stream()
					.filter((member) -> !this.inside.contains(member))
					.toList(),
				select((node) -> JoinRule.isWorthWaitingFor(node, this.view)).map(Outsider::address)
					.collect(Collectors.toSet()),
				this.sources.earlierNodes(this.view.times()));
	}

	private List<String> describe(Predicate<Outsider> filter) {
		return select(filter).map(Outsider::describe).toList();
	}

	private Stream<Outsider> select(Predicate<Outsider> filter) {
		return this.outsiders.values().stream().filter(filter);
	}

	private record Join(long outsideSince, long at) {
	}

}
