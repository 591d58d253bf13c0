package io.clusterboot.internal.ownership;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import io.clusterboot.ClusterState;
import io.clusterboot.NodeId;
import io.clusterboot.internal.Validity;
import org.jspecify.annotations.Nullable;

/**
 * Claims keys for one process, and renews the lease under which it owns them. A session
 * without claims sends nothing. It outlives the incarnations of its node, so a process
 * that rejoins in time keeps its keys. Times are monotonic ms.
 */
public final class Session {

	/** After this time without an answer, the session reports to the present leader. */
	private static final long ANSWER_TIMEOUT_MS = 1000;

	/** Pause between reports while no coordinator answers. */
	private static final long RETRY_MS = 200;

	private final long process;

	private final LongSupplier startedAt;

	private final Consumer<SessionOutput> output;

	private final SortedMap<Long, Claim> claims = new TreeMap<>();

	private long claimNumbers;

	/** This node when it was a member last. */
	private @Nullable NodeId self;

	/** When this node last joined again. */
	private long rejoinedAt = Long.MIN_VALUE;

	private final ProcessWatch watch = new ProcessWatch();

	/** The leader in the last published state. */
	private @Nullable NodeId leader;

	/** The member that this session is registered with. */
	private @Nullable NodeId coordinator;

	private long registration;

	private long highest;

	private long reports;

	/** The last report that announced a change. */
	private long lastChange;

	private long answeredAt = Validity.NEVER;

	private long validUntil = Validity.NEVER;

	private long reportAt = Long.MAX_VALUE;

	/**
	 * Creates a session.
	 * @param process the id of the process, different from that of any other process
	 * @param startedAt returns when the process started; first used after the node has
	 * joined
	 * @param output receives the outputs in order
	 */
	public Session(long process, LongSupplier startedAt, Consumer<SessionOutput> output) {
		this.process = process;
		this.startedAt = startedAt;
		this.output = output;
	}

	/** Whether the lease is valid, so that the owner of a key may start new work. */
	public boolean isValid(long now) {
		return now < this.validUntil;
	}

	/**
	 * Claims a key.
	 * @return the number of the claim
	 */
	public long claim(ClaimKind kind, String key, long now) {
		return claim(kind, key, Checkpoint.NONE, now);
	}

	/**
	 * Claims a key that this process may have owned before.
	 * @param inherited its last checkpoint as the owner, which a new leader does not know
	 * @return the number of the claim
	 */
	long claim(ClaimKind kind, String key, Checkpoint inherited, long now) {
		expire(now);
		Claim claim = new Claim(++this.claimNumbers, kind, key, now);
		claim.checkpoint = inherited;
		claim.knownOwner = inherited.token();
		this.claims.put(claim.number, claim);
		report(false, List.of(claim), List.of(), now);
		return claim.number;
	}

	/**
	 * Ends a claim. If it owns its key, its work must have ended.
	 * @param checkpoint the checkpoint for the next owner; null if it has not changed
	 */
	public void release(long number, @Nullable String checkpoint, long now) {
		expire(now);
		Claim claim = this.claims.remove(number);
		if (claim != null) {
			claim.record(checkpoint);
			report(false, List.of(), List.of(new Message.Release(number, claim.checkpoint)), now);
		}
	}

	/**
	 * Records a checkpoint. {@link SessionOutput.BackedUp} follows when it outlives this
	 * process.
	 * @return the number of the checkpoint; 0 if this process does not own the key
	 */
	public long record(long number, String checkpoint, long now) {
		expire(now);
		Claim claim = this.claims.get(number);
		if (claim == null || !claim.isOwner()) {
			return 0;
		}
		claim.record(checkpoint);
		report(false, List.of(claim), List.of(), now);
		return claim.checkpoint.number();
	}

	/** Returns the claims that own their keys. */
	List<Long> owned() {
		return this.claims.values().stream().filter(Claim::isOwner).map((claim) -> claim.number).toList();
	}

	/** Handles a new state of the cluster. */
	public void onState(ClusterState state, long now) {
		expire(now);
		if (state.clusterId() != null) {
			this.rejoinedAt = (this.self != null && !this.self.equals(state.self())) ? now : this.rejoinedAt;
			this.self = state.self();
		}
		this.watch.onState(state, now);
		NodeId before = this.leader;
		this.leader = state.leader();
		if (this.leader != null && !this.leader.equals(before) && !this.leader.equals(this.coordinator)) {
			this.answeredAt = Validity.NEVER;
			if (!isIdle()) {
				report(true, this.claims.values(), List.of(), now);
			}
		}
	}

	/** Handles a request to register with a coordinator. */
	public void onRegistration(NodeId from, Message.Registration request, long now) {
		expire(now);
		if (request.registration() > this.highest) {
			this.highest = request.registration();
			this.registration = request.registration();
			this.coordinator = from;
			this.answeredAt = now;
		}
		reportTo(from, true, this.claims.values(), List.of(), now);
	}

	/**
	 * Handles an answer. An answer that arrives after the end of its lease is ignored, as
	 * its grants may have been given to other processes.
	 */
	public void onAnswer(NodeId from, Message.Answer answer, long now) {
		expire(now);
		if (!from.equals(this.coordinator) || answer.registration() != this.registration
				|| now >= answer.sentAt() + Lease.VALIDITY) {
			return;
		}
		this.answeredAt = now;
		this.highest = Math.max(this.highest, answer.highest());
		answer.revoked().forEach((number) -> {
			Claim claim = this.claims.remove(number);
			if (claim != null && !claim.lost) {
				this.output.accept(new SessionOutput.Lost(number));
			}
		});
		this.validUntil = Math.max(this.validUntil, answer.sentAt() + Lease.VALIDITY);
		answer.grants().forEach((grant) -> onGrant(grant, now));
		answer.recalled().forEach(this::onRecall);
		answer.keys().forEach((key) -> onKeyState(key, now));
		answer.waiting().forEach(this::onWaiting);
		if (this.claims.isEmpty() && answer.number() >= this.lastChange) {
			this.reportAt = Long.MAX_VALUE;
		}
	}

	private void onGrant(Message.Grant grant, long now) {
		Claim claim = this.claims.get(grant.number());
		if (claim == null) {
			report(false, List.of(), List.of(new Message.Release(grant.number(), grant.checkpoint())), now);
		}
		else if (!claim.isOwner()) {
			claim.token = grant.token();
			claim.since = now;
			claim.checkpoint = grant.checkpoint();
			this.output.accept(new SessionOutput.Granted(claim.number, claim.token, grant.checkpoint(),
					grant.released(), grant.vacancy()));
		}
	}

	private void onWaiting(long number) {
		Claim claim = this.claims.get(number);
		if (claim != null && !claim.isOwner() && !claim.waits) {
			claim.waits = true;
			this.output.accept(new SessionOutput.Waiting(number));
		}
	}

	private void onRecall(long number) {
		Claim claim = this.claims.get(number);
		if (claim != null && claim.isOwner() && !claim.recalled) {
			claim.recalled = true;
			this.output.accept(new SessionOutput.Recalled(number));
		}
	}

	private void onKeyState(Message.KeyState state, long now) {
		for (Claim claim : this.claims.values()) {
			if (claim.kind != state.kind() || !claim.key.equals(state.key())) {
				continue;
			}
			if (claim.isOwner()) {
				if (state.backedUp() && state.checkpoint().token() == claim.token) {
					this.output.accept(new SessionOutput.BackedUp(claim.number, state.checkpoint().number()));
				}
			}
			else {
				claim.knownOwner = state.token();
				onCheckpoint(claim, state, now);
			}
		}
	}

	/** Stores the checkpoint of another owner, which waits for the confirmation. */
	private void onCheckpoint(Claim claim, Message.KeyState state, long now) {
		if (state.checkpoint().isAfter(claim.checkpoint)) {
			claim.checkpoint = state.checkpoint();
			if (!state.backedUp()) {
				report(false, List.of(claim), List.of(), now);
			}
		}
	}

	/** Does what is due. */
	public void tick(long now) {
		expire(now);
		if (now >= this.reportAt) {
			report(true, this.claims.values(), List.of(), now);
		}
	}

	/**
	 * Gives up keys whose lease has ended long ago. This comes first in each input, as
	 * the process may have been paused.
	 */
	private void expire(long now) {
		if (now >= this.validUntil + Lease.INTERRUPTION_DELAY) {
			for (Claim claim : List.copyOf(this.claims.values())) {
				if (claim.isOwner() && !claim.lost) {
					claim.lost = true;
					this.output.accept(new SessionOutput.Lost(claim.number));
				}
			}
		}
		if (now >= this.validUntil + Lease.GRACE_PERIOD) {
			this.claims.values().removeIf(Claim::isOwner);
		}
	}

	/** Returns when {@link #tick} is due; {@link Long#MAX_VALUE} for never. */
	public long deadline() {
		long deadline = this.reportAt;
		boolean owns = false;
		for (Claim claim : this.claims.values()) {
			owns |= claim.isOwner();
			if (claim.isOwner() && !claim.lost) {
				return Math.min(deadline, this.validUntil + Lease.INTERRUPTION_DELAY);
			}
		}
		return owns ? Math.min(deadline, this.validUntil + Lease.GRACE_PERIOD) : deadline;
	}

	private boolean isIdle() {
		return this.claims.isEmpty() && this.reportAt == Long.MAX_VALUE;
	}

	/** Sends a report to the coordinator, and plans the next complete one. */
	private void report(boolean complete, Iterable<Claim> claims, List<Message.Release> released, long now) {
		if (!complete) {
			this.lastChange = this.reports + 1;
		}
		boolean answers = this.coordinator != null && now < this.answeredAt + ANSWER_TIMEOUT_MS;
		NodeId to = (answers || this.leader == null) ? this.coordinator : this.leader;
		if (to != null) {
			reportTo(to, complete, claims, released, now);
		}
		long pause = (answers && isValid(now)) ? Lease.RENEWAL : RETRY_MS;
		this.reportAt = complete ? now + pause : Math.min(this.reportAt, now + pause);
	}

	private void reportTo(NodeId to, boolean complete, Iterable<Claim> claims, List<Message.Release> released,
			long now) {
		List<Message.Claim> content = new ArrayList<>();
		claims.forEach((claim) -> content.add(claim.toMessage(now)));
		long number = to.equals(this.coordinator) ? this.registration : 0;
		long startedAt = this.startedAt.getAsLong();
		this.output.accept(new SessionOutput.Send(to,
				new Message.Report(this.process, number, ++this.reports, now, this.highest, now - startedAt,
						now - Math.max(startedAt, this.rejoinedAt), Math.max(now, this.watch.formerOwnersUntil()) - now,
						Lease.END, complete, content, released)));
	}

	/** A key that this process owns or waits for. */
	private static final class Claim {

		private final long number;

		private final ClaimKind kind;

		private final String key;

		/** Since when this process has waited for the key or owned it. */
		private long since;

		private long token;

		private Checkpoint checkpoint = Checkpoint.NONE;

		/** The token of the last known owner while this process waits. */
		private long knownOwner;

		/** Whether the coordinator has answered that the key has another owner. */
		private boolean waits;

		private boolean recalled;

		/** Whether the work must end, because the lease is no longer valid. */
		private boolean lost;

		private Claim(long number, ClaimKind kind, String key, long now) {
			this.number = number;
			this.kind = kind;
			this.key = key;
			this.since = now;
		}

		private boolean isOwner() {
			return this.token != 0;
		}

		private void record(@Nullable String text) {
			if (text != null && isOwner()) {
				long number = (this.checkpoint.token() == this.token) ? this.checkpoint.number() + 1 : 1;
				this.checkpoint = new Checkpoint(this.token, number, text);
			}
		}

		private Message.Claim toMessage(long now) {
			return new Message.Claim(this.number, this.kind, this.key, this.token, now - this.since, this.checkpoint,
					isOwner() ? 0 : this.knownOwner);
		}

	}

}
