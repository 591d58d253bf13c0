package io.clusterboot.internal.node;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import io.clusterboot.ClusterId;
import io.clusterboot.ForeignCluster;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.Voter.State;
import io.clusterboot.internal.election.Election;
import io.clusterboot.internal.election.MissingVoters;
import io.clusterboot.internal.joining.Greeting;
import io.clusterboot.internal.joining.GroupSummary;
import io.clusterboot.internal.joining.Request;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.joining.SeedAlias;
import io.clusterboot.internal.protocol.Disconnect;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.time.Pacing;
import io.clusterboot.internal.time.PeerWait;
import io.clusterboot.settings.OnForeignCluster;

/**
 * Finds other groups of the same name and merges with them. Queries the missing voters,
 * which also invites starting nodes, and sometimes dials a member that is not a
 * neighbour. When two groups meet, the members of one of them join the other one. A query
 * is not repeated while it is under way, and few contact points are queried at a time.
 * Times are monotonic ms.
 */
final class ClusterMerger {

	/** Pause between two queries to the missing voters. */
	private static final long QUERY_PAUSE_MS = Pacing.ROUND.ms();

	/** Pause between two searches for other groups of this cluster. */
	private static final long SEARCH_PAUSE_MS = Pacing.SEARCH.ms();

	/**
	 * While all members agree, only one search in six dials a member, or in a larger
	 * cluster one in as many as it has members. A handshake of TLS costs more than the
	 * probes of many seconds, and one dial of any member finds the other group.
	 */
	private static final int CALM_SEARCHES_PER_DIAL = 6;

	/** How long the link for a search is kept. */
	private static final long KEEP_LINK_MS = Pacing.LINGER.ms();

	/** Maximum time until all members have received the record of a joining member. */
	private static final PeerWait JOIN_NEWS = PeerWait.NEWS;

	/**
	 * Other clusters and unknown members are forgotten this long after the last contact.
	 */
	private static final long FORGET_MS = Pacing.MEMORY.ms();

	private static final int CONTACT_POINTS_PER_LOOKUP = 10;

	/** The members of a larger group share this number of queries. */
	private static final int CONTACT_POINTS_PER_GROUP = 50;

	private static final int CONTACT_POINTS_AT_A_TIME = 2;

	private final Membership membership;

	private final Links links;

	private final Calls calls;

	private final MissingVoters missingVoters;

	private final Election election;

	private final MergeDecisions decisions;

	private final Map<ClusterId, Meeting> meetings = new TreeMap<>();

	/** The voters and seed nodes at whose addresses no member is reachable. */
	private Set<NodeAddress> missing = Set.of();

	/** Addresses of members at which another incarnation or another cluster answered. */
	private final Set<NodeAddress> addressesToQuery = new TreeSet<>();

	private final Set<NodeAddress> underWay = new TreeSet<>();

	/** The addresses whose next query follows as soon as the one under way has ended. */
	private final Set<NodeAddress> overdue = new TreeSet<>();

	/** The contact points of the last lookup at which no member was reachable. */
	private Set<NodeAddress> outside = Set.of();

	/** Those of them that wait for their query. */
	private final Deque<NodeAddress> contactPoints = new ArrayDeque<>();

	/** The members of this cluster that do not list this node, and since when. */
	private final Map<NodeId, Long> notListedSince = new TreeMap<>();

	/**
	 * The members of this cluster that this node does not know, and since when they have
	 * sent queries.
	 */
	private final Map<NodeId, Long> unknownSince = new TreeMap<>();

	/** The seed nodes that were reported as leading to a node with another address. */
	private final Set<NodeAddress> reportedAliases = new TreeSet<>();

	private List<ForeignCluster> foreignClusters = List.of();

	private boolean changed;

	private long searchAt;

	private long queryAt;

	ClusterMerger(Membership membership, Links links, Calls calls, MissingVoters missingVoters, Election election,
			MergeDecisions decisions, long now) {
		this.membership = membership;
		this.links = links;
		this.calls = calls;
		this.missingVoters = missingVoters;
		this.election = election;
		this.decisions = decisions;
		this.searchAt = now + SEARCH_PAUSE_MS / 4 + membership.random.nextLong(SEARCH_PAUSE_MS / 2);
		this.queryAt = now + QUERY_PAUSE_MS / 2 + membership.random.nextLong(QUERY_PAUSE_MS / 2);
	}

	/** When something is due next; {@link Long#MAX_VALUE} for never. */
	long deadline() {
		boolean queries = !this.missing.isEmpty() || !this.addressesToQuery.isEmpty();
		return queries ? Math.min(this.searchAt, this.queryAt) : this.searchAt;
	}

	/** The known foreign clusters of the same name, sorted by id. */
	List<ForeignCluster> foreignClusters() {
		return this.foreignClusters;
	}

	/** Searches for other groups if it is time to. */
	void tick(long now) {
		if (now >= this.searchAt) {
			this.searchAt = now + SEARCH_PAUSE_MS - SEARCH_PAUSE_MS / 10
					+ this.membership.random.nextLong(SEARCH_PAUSE_MS / 5);
			this.membership.checkFingerprint();
			if (!this.decisions.isCalm() || this.membership.random
				.nextInt(Math.max(CALM_SEARCHES_PER_DIAL, this.membership.live().size())) == 0) {
				dialAnyMember(now);
			}
			this.meetings.values()
				.removeIf((meeting) -> meeting.at < now - FORGET_MS
						|| this.membership.tables().members().at(meeting.cluster.contact()) != null);
			this.unknownSince.entrySet()
				.removeIf((entry) -> entry.getValue() < now - FORGET_MS - this.membership.timing.of(JOIN_NEWS)
						|| this.membership.isLive(entry.getKey()));
		}
		if (now >= this.queryAt) {
			this.queryAt = now + queryPause();
			if (!this.membership.isLeaving()) {
				// the input that woke this node may have changed the members
				onMembersChanged();
				this.addressesToQuery.addAll(this.missing);
				this.overdue.clear();
				for (NodeAddress address : this.addressesToQuery) {
					if (this.underWay.contains(address)) {
						this.overdue.add(address);
					}
					else {
						query(address);
					}
				}
			}
			this.addressesToQuery.clear();
		}
		queryContactPoints();
		if (!this.meetings.isEmpty() || !this.foreignClusters.isEmpty()) {
			List<ForeignCluster> before = this.foreignClusters;
			this.foreignClusters = this.meetings.values().stream().map(Meeting::cluster).toList();
			this.changed |= !this.foreignClusters.equals(before);
		}
	}

	/** Returns whether the known foreign clusters have changed since the last call. */
	boolean takeChange() {
		boolean changed = this.changed;
		this.changed = false;
		return changed;
	}

	/** Members other than the candidate query less often the more members there are. */
	private long queryPause() {
		long pause = this.election.isCandidate() ? QUERY_PAUSE_MS : Pacing.ROUND.among(this.membership.live().size());
		return pause - pause / 10 + this.membership.random.nextLong(pause / 5);
	}

	/** Determines the missing voters and seed nodes. */
	void onMembersChanged() {
		Set<NodeAddress> missing = new TreeSet<>(this.missingVoters.all());
		for (NodeAddress seed : this.membership.settings.seedNodes()) {
			if (!this.membership.isReachableAt(seed)) {
				missing.add(seed);
			}
		}
		missing.remove(this.membership.self.address());
		this.missing = missing;
	}

	private void dialAnyMember(long now) {
		List<MemberRecord> unlinked = this.membership.live()
			.stream()
			.filter((record) -> !record.id().equals(this.membership.self) && this.links.to(record.id()) == null)
			.toList();
		if (!unlinked.isEmpty()) {
			NodeId member = unlinked.get(this.membership.random.nextInt(unlinked.size())).id();
			this.links.dial(member, now + KEEP_LINK_MS, now);
		}
	}

	/**
	 * Another incarnation or another cluster answers at the address of a member, or the
	 * member does not know this node: queries the address soon.
	 */
	void onUnexpectedAnswer(NodeAddress member) {
		this.addressesToQuery.add(member);
	}

	/**
	 * Queries some contact points that are not members, as they may be in another group.
	 * The primary group leaves a new one until the next lookup, as it probably starts and
	 * joins. Another group begins with the holder of the lease.
	 */
	void onContactPoints(List<NodeAddress> addresses) {
		List<NodeAddress> others = new ArrayList<>(addresses);
		others.removeIf(this.membership::isReachableAt);
		Set<NodeAddress> before = this.outside;
		this.outside = Set.copyOf(others);
		this.contactPoints.clear();
		if (!others.isEmpty() && this.membership.summary().primary()) {
			others.removeIf((other) -> !before.contains(other) && this.membership.tables().members().at(other) == null);
		}
		String holder = this.election.outsideHolder();
		others.stream()
			.filter((other) -> holder != null && holder.startsWith(other + "#"))
			.forEach(this.contactPoints::add);
		others.removeAll(this.contactPoints);
		int share = Math.min(CONTACT_POINTS_PER_LOOKUP,
				1 + CONTACT_POINTS_PER_GROUP / Math.max(1, this.membership.reachableCount()));
		while (this.contactPoints.size() < share && !others.isEmpty()) {
			this.contactPoints.add(others.remove(this.membership.random.nextInt(others.size())));
		}
	}

	private void queryContactPoints() {
		while (!this.contactPoints.isEmpty() && !this.membership.isLeaving()
				&& this.underWay.stream()
					.filter((address) -> !this.missing.contains(address))
					.count() < CONTACT_POINTS_AT_A_TIME) {
			NodeAddress other = this.contactPoints.remove();
			if (!this.underWay.contains(other) && !this.membership.isReachableAt(other)) {
				query(other);
			}
		}
	}

	private void query(NodeAddress other) {
		GroupSummary own = this.membership.summary();
		MemberRecord record = this.membership.own();
		boolean joining = own.established() && (record == null || !record.isFullMember());
		Request query = new Request.Query(Greeting.of(this.membership.settings.name(), this.membership.self),
				joining ? own.sentByJoining(this.membership.self) : own);
		this.underWay.add(other);
		this.calls.call(other, query, this.membership.timing.of(PeerWait.CALL), new Calls.Callback() {

			@Override
			public void onResponse(Response response, long now) {
				ClusterMerger.this.underWay.remove(other);
				ClusterMerger.this.missingVoters.onQueryResult(other, State.VOTES_ELSEWHERE, now);
				reportAlias(other, response);
				if (response instanceof Response.Clustered clustered) {
					onAnswer(other, own, clustered, now);
				}
				else {
					forgetClusterAt(other);
				}
			}

			@Override
			public void onFailure(Disconnect reason, String detail, long now) {
				State state = (reason == Disconnect.REFUSED) ? State.REFUSES : State.SILENT;
				ClusterMerger.this.missingVoters.onQueryResult(other, state, now);
				ClusterMerger.this.membership.notice(Output.Severity.DEBUG, "seed",
						"No answer from " + other + ": " + detail);
				onNoAnswer(other, reason);
			}

		});
	}

	/** A node that is slow pauses the search, as this node may be the slow one. */
	private void onNoAnswer(NodeAddress other, Disconnect reason) {
		this.underWay.remove(other);
		if (reason.mayBeSlow()) {
			this.contactPoints.clear();
		}
		else if (this.overdue.remove(other) && !this.membership.isLeaving()) {
			query(other);
		}
	}

	private void reportAlias(NodeAddress seed, Response response) {
		String alias = this.membership.settings.seedNodes().contains(seed) ? SeedAlias.explain(seed, response) : null;
		if (alias != null && this.reportedAliases.add(seed)) {
			this.membership.notice(Output.Severity.WARN, "alias " + seed,
					"The seed node " + seed + " has no vote: " + alias);
		}
	}

	private void onAnswer(NodeAddress contact, GroupSummary own, Response.Clustered answer, long now) {
		if (!answer.summary().clusterId().equals(own.clusterId())) {
			onForeignCluster(contact, own, answer.summary(), now);
			return;
		}
		forgetClusterAt(contact);
		if (answer.knowsRequester()) {
			this.notListedSince.clear();
			return;
		}
		long since = this.notListedSince.computeIfAbsent(answer.self(), (id) -> now);
		if (now - since >= this.membership.timing.of(JOIN_NEWS) && own.yieldsTo(answer.summary())) {
			this.decisions.rejoin("the group of " + contact + " does not know this node", contact);
		}
	}

	/** A member of another group, or of this one, has sent a query. */
	void onQuery(NodeId member, GroupSummary other, long now) {
		GroupSummary own = this.membership.summary();
		if (!other.clusterId().equals(own.clusterId())) {
			onForeignCluster(member.address(), own, other, now);
		}
		else if (this.membership.isLive(member) || this.membership.tables().members().isRemoved(member)) {
			this.unknownSince.remove(member);
		}
		else if (now - this.unknownSince.computeIfAbsent(member, (id) -> now) >= this.membership.timing.of(JOIN_NEWS)
				&& own.yieldsTo(other)) {
			// The groups cannot exchange their states, as they have no member in common.
			this.decisions.rejoin("this node does not know " + member.address() + ", a member of its cluster",
					member.address());
		}
	}

	private void onForeignCluster(NodeAddress contact, GroupSummary own, GroupSummary other, long now) {
		boolean merges = this.membership.settings.onForeignCluster() == OnForeignCluster.MERGE;
		boolean yields = own.yieldsTo(other);
		ClusterId id = other.clusterId();
		boolean isNew = !this.meetings.containsKey(id);
		forgetClusterAt(contact);
		this.meetings.put(id, new Meeting(new ForeignCluster(id, contact, other.size()), now));
		if (isNew) {
			this.membership.output.accept(new Output.ForeignCluster(contact, id));
			String next = merges ? (yields ? "This cluster joins it" : "It joins this cluster")
					: "Check clusterboot.seed-nodes";
			boolean usual = merges && !(own.established() && other.established());
			String advice = (merges && !usual) ? ". Each may have run the same jobs. If they belong apart, as staging "
					+ "and production do, give one of them another clusterboot.name and secret at once" : "";
			this.membership.notice(usual ? Output.Severity.INFO : Output.Severity.WARN, "foreign-cluster",
					"Found another cluster named '" + this.membership.settings.name() + "' at " + contact + ": id " + id
							+ ", " + other.size() + " members. " + next + advice);
		}
		if (merges && yields) {
			this.decisions.dissolve(id, contact);
		}
	}

	/** The contact is no longer a member of the foreign cluster that it was found in. */
	private void forgetClusterAt(NodeAddress contact) {
		this.meetings.values().removeIf((meeting) -> meeting.cluster.contact().equals(contact));
	}

	/** A foreign cluster, and when it was last met. */
	private record Meeting(ForeignCluster cluster, long at) {
	}

	/** Carries out the decisions of the merger. */
	interface MergeDecisions {

		/**
		 * Whether all members are reachable and agree, as far as this node knows.
		 */
		boolean isCalm();

		/**
		 * This cluster merges into another one: all its members join that one at a
		 * contact.
		 */
		void dissolve(ClusterId into, NodeAddress contact);

		/** Only this node joins again, at a contact. */
		void rejoin(String reason, NodeAddress contact);

	}

}
