package io.clusterboot.internal.ownership;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;

import com.google.protobuf.MessageLite;
import io.clusterboot.ClusterState;
import io.clusterboot.GroupSettings;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.QuorumMode;
import io.clusterboot.internal.Validity;
import io.clusterboot.internal.election.KeyTerm;
import io.clusterboot.internal.health.KeyDelay;
import io.clusterboot.internal.ownership.v1.OwnershipAnswer;
import io.clusterboot.internal.ownership.v1.OwnershipClaim;
import io.clusterboot.internal.ownership.v1.OwnershipHandover;
import io.clusterboot.internal.ownership.v1.OwnershipKey;
import io.clusterboot.internal.ownership.v1.OwnershipOwners;
import io.clusterboot.internal.ownership.v1.OwnershipQuery;
import io.clusterboot.internal.ownership.v1.OwnershipRegistration;
import io.clusterboot.internal.ownership.v1.OwnershipRelease;
import io.clusterboot.internal.ownership.v1.OwnershipReport;
import io.clusterboot.internal.time.LeaseTimes;
import io.clusterboot.internal.time.Pacing;
import org.jspecify.annotations.Nullable;

/**
 * Grants each key to one process at a time, while this node is the leader. A new leader
 * knows nothing. It learns from the reports of the processes what they own, and grants
 * other keys when its {@link Succession} allows it. Times are monotonic ms.
 */
public final class Coordinator {

	/** Pause between two checks of keys that wait for an owner or a backup. */
	private static final long RETRY_MS = Pacing.MOMENT.ms();

	/** The witness is notified whenever this many further tokens are used. */
	private static final long TOKEN_STEP = 1L << 16;

	/** The age of the last report from which on a process gets no further key. */
	static final long RECENT_MS = 2 * LeaseTimes.RENEWAL_MS;

	private final BiConsumer<NodeId, MessageLite> output;

	private final ProcessWatch watch;

	private final LeaseTimes lease;

	private final LongConsumer tokensUsed;

	private final Capacity capacity;

	private final LockBudget budget;

	/** When to ask the members that have no session for their heaps. */
	private long askHeapsAt = Validity.NEVER;

	private final Handovers handovers;

	/** The present or last term. */
	private @Nullable KeyTerm term;

	/** The succession of the present term; null if there is no such term. */
	private @Nullable Succession succession;

	/** The token that was last passed to {@link #tokensUsed}. */
	private long announced;

	/** The first registration of this term. */
	private long firstNumber;

	/**
	 * The highest registration of a session that was forgotten. Its batches cannot be
	 * continued.
	 */
	private long forgotten;

	/** The highest registration or token that this node knows. */
	private long highest;

	private final Map<Long, RemoteSession> sessions = new LinkedHashMap<>();

	/** The last registration that each member was offered in this term. */
	private final Map<NodeId, Long> offers = new HashMap<>();

	private final Map<Key.Id, Key> keys = new HashMap<>();

	private final FreedLocks freed = new FreedLocks();

	/** The last tokens of the shards that have no key at present, the oldest first. */
	private final Map<Key.Id, Long> freeShards = new LinkedHashMap<>();

	/** Whether this node has granted a lock, in any of its terms. */
	private boolean grantedLock;

	/** Whether this leader knows all owners, which then remains true during its term. */
	private boolean everyOwnerKnown;

	/** The keys without an owner whose claims have to wait. */
	private final Set<Key> postponed = new LinkedHashSet<>();

	/** Whether the keys that waited for the succession have been assigned. */
	private boolean resumed;

	/** The attempts that are refused only after a check with the holder. */
	private final List<RemoteClaim> unchecked = new ArrayList<>();

	private final Backups backups;

	/** The sessions to answer at the end of the current input. */
	private final Set<RemoteSession> toAnswer = new LinkedHashSet<>();

	private long checkAt = Long.MAX_VALUE;

	private long requestAt;

	/**
	 * Creates the coordinator of a node.
	 * @param output sends messages to sessions
	 * @param tokensUsed is notified from time to time of the highest token, so that the
	 * {@linkplain KeyTerm#tokenLimit limit} rises
	 */
	public Coordinator(BiConsumer<NodeId, MessageLite> output, LongConsumer tokensUsed, Capacity capacity,
			int timeoutFactor) {
		this.lease = new LeaseTimes(timeoutFactor);
		this.watch = new ProcessWatch(this.lease);
		this.backups = new Backups(timeoutFactor);
		this.capacity = capacity;
		this.budget = new LockBudget(capacity);
		this.output = output;
		this.tokensUsed = tokensUsed;
		this.handovers = new Handovers(output, this.lease);
	}

	/** Handles a new state of the cluster. */
	public void onState(ClusterState state, long now) {
		this.watch.onState(state, now);
		this.handovers.onState(state, now);
		this.offers.keySet().removeIf((member) -> !this.watch.isMember(member));
		if (!this.sessions.isEmpty()) {
			this.checkAt = Math.min(this.checkAt, now);
		}
	}

	/**
	 * Begins, prolongs or ends a term of this node. A term that has ended is never
	 * continued, because its handover is final.
	 * @param term the present or last term
	 */
	public void onTerm(KeyTerm term, long now) {
		if (this.term == null || term.since() > this.term.since()) {
			endTerm(now);
			beginTerm(term, now);
		}
		if (this.succession != null) {
			this.term = term;
			this.succession.onRenewed(term);
			if (term.hasEnded()) {
				endTerm(now);
			}
		}
	}

	private void beginTerm(KeyTerm term, long now) {
		Succession succession = new Succession(term, this.watch, this.lease);
		this.handovers.onTermBegun(now).forEach(succession::onHandover);
		this.succession = succession;
		this.highest = Math.max(this.highest + 1, term.number());
		this.firstNumber = this.highest;
		this.announced = term.number();
		this.requestAt = now;
	}

	private void endTerm(long now) {
		List<Handover.Owner> unknown = (this.succession != null) ? this.succession.unknownOwners(now) : null;
		if (this.term != null && unknown != null) {
			List<Handover.Owner> owners = new ArrayList<>(unknown);
			this.sessions.forEach((process, session) -> {
				if (session.mayWork() && now < expiry(session)) {
					owners.add(new Handover.Owner(process, session.member));
				}
			});
			this.handovers.onTermEnded(new Handover(this.term.past().mandate().ballots(), owners), now);
		}
		this.succession = null;
		this.sessions.clear();
		this.offers.clear();
		this.keys.clear();
		this.budget.clear();
		this.freeShards.clear();
		this.postponed.clear();
		this.unchecked.clear();
		this.backups.clear();
		this.toAnswer.clear();
		this.resumed = false;
		this.everyOwnerKnown = false;
		this.checkAt = Long.MAX_VALUE;
	}

	/** Handles the handover of another leader. */
	public void onHandover(OwnershipHandover wire, long now) {
		Handover handover = Handover.of(wire);
		this.handovers.add(handover, now);
		if (this.succession != null) {
			this.succession.onHandover(handover);
		}
	}

	/** Returns whether the last term has ended and has left no owner behind. */
	public boolean areKeysFree() {
		return this.handovers.areKeysFree();
	}

	private boolean leads(long now) {
		return this.term != null && now < this.term.until();
	}

	/**
	 * Handles a report. The lease of a process ends after it has ceased to be a member.
	 * While the votes of the term have lapsed, the answer waits.
	 */
	public void onReport(NodeId from, OwnershipReport report, long now) {
		Succession succession = this.succession;
		if (succession == null || !this.watch.isMember(from)) {
			return;
		}
		RemoteSession known = this.sessions.get(report.getProcess());
		if (needsRegistration(known, report)) {
			requestRegistration(from, report.getHighest(), now);
			return;
		}
		if (!report.hasPosition()) {
			// claims outside of the batches are not counted, so no answer may renew them
			return;
		}
		RemoteSession session = (known != null) ? known : addSession(report, from, now);
		if (session.isOutdated(report)) {
			return;
		}
		boolean wasAlive = isAlive(session, now);
		Set<Key> changed = new LinkedHashSet<>();
		boolean isNext = session.onReport(from, report, now);
		if (this.budget.isLarge()) {
			compareHeaps(now);
		}
		if (isNext) {
			report.getClaimsList().forEach((claim) -> onClaim(session, claim, changed, now));
			report.getReleasedList().forEach((release) -> onRelease(session, release, changed, now));
		}
		session.endList(report).forEach((omitted) -> end(omitted, true, changed, now));
		if (!session.isListing()) {
			succession.onReport(report.getProcess(), from, now + report.getFormerOwnersFor());
		}
		changed.forEach((key) -> assign(key, now));
		resume(!wasAlive, now);
		this.unchecked.removeIf((claim) -> claim.checkHolder(false, now));
		answer(now);
		this.checkAt = Math.min(this.checkAt, Math.min(nextRetry(now), nextExpiry(session)));
	}

	private boolean needsRegistration(@Nullable RemoteSession known, OwnershipReport report) {
		if (report.getRegistration() < this.firstNumber) {
			return true;
		}
		if (known != null) {
			return known.needsRegistration(report);
		}
		return report.getRegistration() <= this.forgotten;
	}

	/**
	 * Repeats the last offer to a member, unless its process is known to be beyond it. A
	 * new number would restart a list of claims that is on its way.
	 * @param known the highest number that the process has reported
	 */
	private void requestRegistration(NodeId member, long known, long now) {
		if (!leads(now)) {
			return;
		}
		this.highest = Math.max(this.highest, known);
		Long offer = this.offers.get(member);
		if (offer == null || offer <= known) {
			offer = ++this.highest;
			this.offers.put(member, offer);
		}
		this.output.accept(member, OwnershipRegistration.newBuilder().setRegistration(offer).build());
	}

	/** A member without claims, such as a lighthouse, reports only on request. */
	private void compareHeaps(long now) {
		List<RemoteSession> members = this.sessions.values()
			.stream()
			.filter((session) -> this.watch.isMember(session.member))
			.toList();
		this.budget.onMembers(members);
		if (now >= this.askHeapsAt) {
			this.askHeapsAt = now + Pacing.ROUND.ms();
			Set<NodeId> unknown = new LinkedHashSet<>(this.watch.all());
			members.forEach((session) -> unknown.remove(session.member));
			unknown.stream().filter(this.watch::isAvailable).forEach((member) -> requestRegistration(member, 0, now));
		}
	}

	private RemoteSession addSession(OwnershipReport report, NodeId member, long now) {
		RemoteSession session = new RemoteSession(now - report.getRunningFor(), member, this.toAnswer);
		this.sessions.put(report.getProcess(), session);
		return session;
	}

	private void onClaim(RemoteSession session, OwnershipClaim claim, Set<Key> changed, long now) {
		session.onListed(claim.getNumber());
		RemoteClaim known = session.claims.get(claim.getNumber());
		if (known == null) {
			Key.Id id = Key.Id.of(claim.getLock(), claim.getKey());
			if (claim.getToken() == 0 && !this.budget.admits(session, id)) {
				session.refused.add(claim.getNumber());
				return;
			}
			Key key = this.keys.computeIfAbsent(id, this::newKey);
			changed.add(key);
			if (claim.getToken() != 0 && (!session.isNew() || key.owner != null)) {
				session.revoked.add(claim.getNumber());
				return;
			}
			known = new RemoteClaim(session, claim.getNumber(), key, now - claim.getAge());
			session.claims.put(claim.getNumber(), known);
			this.budget.add(id);
			if (claim.getToken() != 0) {
				key.giveTo(known, claim.getToken(), known.since);
				key.waiting.forEach(RemoteClaim::announce);
				this.postponed.remove(key);
				this.highest = Math.max(this.highest, claim.getToken());
			}
			else {
				key.waiting.add(known);
				if (!claim.getPatient() && key.isLock() && !key.isShard()) {
					this.unchecked.add(known);
				}
				// the owner has not released the key before the last leader ended
				key.released &= !session.isNew() || claim.getKnownOwner() == 0;
			}
		}
		else if (known.isOwner()) {
			known.grantDue |= claim.getToken() == 0;
		}
		else if (claim.getToken() != 0) {
			// another leader granted it, which is possible without a quorum
			end(known, false, changed, now);
			session.revoked.add(claim.getNumber());
			return;
		}
		known.announce();
		this.backups.onCheckpoint(known, Checkpoint.of(claim.getCheckpoint()), now);
	}

	private Key newKey(Key.Id id) {
		Key key = new Key(id);
		key.token = Objects.requireNonNullElse(this.freeShards.remove(id), 0L);
		return key;
	}

	/** The next holder of a shard needs to know which one came before it. */
	private void removeKey(Key key) {
		if (this.keys.remove(key.id, key) && key.isShard()) {
			this.freeShards.put(key.id, key.token);
			if (this.freeShards.size() > FreedLocks.CAPACITY) {
				this.freeShards.remove(this.freeShards.keySet().iterator().next());
			}
		}
	}

	private boolean isAlive(RemoteSession session, long now) {
		return now < session.reportedAt + this.lease.stretch(RECENT_MS) && this.watch.isAvailable(session.member);
	}

	private void onRelease(RemoteSession session, OwnershipRelease release, Set<Key> changed, long now) {
		session.revoked.remove(release.getNumber());
		session.refused.remove(release.getNumber());
		RemoteClaim claim = session.claims.get(release.getNumber());
		if (claim != null) {
			Checkpoint checkpoint = Checkpoint.of(release.getCheckpoint());
			if (checkpoint.isAfter(claim.key.checkpoint)) {
				claim.key.checkpoint = checkpoint;
			}
			end(claim, !release.getAbandoned(), changed, now);
		}
	}

	private void end(RemoteClaim claim, boolean released, Set<Key> changed, long now) {
		Key key = claim.key;
		claim.session.remove(claim);
		this.budget.remove(key.id);
		if (claim.isOwner()) {
			key.free(released);
			if (key.isLock() && !key.isShard()) {
				this.freed.onFreed(key.id.name(), now);
			}
		}
		key.waiting.remove(claim);
		changed.add(key);
	}

	/** Gives a key without an owner to one of the processes that wait for it. */
	private void assign(Key key, long now) {
		if (key.owner != null) {
			return;
		}
		if (key.waiting.isEmpty()) {
			this.postponed.remove(key);
			if (key.checkpoint.equals(Checkpoint.NONE)) {
				removeKey(key);
			}
			return;
		}
		RemoteClaim next = (isEveryOwnerKnown(now) && hasToken()) ? key.next((session) -> isAlive(session, now)) : null;
		if (next == null) {
			this.postponed.add(key);
			return;
		}
		boolean wasPostponed = this.postponed.remove(key);
		key.giveTo(next, ++this.highest, now);
		this.grantedLock |= key.isLock() && !key.isShard();
		next.grantDue = true;
		next.announce();
		if (wasPostponed || !key.isLock()) {
			key.waiting.forEach(RemoteClaim::announce);
		}
	}

	/** Whether the next token is within the limit. Asks for a higher limit in time. */
	private boolean hasToken() {
		if (this.highest - this.announced >= TOKEN_STEP) {
			this.announced = this.highest;
			this.tokensUsed.accept(this.highest);
		}
		return this.term != null && this.highest < this.term.tokenLimit();
	}

	private boolean isEveryOwnerKnown(long now) {
		KeyTerm term = this.term;
		if (!this.everyOwnerKnown && term != null && this.succession != null && this.succession.mayGrant(now)) {
			this.everyOwnerKnown = true;
			if (!term.past().first() || this.grantedLock) {
				// locks of a former term may have been released unnoticed
				this.freed.incompleteUntil(Math.min(now, term.since() + this.lease.end()));
			}
		}
		return this.everyOwnerKnown;
	}

	LockBudget budget() {
		return this.budget;
	}

	/** Whether claims wait because this leader does not know all owners yet. */
	boolean awaitsFormerOwners(long now) {
		return !this.postponed.isEmpty() && leads(now) && !isEveryOwnerKnown(now);
	}

	/**
	 * Returns the wait for owners that this leader cannot know; null if there is none.
	 * Only the first leader of a cluster is certain of it: a former leader may still hand
	 * over, and without a quorum another group may grant keys after a merge.
	 */
	public @Nullable KeyDelay delay(ClusterState state, long now) {
		KeyTerm term = this.term;
		if (term == null || this.succession == null || !leads(now) || this.succession.unknownOwners(now) != null) {
			return null;
		}
		GroupSettings settings = state.group().settings();
		boolean certain = term.past().first() && !term.past().onlyMembers() && settings != null
				&& settings.quorum() != QuorumMode.NONE
				&& this.sessions.values().stream().noneMatch(RemoteSession::mayWork);
		return new KeyDelay(state.self(), now, 0, term.past().vacantSince() + this.lease.end() - now, certain);
	}

	/** Does what is due. */
	public void tick(long now) {
		if (now < this.checkAt) {
			return;
		}
		if (!leads(now)) {
			this.checkAt = now + RETRY_MS;
			return;
		}
		Set<Key> changed = new LinkedHashSet<>();
		for (Iterator<RemoteSession> next = this.sessions.values().iterator(); next.hasNext();) {
			RemoteSession session = next.next();
			if (now >= nextExpiry(session)) {
				List.copyOf(session.claims.values()).forEach((claim) -> end(claim, false, changed, now));
				session.expire();
			}
			if (now >= session.reportedAt + this.lease.end() && !this.watch.isMember(session.member)) {
				this.forgotten = Math.max(this.forgotten, session.registration);
				next.remove();
			}
		}
		changed.forEach((key) -> assign(key, now));
		resume(true, now);
		this.unchecked.removeIf((claim) -> claim.checkHolder(true, now));
		answer(now);
		this.checkAt = this.sessions.values().stream().mapToLong(this::nextExpiry).reduce(nextRetry(now), Math::min);
	}

	private boolean isWaiting() {
		return !this.postponed.isEmpty() || this.backups.arePending();
	}

	private long nextRetry(long now) {
		return (isWaiting() || !this.unchecked.isEmpty() || !this.toAnswer.isEmpty()) ? now + RETRY_MS : Long.MAX_VALUE;
	}

	private long nextExpiry(RemoteSession session) {
		return session.claims.isEmpty() ? Long.MAX_VALUE : expiry(session);
	}

	private long expiry(RemoteSession session) {
		return session.reportedAt
				+ ((this.succession != null) ? this.succession.leaseOf(session.member) : this.lease.end());
	}

	/**
	 * Continues with the keys that wait, and requests the reports that they wait for.
	 * @param retry whether keys that found no owner may find one now
	 */
	private void resume(boolean retry, long now) {
		KeyTerm term = this.term;
		Succession succession = this.succession;
		if (!isWaiting() || term == null || succession == null) {
			return;
		}
		if (!this.postponed.isEmpty() && (retry || !this.resumed) && isEveryOwnerKnown(now)) {
			this.resumed = true;
			List.copyOf(this.postponed).forEach((key) -> assign(key, now));
		}
		this.backups.confirm(term, succession, now);
		if (now >= this.requestAt) {
			List<NodeId> unheard = succession.unheard();
			for (NodeId member : unheard) {
				if (this.watch.isMember(member)) {
					// this node has to read all their reports
					this.requestAt = now + Pacing.TURN.among(unheard.size());
					requestRegistration(member, 0, now);
				}
			}
		}
	}

	/**
	 * Returns who owns what, without the shards of entities.
	 * @return the keys with their owners; null if this node is not the leader, or does
	 * not know all owners yet
	 */
	public @Nullable List<OwnershipKey> owners(long now) {
		if (!leads(now) || !isEveryOwnerKnown(now)) {
			return null;
		}
		List<OwnershipKey> states = new ArrayList<>();
		for (Key key : this.keys.values()) {
			if (key.owner != null && !key.isShard()) {
				states.add(key.toWire(key.owner, now));
			}
		}
		return states;
	}

	/** Returns a page of what {@link #owners} lists, or says that it is unknown. */
	OwnershipOwners page(OwnershipQuery query, long now) {
		return (leads(now) && isEveryOwnerKnown(now)) ? OwnerPage.of(this.keys.values(), query, this.capacity, now)
				: OwnershipOwners.getDefaultInstance();
	}

	/** Returns the record of a lock; null if {@link #owners} is. */
	@Nullable Key lock(String name, long now) {
		Key.Id id = new Key.Id(ClaimKind.LOCK, name);
		return (leads(now) && isEveryOwnerKnown(now)) ? this.keys.getOrDefault(id, new Key(id)) : null;
	}

	/**
	 * Moves a singleton to another process. Its owner releases it when its running work
	 * has ended.
	 * @param target the address of a member that claims the key; null for any other one
	 * @return why this is not possible; null if it has begun
	 */
	public @Nullable String move(String name, @Nullable NodeAddress target, long now) {
		Key key = leads(now) ? this.keys.get(new Key.Id(ClaimKind.SINGLETON, name)) : null;
		if (key == null || key.owner == null) {
			return "No member runs the singleton '" + name + "'";
		}
		String refusal = key.recall(key.owner, target);
		answer(now);
		return refusal;
	}

	/** Returns when {@link #tick} is due; {@link Long#MAX_VALUE} for never. */
	public long deadline() {
		return this.checkAt;
	}

	/** An answer renews a lease, so it needs a valid term. */
	private void answer(long now) {
		if (this.term == null || !leads(now)) {
			return;
		}
		int factor = this.term.stretch().factorAt(now);
		for (RemoteSession session : this.toAnswer) {
			for (OwnershipAnswer answer : session.answers(this.highest, factor, this.capacity, this.freed, now)) {
				this.output.accept(session.member, answer);
			}
		}
		this.toAnswer.clear();
	}

}
