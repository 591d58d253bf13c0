package io.clusterboot.internal.ownership;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;

import io.clusterboot.ClusterState;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.node.KeyTerm;
import org.jspecify.annotations.Nullable;

/**
 * Grants each key to one process at a time, while this node is the leader. A new leader
 * knows nothing. It learns from the reports of the processes what they own, and grants
 * other keys when its {@link Succession} allows it. Times are monotonic ms.
 */
public final class Coordinator {

	/** Pause between two requests to processes that have not registered yet. */
	private static final long REGISTRATION_RETRY_MS = 300;

	/** Pause between two checks of keys that wait for an owner or a backup. */
	private static final long RETRY_MS = 50;

	/** How long a checkpoint waits at least for a process that is silent. */
	private static final long BACKUP_TIMEOUT_MS = 500;

	/**
	 * A leader whose votes are older than this may be cut off, although the vote of the
	 * witness is still valid.
	 */
	private static final long OVERDUE_RENEWAL_MS = 4000;

	/** The witness is notified whenever this many further tokens are used. */
	private static final long TOKEN_STEP = 1L << 16;

	/** The age of the last report from which on a process gets no further key. */
	private static final long RECENT_MS = 2 * Lease.RENEWAL;

	private final BiConsumer<NodeId, Message> output;

	private final ProcessWatch watch = new ProcessWatch();

	private final LongConsumer tokensUsed;

	private final Handovers handovers;

	/** The present or last term. */
	private @Nullable KeyTerm term;

	/** The succession of the present term; null if there is no such term. */
	private @Nullable Succession succession;

	/** The token that was last passed to {@link #tokensUsed}. */
	private long announced;

	/** The first registration of this term. */
	private long firstNumber;

	/** The highest registration or token that this node knows. */
	private long highest;

	private final Map<Long, RemoteSession> sessions = new LinkedHashMap<>();

	private final Map<KeyId, Key> keys = new HashMap<>();

	private final FreedLocks freed = new FreedLocks();

	/** Whether this node has granted a lock, in any of its terms. */
	private boolean grantedLock;

	/** Whether this leader knows all owners, which then remains true during its term. */
	private boolean everyOwnerKnown;

	/** The keys without an owner whose claims have to wait. */
	private final Set<Key> postponed = new LinkedHashSet<>();

	/** The keys whose last checkpoint is not backed up yet. */
	private final Set<Key> unsaved = new LinkedHashSet<>();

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
	public Coordinator(BiConsumer<NodeId, Message> output, LongConsumer tokensUsed) {
		this.output = output;
		this.tokensUsed = tokensUsed;
		this.handovers = new Handovers(output);
	}

	/** Handles a new state of the cluster. */
	public void onState(ClusterState state, long now) {
		this.watch.onState(state, now);
		this.handovers.onState(state, now);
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
		Succession succession = new Succession(term, this.watch);
		this.handovers.onTermBegun(now).forEach(succession::onHandover);
		this.succession = succession;
		this.highest = Math.max(this.highest + 1, term.number());
		this.firstNumber = this.highest;
		this.announced = term.number();
		this.requestAt = now;
	}

	private void endTerm(long now) {
		List<Message.Owner> unknown = (this.succession != null) ? this.succession.unknownOwners(now) : null;
		if (this.term != null && unknown != null) {
			List<Message.Owner> owners = new ArrayList<>(unknown);
			this.sessions.forEach((process, session) -> {
				if (session.mayWork() && now < expiry(session)) {
					owners.add(new Message.Owner(process, session.member));
				}
			});
			this.handovers.onTermEnded(new Message.Handover(this.term.past().mandate().ballots(), owners), now);
		}
		this.succession = null;
		this.sessions.clear();
		this.keys.clear();
		this.postponed.clear();
		this.unsaved.clear();
		this.everyOwnerKnown = false;
		this.checkAt = Long.MAX_VALUE;
	}

	/** Handles the handover of another leader. */
	public void onHandover(Message.Handover handover, long now) {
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
	 */
	public void onReport(NodeId from, Message.Report report, long now) {
		Succession succession = this.succession;
		if (succession == null || !leads(now) || !this.watch.isMember(from)) {
			return;
		}
		if (report.registration() < this.firstNumber) {
			this.highest = Math.max(this.highest, report.highest()) + 1;
			this.output.accept(from, new Message.Registration(this.highest));
			return;
		}
		RemoteSession known = this.sessions.get(report.process());
		if (known == null && !report.complete()) {
			this.output.accept(from, new Message.Registration(++this.highest));
			return;
		}
		RemoteSession session = (known != null) ? known : addSession(report, from, now);
		if (report.registration() < session.registration || (report.complete() && report.number() < session.number)) {
			return;
		}
		session.member = from;
		session.registration = report.registration();
		session.number = Math.max(session.number, report.number());
		session.sentAt = Math.max(session.sentAt, report.sentAt());
		session.reportedAt = now;
		Set<Key> changed = new LinkedHashSet<>();
		for (Message.Claim claim : report.claims()) {
			onClaim(session, claim, known == null, changed, now);
		}
		for (Message.Release release : report.released()) {
			release(session, release.number(), release.checkpoint(), changed, now);
		}
		if (report.complete()) {
			removeMissing(session, report, changed, now);
			succession.onReport(report.process(), from, now + report.formerOwnersFor());
		}
		changed.forEach((key) -> assign(key, now));
		resume(now);
		if (report.complete()) {
			session.claims.values().forEach((claim) -> session.news.add(claim.key));
		}
		if (report.complete() || !report.claims().isEmpty()) {
			this.toAnswer.add(session);
		}
		answer(now);
		this.checkAt = Math.min(this.checkAt, nextCheck(now));
	}

	private RemoteSession addSession(Message.Report report, NodeId member, long now) {
		RemoteSession session = new RemoteSession(now - report.runningFor(), member);
		this.sessions.put(report.process(), session);
		return session;
	}

	private void onClaim(RemoteSession session, Message.Claim claim, boolean isNew, Set<Key> changed, long now) {
		Claim known = session.claims.get(claim.number());
		if (known == null) {
			Key key = this.keys.computeIfAbsent(new KeyId(claim.kind(), claim.key()), Key::new);
			if (claim.token() != 0 && (!isNew || key.owner != null)) {
				session.revoked.add(claim.number());
				return;
			}
			known = new Claim(session, claim.number(), claim.kind(), key, now - claim.age());
			session.claims.put(claim.number(), known);
			if (claim.token() != 0) {
				key.owner = known;
				key.token = claim.token();
				key.since = known.since;
				this.highest = Math.max(this.highest, claim.token());
			}
			else {
				key.waiting.add(known);
				// the owner has not released the key before the last leader ended
				key.released &= !isNew || claim.knownOwner() == 0;
			}
			changed.add(key);
		}
		else if (known.key.owner == known && claim.token() == 0) {
			session.grants.add(known);
		}
		else if (known.key.owner != known && claim.token() != 0) {
			// another leader granted it, which is possible without a quorum
			session.claims.remove(claim.number());
			session.revoked.add(claim.number());
			known.key.waiting.remove(known);
			return;
		}
		onCheckpoint(known, claim.checkpoint(), now);
	}

	private void onCheckpoint(Claim claim, Checkpoint checkpoint, long now) {
		Key key = claim.key;
		if (checkpoint.isAfter(claim.checkpoint)) {
			claim.checkpoint = checkpoint;
		}
		if (checkpoint.isAfter(key.checkpoint)) {
			key.checkpoint = checkpoint;
			key.backedUp = false;
			key.recordedAt = now;
			this.unsaved.add(key);
			key.waiting.forEach(this::announceTo);
		}
	}

	/** Notifies the owners whose checkpoints are backed up now. */
	private void confirmBackups(long now) {
		for (Key key : List.copyOf(this.unsaved)) {
			if (isBackedUp(key, now)) {
				key.backedUp = true;
				this.unsaved.remove(key);
				if (key.owner != null) {
					announceTo(key.owner);
				}
			}
		}
	}

	/**
	 * Whether the next owner of a key will know its checkpoint: all processes that can
	 * become the owner have stored it. If one is silent or unreachable, this leader may
	 * be the one that is cut off, so the voters must have renewed its term in the
	 * meantime.
	 */
	private boolean isBackedUp(Key key, long now) {
		long renewedAt = (this.term != null) ? this.term.renewedAt() : Long.MIN_VALUE;
		if (renewedAt > key.recordedAt && now >= key.recordedAt + BACKUP_TIMEOUT_MS) {
			return true;
		}
		if (renewedAt < now - OVERDUE_RENEWAL_MS) {
			return false;
		}
		return this.succession != null && this.succession.hasCheckpoints(now)
				&& key.waiting.stream().noneMatch((claim) -> key.checkpoint.isAfter(claim.checkpoint));
	}

	private boolean isAlive(RemoteSession session, long now) {
		return now - session.reportedAt < RECENT_MS && this.watch.isAvailable(session.member);
	}

	private void removeMissing(RemoteSession session, Message.Report report, Set<Key> changed, long now) {
		Set<Long> reported = new HashSet<>();
		report.claims().forEach((claim) -> reported.add(claim.number()));
		session.revoked.retainAll(reported);
		for (Long number : List.copyOf(session.claims.keySet())) {
			if (!reported.contains(number)) {
				release(session, number, Checkpoint.NONE, changed, now);
			}
		}
	}

	private void release(RemoteSession session, long number, Checkpoint checkpoint, Set<Key> changed, long now) {
		Claim claim = session.claims.remove(number);
		if (claim == null) {
			return;
		}
		Key key = claim.key;
		if (checkpoint.isAfter(key.checkpoint)) {
			key.checkpoint = checkpoint;
		}
		if (key.owner == claim) {
			free(key, true, now);
		}
		key.waiting.remove(claim);
		changed.add(key);
	}

	private void free(Key key, boolean released, long now) {
		key.free(released);
		if (key.id.kind == ClaimKind.LOCK) {
			this.freed.onFreed(key.id.name, now);
		}
	}

	/** Gives a key without an owner to one of the processes that wait for it. */
	private void assign(Key key, long now) {
		if (key.owner != null) {
			return;
		}
		if (key.waiting.isEmpty()) {
			this.postponed.remove(key);
			if (key.checkpoint.equals(Checkpoint.NONE)) {
				this.keys.remove(key.id, key);
			}
			return;
		}
		if (!isEveryOwnerKnown(now)) {
			this.postponed.add(key);
			return;
		}
		Claim next = hasToken() ? next(key, now) : null;
		if (next == null) {
			this.postponed.add(key);
			return;
		}
		boolean wasPostponed = this.postponed.remove(key);
		key.waiting.remove(next);
		key.owner = next;
		key.since = now;
		key.token = ++this.highest;
		key.recalled = false;
		key.target = null;
		this.grantedLock |= next.kind == ClaimKind.LOCK;
		next.session.grants.add(next);
		announceTo(next);
		if (wasPostponed || next.kind == ClaimKind.SINGLETON) {
			key.waiting.forEach(this::announceTo);
		}
	}

	private @Nullable Claim next(Key key, long now) {
		List<Claim> candidates = key.waiting.stream().filter((claim) -> isAlive(claim.session, now)).toList();
		if (candidates.isEmpty()) {
			return null;
		}
		if (candidates.get(0).kind == ClaimKind.LOCK) {
			return candidates.stream().min(Comparator.comparingLong((Claim claim) -> claim.since)).get();
		}
		Comparator<Claim> order = Comparator
			.comparing((Claim claim) -> !claim.session.member.address().equals(key.target))
			.thenComparing((claim) -> claim.session.startedAt <= key.formerStart)
			.thenComparing((claim) -> claim.session.singletons())
			.thenComparing((claim) -> claim.session.member);
		return candidates.stream().min(order).get();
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
				this.freed.incompleteUntil(Math.min(now, term.since() + Lease.END));
			}
		}
		return this.everyOwnerKnown;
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
		for (RemoteSession session : this.sessions.values()) {
			if (!session.claims.isEmpty() && now >= expiry(session)) {
				expire(session, changed, now);
			}
		}
		this.sessions.values()
			.removeIf((session) -> now >= session.reportedAt + Lease.END && !this.watch.isMember(session.member));
		changed.forEach((key) -> assign(key, now));
		resume(now);
		answer(now);
		this.checkAt = nextCheck(now);
	}

	private long nextCheck(long now) {
		long next = (this.postponed.isEmpty() && this.unsaved.isEmpty()) ? Long.MAX_VALUE : now + RETRY_MS;
		for (RemoteSession session : this.sessions.values()) {
			if (!session.claims.isEmpty()) {
				next = Math.min(next, expiry(session));
			}
		}
		return next;
	}

	/** Continues with the keys that wait, and requests the reports that they wait for. */
	private void resume(long now) {
		if (this.postponed.isEmpty() && this.unsaved.isEmpty()) {
			return;
		}
		List.copyOf(this.postponed).forEach((key) -> assign(key, now));
		confirmBackups(now);
		if (this.succession != null && now >= this.requestAt) {
			for (NodeId member : this.succession.unheard()) {
				if (this.watch.isMember(member)) {
					this.requestAt = now + REGISTRATION_RETRY_MS;
					this.output.accept(member, new Message.Registration(++this.highest));
				}
			}
		}
	}

	private long expiry(RemoteSession session) {
		return session.reportedAt + ((this.succession != null) ? this.succession.leaseOf(session.member) : Lease.END);
	}

	private void expire(RemoteSession session, Set<Key> changed, long now) {
		for (Claim claim : session.claims.values()) {
			if (claim.key.owner == claim) {
				free(claim.key, false, now);
			}
			claim.key.waiting.remove(claim);
			changed.add(claim.key);
		}
		session.claims.clear();
	}

	/**
	 * Returns who owns what.
	 * @return the keys with their owners; null if this node is not the leader, or does
	 * not know all owners yet
	 */
	public @Nullable List<Message.KeyState> owners(long now) {
		if (!leads(now) || !isEveryOwnerKnown(now)) {
			return null;
		}
		List<Message.KeyState> states = new ArrayList<>();
		for (Key key : this.keys.values()) {
			if (key.owner != null) {
				states.add(key.toMessage(key.owner, now));
			}
		}
		return states;
	}

	/**
	 * Moves a singleton to another process. Its owner releases it when its running work
	 * has ended.
	 * @param target the address of a member that claims the key; null for any other one
	 * @return why this is not possible; null if it has begun
	 */
	public @Nullable String move(String name, @Nullable NodeAddress target, long now) {
		Key key = leads(now) ? this.keys.get(new KeyId(ClaimKind.SINGLETON, name)) : null;
		Claim owner = (key != null) ? key.owner : null;
		if (key == null || owner == null) {
			return "No member runs the singleton '" + name + "'";
		}
		if (owner.session.member.address().equals(target)) {
			return null;
		}
		if (key.waiting.stream()
			.noneMatch((claim) -> target == null || claim.session.member.address().equals(target))) {
			return ((target != null) ? target + " does not have" : "No other member has") + " the singleton '" + name
					+ "'";
		}
		key.recalled = true;
		key.target = target;
		this.toAnswer.add(owner.session);
		answer(now);
		return null;
	}

	/** Returns when {@link #tick} is due; {@link Long#MAX_VALUE} for never. */
	public long deadline() {
		return this.checkAt;
	}

	/** Adds the state of a key to the next answer to a process that claims it. */
	private void announceTo(Claim claim) {
		claim.session.news.add(claim.key);
		this.toAnswer.add(claim.session);
	}

	private void answer(long now) {
		for (RemoteSession session : this.toAnswer) {
			this.output.accept(session.member, session.answer(this.highest, this.freed, now));
		}
		this.toAnswer.clear();
	}

	/** A process that has reported in this term. */
	private static final class RemoteSession {

		private final long startedAt;

		private NodeId member;

		private long registration;

		private long number;

		private long sentAt = Long.MIN_VALUE;

		private long reportedAt;

		private final Map<Long, Claim> claims = new LinkedHashMap<>();

		private final List<Claim> grants = new ArrayList<>();

		private final Set<Long> revoked = new LinkedHashSet<>();

		/** The keys whose state the process should know. */
		private final Set<Key> news = new LinkedHashSet<>();

		private RemoteSession(long startedAt, NodeId member) {
			this.startedAt = startedAt;
			this.member = member;
		}

		private boolean mayWork() {
			return !this.revoked.isEmpty()
					|| this.claims.values().stream().anyMatch((claim) -> claim.key.owner == claim);
		}

		private long singletons() {
			return this.claims.values()
				.stream()
				.filter((claim) -> claim.kind == ClaimKind.SINGLETON && claim.key.owner == claim)
				.count();
		}

		private Message.Answer answer(long highest, FreedLocks freed, long now) {
			List<Message.Grant> granted = this.grants.stream()
				.filter((claim) -> claim.key.owner == claim)
				.map((claim) -> new Message.Grant(claim.number, claim.key.token, claim.key.checkpoint,
						claim.key.released,
						(claim.kind == ClaimKind.LOCK) ? freed.vacancy(claim.key.id.name, now) : Vacancy.UNKNOWN))
				.toList();
			this.grants.clear();
			List<Long> recalled = new ArrayList<>();
			List<Long> waiting = new ArrayList<>();
			for (Claim claim : this.claims.values()) {
				Claim owner = claim.key.owner;
				if (owner == claim && claim.key.recalled) {
					recalled.add(claim.number);
				}
				else if (owner != claim && owner != null) {
					waiting.add(claim.number);
				}
			}
			List<Message.KeyState> keys = new ArrayList<>();
			for (Key key : this.news) {
				if (key.owner != null && key.owner.kind == ClaimKind.SINGLETON) {
					keys.add(key.toMessage(key.owner, now));
				}
			}
			this.news.clear();
			return new Message.Answer(this.registration, this.number, this.sentAt, highest, granted,
					List.copyOf(this.revoked), recalled, waiting, keys);
		}

	}

	/** A process owns a key or waits for it. */
	private static final class Claim {

		private final RemoteSession session;

		private final long number;

		private final ClaimKind kind;

		private final Key key;

		private final long since;

		/** The last checkpoint that the process has stored. */
		private Checkpoint checkpoint = Checkpoint.NONE;

		private Claim(RemoteSession session, long number, ClaimKind kind, Key key, long since) {
			this.session = session;
			this.number = number;
			this.kind = kind;
			this.key = key;
			this.since = since;
		}

	}

	/** A lock may have the name of a singleton. */
	private record KeyId(ClaimKind kind, String name) {
	}

	private static final class Key {

		private final KeyId id;

		private final Set<Claim> waiting = new LinkedHashSet<>();

		private @Nullable Claim owner;

		private long token;

		private long since;

		private Checkpoint checkpoint = Checkpoint.NONE;

		private boolean backedUp = true;

		private long recordedAt;

		/** Whether the former owner has released the key. */
		private boolean released = true;

		/** When the process of the former owner started. */
		private long formerStart = Long.MIN_VALUE;

		private boolean recalled;

		private @Nullable NodeAddress target;

		private Key(KeyId id) {
			this.id = id;
		}

		private void free(boolean released) {
			Claim former = this.owner;
			if (former != null) {
				this.formerStart = former.session.startedAt;
			}
			this.owner = null;
			this.released = released;
		}

		private Message.KeyState toMessage(Claim owner, long now) {
			return new Message.KeyState(this.id.name, owner.session.member.address(), this.token, now - this.since,
					this.checkpoint, this.backedUp, owner.kind);
		}

	}

}
