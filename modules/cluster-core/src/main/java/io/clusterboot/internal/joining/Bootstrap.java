package io.clusterboot.internal.joining;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.ExponentialBackoff;
import io.clusterboot.internal.time.Pacing;
import io.clusterboot.internal.time.PeerWait;
import io.clusterboot.internal.time.Timing;
import io.clusterboot.settings.ClusterSettings;
import org.jspecify.annotations.Nullable;

/**
 * Decides how a starting node finds its group. The node queries all seed nodes in rounds.
 * It joins the primary group if one of its members answers, otherwise any other group.
 *
 * <p>
 * If there is no group, the seed node with the lowest address forms one. It does so as
 * soon as all other seed nodes have answered that they are starting too, or when one of
 * them has waited for the formation timeout. Forming a group too early is harmless: a
 * group does not act without a majority of the votes, and groups that meet merge. Without
 * seed nodes, the lowest node that has found contact points forms a group after the
 * formation timeout. {@link Objections} decides whether rejections prevent this, and
 * {@link Awaited} whether signs of life do.
 *
 * <p>
 * Each new peer costs a handshake on both sides. So a node that waits for certain nodes
 * queries only one of them, and otherwise few contacts at a time. It repeats no query
 * that is under way, and gives slow nodes more time. Times are monotonic ms.
 */
public final class Bootstrap {

	/** Timeout of a call before it is scaled, and the longest time of a round. */
	static final long CALL_TIMEOUT_MS = PeerWait.CALL.baseMs();

	/** The timeout doubles up to this limit while nodes are slow. */
	private static final long LONGEST_CALL_TIMEOUT_MS = 4 * CALL_TIMEOUT_MS;

	/**
	 * Timeout of a join as a multiple of that of a call. It may take two requests: the
	 * second one with a higher incarnation.
	 */
	private static final int CALL_TIMEOUTS_PER_JOIN = 5;

	/**
	 * How long a round still waits for the primary group after another group has
	 * answered, and for nodes that did not answer in the last round.
	 */
	private static final long LAST_ANSWERS_MS = Pacing.TURN.ms();

	/** Limit of the queries to contacts that are under way. */
	private static final int CONTACTS_AT_A_TIME = 3;

	/**
	 * The same while queries fail and nothing seems to run, which costs no handshakes.
	 */
	private static final int DEAD_CONTACTS_AT_A_TIME = 10;

	private static final int DISTRUSTING_PER_ROUND = 10;

	/** Limit of a round that completes the queries before a group is formed. */
	private static final int CONTACTS_PER_LAST_ROUND = 100;

	/** The pause between two rounds doubles with each round. */
	private static final long FIRST_PAUSE_MS = Pacing.MOMENT.ms();

	private static final long LONGEST_PAUSE_MS = Pacing.ROUND.ms();

	private final NodeAddress self;

	private final ClusterSettings settings;

	private final Timing timing;

	private final boolean seed;

	private final SortedSet<NodeAddress> seeds;

	/** Whether the cluster has only contact points, and no seed nodes. */
	private final boolean seedless;

	/** The members that the previous incarnation knew. */
	private final List<NodeAddress> formerMembers;

	/** The former members and the contact points, queried in this order. */
	private List<NodeAddress> contacts;

	/** Why the last lookup has found no contact points; empty if it has. */
	private List<String> lookupProblems;

	private int nextContact;

	/** Which of the awaited nodes is queried. Each node begins with another one. */
	private int nextAwaited;

	private final Awaited awaited;

	private final Set<NodeAddress> underWay = new HashSet<>();

	/** The nodes whose last call was accepted, but not answered in time. */
	private final Set<NodeAddress> slow = new HashSet<>();

	private long callTimeout = CALL_TIMEOUT_MS;

	/** Slow queries do not raise it, as a join goes to a node that has answered. */
	private long joinCallTimeout = CALL_TIMEOUT_MS;

	/** The contacts that have been queried at least once. */
	private final Set<NodeAddress> queried = new HashSet<>();

	private final ExponentialBackoff backoff = new ExponentialBackoff(FIRST_PAUSE_MS);

	private final RandomGenerator random;

	private final SortedSet<NodeAddress> waitingFor = new TreeSet<>();

	/** The nodes that did not answer their last query. No round waits long for them. */
	private final SortedSet<NodeAddress> silent = new TreeSet<>();

	/** The seed nodes and contacts that have answered in this round that they start. */
	private final SortedSet<NodeAddress> starting = new TreeSet<>();

	/** The last failure at each node, for operators. */
	private final Map<NodeAddress, String> failures = new TreeMap<>();

	private Phase phase = Phase.NEW;

	/** The best group that answered in this round or invited this node. */
	private @Nullable Offer offer;

	private final Objections objections;

	private long startedAt;

	/** The longest time that a seed node of this round has been waiting. */
	private long waitedElsewhere;

	private long deadline = Long.MAX_VALUE;

	/**
	 * Creates a bootstrap that waits for {@link #start}.
	 * @param settings the seed nodes and timeouts
	 * @param timing scales the timeouts of calls
	 * @param contacts the last known members, some of which are queried in each round
	 * @param self the address of this node
	 * @param random the source of jitter
	 */
	public Bootstrap(ClusterSettings settings, Timing timing, Collection<NodeAddress> contacts, NodeAddress self,
			RandomGenerator random) {
		this.self = self;
		this.settings = settings;
		this.timing = timing;
		this.seeds = new TreeSet<>(settings.seedNodes());
		this.seed = this.seeds.remove(self) || settings.seedNodes().isEmpty();
		this.seedless = settings.seedNodes().isEmpty() && !settings.contactPoints().isEmpty();
		this.formerMembers = contacts.stream().filter((contact) -> !contact.equals(self)).toList();
		this.contacts = this.formerMembers;
		this.lookupProblems = settings.contactPoints().isEmpty() ? List.of()
				: List.of("the lookup of contact points has not finished");
		this.random = random;
		this.objections = new Objections(self);
		this.awaited = new Awaited(self, this.seeds, !this.formerMembers.isEmpty(), timing.outsiders());
		this.nextAwaited = self.hashCode();
	}

	/**
	 * Starts the search.
	 * @param now the time
	 * @return the next steps
	 */
	public List<BootstrapAction> start(long now) {
		this.startedAt = now;
		return (this.offer != null) ? joinAt(this.offer.contact, now) : nextRound(now);
	}

	/**
	 * Returns when {@link #tick} is due.
	 * @return the time
	 */
	public long deadline() {
		return isLooking() ? Math.min(this.deadline, giveUpAt()) : Long.MAX_VALUE;
	}

	/**
	 * Returns how long the node has been looking for a group.
	 * @param now the time
	 * @return the time since {@link #start} in ms; 0 before it
	 */
	public long waited(long now) {
		return (this.phase != Phase.NEW) ? now - this.startedAt : 0;
	}

	/**
	 * Returns the timeout for the next query. It is scaled only once a node has been
	 * slow, as that must be known within the formation timeout.
	 * @return the time in ms
	 */
	public long callTimeout() {
		return (this.callTimeout == CALL_TIMEOUT_MS) ? CALL_TIMEOUT_MS : scaled(this.callTimeout);
	}

	/**
	 * Returns the timeout for the next request to join.
	 * @return the time in ms
	 */
	public long joinTimeout() {
		return 2 * scaled(this.joinCallTimeout);
	}

	/** A join must end well within the lifetime of the tombstone that it may cause. */
	private long scaled(long timeout) {
		return Math.min(this.timing.stretch(timeout), this.timing.outsiders().answersMs() / 2);
	}

	private boolean isLooking() {
		return this.phase != Phase.NEW && this.phase != Phase.DONE;
	}

	private long giveUpAt() {
		Duration timeout = this.settings.joinTimeout();
		return (timeout != null) ? this.startedAt + timeout.toMillis() : Long.MAX_VALUE;
	}

	/**
	 * Handles the deadline.
	 * @param now the time
	 * @return what to do
	 */
	public List<BootstrapAction> tick(long now) {
		if (isLooking() && now >= giveUpAt()) {
			this.phase = Phase.DONE;
			return List.of(new BootstrapAction.GiveUp(
					"found no cluster within the join timeout: " + String.join("; ", blockedBy())));
		}
		if (now < this.deadline) {
			return List.of();
		}
		return switch (this.phase) {
			case PAUSING -> nextRound(now);
			case ASKING -> evaluate(now);
			case JOINING -> tryNext(now);
			case NEW, DONE -> List.of();
		};
	}

	/**
	 * A node has answered a query.
	 * @param from the address that was queried
	 * @param response the answer
	 * @param now the time
	 * @return the next steps
	 */
	public List<BootstrapAction> onResponse(NodeAddress from, Response response, long now) {
		this.failures.remove(from);
		this.silent.remove(from);
		this.slow.remove(from);
		this.underWay.remove(from);
		this.awaited.onResponse(from, response);
		String alias = this.seeds.contains(from) ? SeedAlias.explain(from, response) : null;
		if (alias != null) {
			this.failures.put(from, alias);
		}
		this.objections.onResponse(from, response, now);
		if (response instanceof Response.Clustered clustered) {
			return onGroupFound(from, clustered.summary(), now);
		}
		if (response instanceof Response.Rejected rejected) {
			this.failures.put(from, rejected.message());
			this.nextAwaited++;
		}
		if (response instanceof Response.Starting other && this.waitingFor.contains(from)) {
			this.starting.add(from);
			if (this.seeds.contains(from)) {
				this.waitedElsewhere = Math.max(this.waitedElsewhere, other.waited());
			}
		}
		return onQueryDone(from, now);
	}

	/**
	 * A member of a group has sent a query, which is an invitation.
	 * @param from the member
	 * @param summary its group
	 * @param now the time
	 * @return the next steps
	 */
	public List<BootstrapAction> onInvitation(NodeAddress from, GroupSummary summary, long now) {
		return onGroupFound(from, summary, now);
	}

	/**
	 * A lookup of contact points has ended.
	 * @param addresses the contact points
	 * @param problems the reasons why sources returned none
	 * @param signs the evidence that other nodes run
	 * @param now the time
	 * @return the next steps
	 */
	public List<BootstrapAction> onContactPoints(List<NodeAddress> addresses, List<String> problems, SignsOfLife signs,
			long now) {
		this.awaited.onSigns(signs);
		this.lookupProblems = addresses.isEmpty() ? problems : List.of();
		List<NodeAddress> before = this.contacts;
		this.contacts = Stream.concat(this.formerMembers.stream(), addresses.stream().sorted())
			.filter((contact) -> !contact.equals(this.self))
			.distinct()
			.toList();
		if (this.contacts.equals(before)) {
			return List.of();
		}
		this.nextContact = 0;
		this.queried.retainAll(new HashSet<>(this.contacts));
		for (NodeAddress contact : before) {
			if (!this.contacts.contains(contact) && !this.seeds.contains(contact)) {
				this.failures.remove(contact);
				this.silent.remove(contact);
				this.slow.remove(contact);
				this.awaited.forget(contact);
			}
		}
		return (this.phase == Phase.PAUSING) ? nextRound(now) : List.of();
	}

	private List<BootstrapAction> onGroupFound(NodeAddress contact, GroupSummary summary, long now) {
		if (this.phase == Phase.DONE) {
			return List.of();
		}
		if (this.phase == Phase.PAUSING || (summary.primary() && this.phase == Phase.ASKING)) {
			return joinAt(contact, now);
		}
		if (this.offer == null || !summary.yieldsTo(this.offer.summary)) {
			this.offer = new Offer(contact, summary);
		}
		if (this.phase == Phase.JOINING) {
			return List.of();
		}
		this.deadline = Math.min(this.deadline, now + LAST_ANSWERS_MS);
		return onQueryDone(contact, now);
	}

	/**
	 * A query has failed.
	 * @param from the address that was queried
	 * @param detail the reason as text
	 * @param now the time
	 * @return the next steps
	 */
	public List<BootstrapAction> onFailure(NodeAddress from, String detail, long now) {
		this.slow.remove(from);
		this.nextAwaited++;
		return onUnanswered(from, detail, now);
	}

	/**
	 * A query has timed out, although the other node accepts connections.
	 * @param from the address that was queried
	 * @param detail the reason as text
	 * @param now the time
	 * @return the next steps
	 */
	public List<BootstrapAction> onSlow(NodeAddress from, String detail, long now) {
		// The first handshake may soon end. After that, the node may be frozen.
		if (!this.slow.add(from)) {
			this.nextAwaited++;
		}
		this.callTimeout = doubled(this.callTimeout);
		return onUnanswered(from, detail, now);
	}

	/**
	 * A node has accepted the connection for a join, but not answered in time. If this
	 * node was late, it has probably been admitted, and asks there once more. A join
	 * elsewhere needs a new incarnation, so that all members would see a removal.
	 * @param contact the address of the member
	 * @param detail the reason as text
	 * @param now the time
	 * @return the next steps
	 */
	public List<BootstrapAction> onSlowJoin(NodeAddress contact, String detail, long now) {
		boolean repeats = this.phase == Phase.JOINING && this.joinCallTimeout == CALL_TIMEOUT_MS
				&& this.timing.lateness().recentMs() >= CALL_TIMEOUT_MS;
		this.joinCallTimeout = doubled(this.joinCallTimeout);
		return repeats ? joinAt(contact, now) : onJoinUnanswered(contact, detail, now);
	}

	private static long doubled(long timeout) {
		return Math.min(LONGEST_CALL_TIMEOUT_MS, 2 * timeout);
	}

	private List<BootstrapAction> onUnanswered(NodeAddress from, String detail, long now) {
		this.failures.put(from, detail);
		this.silent.add(from);
		this.underWay.remove(from);
		this.awaited.forget(from);
		this.objections.onFailure(from);
		return onQueryDone(from, now);
	}

	/**
	 * A query has failed because the other node has another shared secret.
	 * @param from the address that was queried
	 * @param detail the reason as text
	 * @param now the time
	 * @return the next steps
	 */
	public List<BootstrapAction> onOtherSecret(NodeAddress from, String detail, long now) {
		this.objections.onOtherSecret(from, now);
		return onFailure(from, detail, now);
	}

	/**
	 * A join was rejected.
	 * @param contact the address of the member
	 * @param detail the reason as text
	 * @param now the time
	 * @return the next steps
	 */
	public List<BootstrapAction> onJoinFailure(NodeAddress contact, String detail, long now) {
		this.failures.put(contact, detail);
		return (this.phase == Phase.JOINING) ? tryNext(now) : List.of();
	}

	/**
	 * A join request was not answered.
	 * @param contact the address of the member
	 * @param detail the reason as text
	 * @param now the time
	 * @return the next steps
	 */
	public List<BootstrapAction> onJoinUnanswered(NodeAddress contact, String detail, long now) {
		this.silent.add(contact);
		return onJoinFailure(contact, detail, now);
	}

	/**
	 * Joins another group that has invited this node in the meantime, if there is one.
	 */
	private List<BootstrapAction> tryNext(long now) {
		return (this.offer != null) ? joinAt(this.offer.contact, now) : pauseBeforeNextRound(now);
	}

	/**
	 * Returns why this node is not in a cluster yet, as text for operators.
	 * @return one line for each failing seed node
	 */
	public List<String> blockedBy() {
		String kind = this.seedless ? "contact point" : "seed node";
		List<String> reasons = new ArrayList<>(this.lookupProblems);
		this.failures.forEach((node, problem) -> reasons.add(kind + " " + node + ": " + problem));
		if (!onOtherMachines().isEmpty()) {
			reasons.add("all seed nodes are on loopback, but the database has the row of " + onOtherMachines().get(0)
					+ ", which does not answer on this machine. Unless it has just crashed, remove "
					+ "clusterboot.seed-nodes, or list addresses that all machines reach. On laptops that only share "
					+ "a database, give each its own clusterboot.name");
		}
		return (reasons.isEmpty() && isLooking()) ? List.of("no " + kind + " is in a cluster yet")
				: List.copyOf(reasons);
	}

	/**
	 * Returns the nodes because of which this one forms no group.
	 * @param now the time
	 * @return nodes that run; empty if there is no such evidence
	 */
	public List<NodeAddress> awaitedNodes(long now) {
		List<NodeAddress> followed = followed(now);
		return followed.isEmpty() ? unanswered(now) : followed;
	}

	/**
	 * Returns whether all failures are those of nodes that accept connections.
	 * @return true if only a lack of processor time explains the wait
	 */
	public boolean isOnlySlow() {
		return this.lookupProblems.isEmpty() && !this.slow.isEmpty() && this.slow.containsAll(this.failures.keySet());
	}

	/**
	 * Returns whether a node has recently had another secret or cluster name.
	 * @return true if a handshake has shown that
	 */
	public boolean hasMetAnotherSecret() {
		return !this.objections.distrusting().isEmpty();
	}

	/**
	 * Returns the nodes that have a group or will form one, so that one query suffices.
	 */
	private List<NodeAddress> followed(long now) {
		if (!this.seedless) {
			return this.seed ? List.of() : this.awaited.runningSeeds(waited(now));
		}
		List<NodeAddress> members = this.awaited.leaseHolders(this.contacts, waited(now));
		return members.isEmpty() ? this.awaited.lowerNode(this.contacts, waited(now)) : members;
	}

	/** A group beside these nodes could never meet them. */
	private List<NodeAddress> onOtherMachines() {
		return LoopbackSeeds.areReplacedByWitness(this.settings) ? this.awaited.earlierElsewhere() : List.of();
	}

	private List<NodeAddress> unanswered(long now) {
		return this.seedless ? this.awaited.unanswered(this.contacts, waited(now))
				: this.awaited.unansweredSeeds(waited(now));
	}

	private List<BootstrapAction> nextRound(long now) {
		this.waitingFor.clear();
		this.starting.clear();
		this.waitedElsewhere = 0;
		this.offer = null;
		if (this.seedless && !this.lookupProblems.isEmpty()) {
			this.objections.onFailedLookup(now);
		}
		this.objections.onNewRound(now);
		this.objections.distrusting()
			.stream()
			.filter(this.contacts::contains)
			.limit(DISTRUSTING_PER_ROUND)
			.forEach(this.waitingFor::add);
		this.waitingFor.addAll(this.seeds);
		List<NodeAddress> followed = followed(now);
		if (followed.isEmpty()) {
			boolean deserted = !this.silent.isEmpty() && this.slow.isEmpty() && !this.awaited.anyRuns();
			addContacts(deserted ? DEAD_CONTACTS_AT_A_TIME : CONTACTS_AT_A_TIME, unanswered(now));
		}
		else {
			if (followed.stream().noneMatch(this.underWay::contains)) {
				this.waitingFor.add(followed.get(Math.floorMod(this.nextAwaited, followed.size())));
			}
			boolean renewed = !this.awaited.leaseHolders(this.contacts, waited(now)).isEmpty();
			// their ports may be closed, or they may be frozen
			boolean lost = this.silent.containsAll(followed) && (followed.stream().noneMatch(this.slow::contains)
					|| (!renewed && this.callTimeout == LONGEST_CALL_TIMEOUT_MS));
			// the former group may still exist, although those nodes are not in it
			if (lost || (!renewed && !this.formerMembers.isEmpty())) {
				addContacts(CONTACTS_AT_A_TIME - 1, List.of());
			}
		}
		return this.waitingFor.isEmpty() ? evaluate(now) : query(now);
	}

	/** Adds the next contacts to the round, as far as there is room for their queries. */
	private void addContacts(int limit, List<NodeAddress> preferred) {
		long room = limit - this.underWay.stream().filter((contact) -> !this.seeds.contains(contact)).count();
		for (NodeAddress contact : preferred) {
			if (room > 0 && !this.queried.contains(contact) && this.waitingFor.add(contact)) {
				room--;
			}
		}
		for (int i = 0; i < this.contacts.size() && room > 0; i++) {
			NodeAddress contact = this.contacts.get(this.nextContact);
			this.nextContact = (this.nextContact + 1) % this.contacts.size();
			if (!this.underWay.contains(contact) && this.waitingFor.add(contact)) {
				room--;
			}
		}
	}

	private List<BootstrapAction> query(long now) {
		this.phase = Phase.ASKING;
		this.queried.addAll(this.waitingFor);
		this.deadline = now + (this.silent.containsAll(this.waitingFor) ? LAST_ANSWERS_MS : CALL_TIMEOUT_MS);
		List<BootstrapAction> steps = new ArrayList<>();
		for (NodeAddress other : this.waitingFor) {
			if (this.underWay.add(other)) {
				steps.add(new BootstrapAction.Query(other));
			}
		}
		return steps;
	}

	private List<BootstrapAction> onQueryDone(NodeAddress from, long now) {
		if (!this.waitingFor.remove(from) || this.phase != Phase.ASKING) {
			return List.of();
		}
		if (this.silent.containsAll(this.waitingFor)) {
			this.deadline = Math.min(this.deadline, now + LAST_ANSWERS_MS);
		}
		return this.waitingFor.isEmpty() ? evaluate(now) : List.of();
	}

	private List<BootstrapAction> evaluate(long now) {
		if (this.offer != null) {
			return joinAt(this.offer.contact, now);
		}
		boolean first = this.starting.stream()
			.noneMatch((other) -> this.seeds.contains(other) && other.compareTo(this.self) < 0);
		long waited = waited(now);
		long timeout = this.settings.formationTimeout().toMillis();
		// the other seed node may have different settings and wait for this one
		first |= waited >= timeout + timeout / 2;
		boolean waitedLongEnough = Math.max(waited, this.waitedElsewhere) >= timeout;
		boolean enoughAnswers = this.seedless ? waitedLongEnough && this.lookupProblems.isEmpty()
				: waitedLongEnough || this.starting.containsAll(this.seeds);
		if (this.seed && first && enoughAnswers && !this.objections.preventFormation() && awaitedNodes(now).isEmpty()
				&& onOtherMachines().isEmpty()) {
			return formOrQueryTheRest(now);
		}
		if (this.phase == Phase.ASKING && this.waitingFor.isEmpty() && this.underWay.isEmpty()
				&& followed(now).isEmpty() && !this.queried.containsAll(unanswered(now))) {
			// all calls have ended, and only further first queries can end the wait
			return nextRound(now);
		}
		return pauseBeforeNextRound(now);
	}

	/**
	 * Without seed nodes, a new group may take the lease at the witness. So each contact
	 * gets a chance to object before.
	 */
	private List<BootstrapAction> formOrQueryTheRest(long now) {
		this.waitingFor.clear();
		if (this.seedless) {
			this.contacts.stream()
				.filter((contact) -> !this.queried.contains(contact))
				.limit(CONTACTS_PER_LAST_ROUND)
				.forEach(this.waitingFor::add);
		}
		if (!this.waitingFor.isEmpty()) {
			return query(now);
		}
		this.phase = Phase.DONE;
		return List.of(new BootstrapAction.Form());
	}

	private List<BootstrapAction> joinAt(NodeAddress contact, long now) {
		this.phase = Phase.JOINING;
		this.offer = null;
		this.deadline = now + CALL_TIMEOUTS_PER_JOIN * scaled(this.joinCallTimeout);
		return List.of(new BootstrapAction.JoinAt(contact));
	}

	private List<BootstrapAction> pauseBeforeNextRound(long now) {
		this.phase = Phase.PAUSING;
		// a node that starts may soon be a member, but all others may be waiting for it
		// too
		long whileStarting = Math.min(LONGEST_PAUSE_MS,
				Pacing.TURN.among(followed(now).isEmpty() ? 1 : this.contacts.size()));
		long pause = this.backoff.next(this.starting.isEmpty() ? LONGEST_PAUSE_MS : whileStarting);
		// Jitter, so that nodes that start together do not send their queries at the same
		// time.
		this.deadline = now + pause / 2 + this.random.nextLong(pause);
		return List.of();
	}

	private enum Phase {

		NEW, ASKING, JOINING, PAUSING, DONE

	}

	/** A group that this node may join. */
	private record Offer(NodeAddress contact, GroupSummary summary) {
	}

}
