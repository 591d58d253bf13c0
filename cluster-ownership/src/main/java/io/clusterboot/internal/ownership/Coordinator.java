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
import java.util.stream.Collectors;

import io.clusterboot.ClusterState;
import io.clusterboot.GroupSettings;
import io.clusterboot.Member;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.QuorumMode;
import io.clusterboot.Voter;
import io.clusterboot.internal.node.LeaderTerm;
import org.jspecify.annotations.Nullable;

/**
 * Grants each key to one process at a time, while this node is the leader. A new leader
 * knows nothing. It learns from the reports of all processes what they own, and only then
 * grants keys without an owner. Times are monotonic ms.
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

	/** How long a leader may lead after the end of a voter. */
	private static final long VOTE_MS = 2500;

	/**
	 * How long members that a voter has forgotten may own keys that were granted with its
	 * vote.
	 */
	private static final long FORGOTTEN_MS = Lease.waitFor(VOTE_MS + Lease.VALIDITY + Lease.GRACE_PERIOD);

	/** The age of the last report from which on a process gets no further key. */
	private static final long RECENT_MS = 2 * Lease.RENEWAL;

	private final BiConsumer<NodeId, Message> output;

	private final ProcessWatch watch = new ProcessWatch();

	private Set<NodeId> members = Set.of();

	/**
	 * The voters whose memory guarantees that this node knows all members. A voter that
	 * was restarted, or joined again, has forgotten the members that it voted with.
	 */
	private List<NodeAddress> voters = List.of();

	/** Whether all voters and seed nodes are on this machine, which cannot be split. */
	private boolean local;

	/** Without the votes of so many voters, no other group can have a leader. */
	private int exclusiveVoters;

	private @Nullable LeaderTerm term;

	/** The first registration of this term. */
	private long firstNumber;

	/** The highest registration or token that this node knows. */
	private long highest;

	private final Map<Long, RemoteSession> sessions = new LinkedHashMap<>();

	private final Map<KeyId, Key> keys = new HashMap<>();

	private final FreedLocks freed = new FreedLocks();

	/** Whether this node has granted a lock, in any of its terms. */
	private boolean grantedLock;

	/** Until when members of another group may own keys, if that group had a leader. */
	private long otherGroupUntil = Long.MIN_VALUE;

	/**
	 * The end of the last term of this node; {@link Long#MAX_VALUE} if it has seen
	 * another leader since. After a pause, the state shows only late that the term has
	 * ended.
	 */
	private long ledUntil = Long.MAX_VALUE;

	/**
	 * Until when processes that are no longer members may own keys. This node may not
	 * have known them.
	 */
	private long formerOwnersUntil = Long.MIN_VALUE;

	/** Processes that may own keys that this leader does not know of. */
	private final Set<NodeAddress> unheard = new LinkedHashSet<>();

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
	 */
	public Coordinator(BiConsumer<NodeId, Message> output) {
		this.output = output;
	}

	/** Handles a new state of the cluster. */
	public void onState(ClusterState state, long now) {
		this.members = state.members().stream().map(Member::id).collect(Collectors.toCollection(LinkedHashSet::new));
		if (state.leader() != null && !state.self().equals(state.leader())) {
			this.ledUntil = Long.MAX_VALUE;
		}
		GroupSettings settings = state.group().settings();
		this.voters = state.group()
			.voters()
			.stream()
			.map(Voter::address)
			.filter((voter) -> !voter.isLoopback())
			.toList();
		boolean seedless = settings != null && settings.quorum() != QuorumMode.SEEDS && settings.seedNodes().isEmpty();
		this.local = !seedless && this.voters.isEmpty()
				&& (settings == null || settings.seedNodes().stream().allMatch(NodeAddress::isLoopback));
		this.exclusiveVoters = (settings != null) ? exclusiveVoters(settings) : 0;
		this.watch.onState(state, now);
		if (!this.sessions.isEmpty()) {
			this.checkAt = Math.min(this.checkAt, now);
		}
	}

	private static int exclusiveVoters(GroupSettings settings) {
		return switch (settings.quorum()) {
			case SEEDS -> settings.seedNodes().size() / 2 + 1;
			case WITNESS -> settings.seedNodes().isEmpty() ? Integer.MAX_VALUE : settings.seedNodes().size();
			case NONE -> Integer.MAX_VALUE;
		};
	}

	/**
	 * Begins, prolongs or ends the term of this node as the leader.
	 * @param present the term; null if this node does not lead
	 */
	public void onTerm(@Nullable LeaderTerm present) {
		LeaderTerm term = (present != null && present.isAcknowledged()) ? present : null;
		boolean begins = term != null && (this.term == null || this.term.since() != term.since());
		this.term = term;
		if (term == null || begins) {
			this.sessions.clear();
			this.keys.clear();
			this.postponed.clear();
			this.unsaved.clear();
			this.unheard.clear();
			this.everyOwnerKnown = false;
			this.checkAt = Long.MAX_VALUE;
		}
		if (term != null && begins) {
			this.highest = Math.max(this.highest + 1, term.number());
			this.firstNumber = this.highest;
			this.unheard.addAll(this.watch.all());
			if (term.since() - ProcessWatch.SUCCESSION_MS >= this.ledUntil) {
				this.otherGroupUntil = Math.max(this.otherGroupUntil, term.since() + Lease.END);
			}
		}
		if (term != null) {
			this.ledUntil = term.until();
		}
	}

	private boolean leads(long now) {
		return this.term != null && now < this.term.until();
	}

	/**
	 * Handles a report. Other nodes expect that the leases of a process end after it has
	 * ceased to be a member.
	 */
	public void onReport(NodeId from, Message.Report report, long now) {
		if (!leads(now) || !this.members.contains(from)) {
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
		session.remembersSince = now - report.remembersFor();
		this.formerOwnersUntil = Math.max(this.formerOwnersUntil, now + report.formerOwnersFor());
		this.otherGroupUntil = Math.max(this.otherGroupUntil, now + report.otherGroupFor());
		Set<Key> changed = new LinkedHashSet<>();
		for (Message.Claim claim : report.claims()) {
			onClaim(session, claim, known == null, changed, now);
		}
		for (Message.Release release : report.released()) {
			release(session, release.number(), release.checkpoint(), changed, now);
		}
		if (report.complete()) {
			removeMissing(session, report, changed, now);
			this.unheard.remove(from.address());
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

	/** Adds a process, which proves that an older one at its address has ended. */
	private RemoteSession addSession(Message.Report report, NodeId member, long now) {
		RemoteSession session = new RemoteSession(now - report.runningFor(), member);
		for (RemoteSession other : this.sessions.values()) {
			if (other.member.address().equals(member.address()) && other.startedAt < session.startedAt) {
				other.replaced = true;
			}
		}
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
	 * become the owner have stored it. If one is silent, this leader may be the one that
	 * is cut off, so the voters must have renewed its term in the meantime.
	 */
	private boolean isBackedUp(Key key, long now) {
		long renewedAt = (this.term != null) ? this.term.renewedAt() : Long.MIN_VALUE;
		if (renewedAt > key.recordedAt && now >= key.recordedAt + BACKUP_TIMEOUT_MS) {
			return true;
		}
		if (renewedAt < now - OVERDUE_RENEWAL_MS) {
			return false;
		}
		boolean claimsKnown = isEveryOwnerKnown(now) || this.unheard.stream().noneMatch(this.watch::isAvailable);
		return claimsKnown && key.waiting.stream()
			.noneMatch((claim) -> key.checkpoint.isAfter(claim.checkpoint)
					&& this.watch.isAvailable(claim.session.member.address()));
	}

	private boolean isAlive(RemoteSession session, long now) {
		return now - session.reportedAt < RECENT_MS && this.watch.isAvailable(session.member.address());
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
		Claim next = next(key, now);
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

	/**
	 * Whether this leader knows all owners: each process that may own keys has reported
	 * in this term, or the leases from former leaders have ended.
	 */
	private boolean isEveryOwnerKnown(long now) {
		LeaderTerm term = this.term;
		if (term != null && !this.everyOwnerKnown) {
			this.unheard.removeIf((address) -> now >= this.watch.mayOwnUntil(address, term.since()));
			this.everyOwnerKnown = now >= term.since() + Lease.END
					|| (this.unheard.isEmpty() && isEveryMemberKnown(now));
			if (this.everyOwnerKnown && (!term.first() || this.grantedLock)) {
				// locks of a former term may have been released unnoticed
				this.freed.incompleteUntil(Math.min(now, term.since() + Lease.END));
			}
		}
		return this.everyOwnerKnown;
	}

	/**
	 * Whether this node knows all processes that may own keys under a former leader. If
	 * its group had no leader for some time, another group may have had one.
	 */
	private boolean isEveryMemberKnown(long now) {
		if (now < this.formerOwnersUntil) {
			return false;
		}
		List<RemoteSession> reported = this.sessions.values()
			.stream()
			.filter((session) -> !session.replaced && this.voters.contains(session.member.address()))
			.toList();
		List<RemoteSession> remembering = reported.stream()
			.filter((session) -> now >= session.remembersSince + FORGOTTEN_MS)
			.toList();
		// an unreachable voter may report from another group when a split ends
		long here = remembering.stream().filter((session) -> this.watch.isAvailable(session.member.address())).count();
		boolean succeeds = now >= Math.max(this.otherGroupUntil, this.watch.otherGroupUntil(now));
		return this.local || here >= this.exclusiveVoters
				|| (succeeds && remembering.size() >= Math.min(this.voters.size() / 2 + 1, reported.size()));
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
			.removeIf((session) -> now >= session.reportedAt + Lease.END && !this.members.contains(session.member));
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
		if (!this.unheard.isEmpty() && now >= this.requestAt) {
			this.requestAt = now + REGISTRATION_RETRY_MS;
			for (NodeId member : this.members) {
				if (this.unheard.contains(member.address())) {
					this.output.accept(member, new Message.Registration(++this.highest));
				}
			}
		}
	}

	private long expiry(RemoteSession session) {
		boolean ended = session.replaced || this.watch.hasEnded(session.member.address());
		return session.reportedAt + Lease.waitFor(ended ? Lease.VALIDITY : Lease.VALIDITY + Lease.GRACE_PERIOD);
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

		/** Since when its node has known the members of its group. */
		private long remembersSince;

		/** Whether a newer process has its address. */
		private boolean replaced;

		private final Map<Long, Claim> claims = new LinkedHashMap<>();

		private final List<Claim> grants = new ArrayList<>();

		private final Set<Long> revoked = new LinkedHashSet<>();

		/** The keys whose state the process should know. */
		private final Set<Key> news = new LinkedHashSet<>();

		private RemoteSession(long startedAt, NodeId member) {
			this.startedAt = startedAt;
			this.member = member;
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
