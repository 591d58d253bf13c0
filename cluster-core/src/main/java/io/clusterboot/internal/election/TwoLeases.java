package io.clusterboot.internal.election;

import java.util.List;
import java.util.Set;

import io.clusterboot.DeputyLeaseStore;
import io.clusterboot.NodeId;
import io.clusterboot.Voter;
import io.clusterboot.internal.Validity;
import io.clusterboot.internal.protocol.LeaseResult;
import io.clusterboot.internal.protocol.Output;
import org.jspecify.annotations.Nullable;

/**
 * The witness of a cluster without seed nodes. Its lease has a short and a long expiry.
 * The deputies of the holder may take it after the short one, once their promises have
 * ended. All other nodes wait for the long one, or for a release. So the holder outlasts
 * an outage of the store ({@link HeldLease}), and is still replaced quickly.
 * <p>
 * A node that needs the lease reads it until it may take it, takes it on the condition
 * that it is unchanged, and then renews it. It has one request under way at a time. Times
 * are monotonic ms.
 */
final class TwoLeases implements Witness {

	/** The fencing tokens that a holder may use without a further write. */
	private static final long TOKENS = 1L << 22;

	/** Without deputies, this only has to notice a deleted lease within the short one. */
	private static final long LONE_RENEWAL_MS = 2000;

	/** The pause between two readings grows from the first to the second. */
	private static final long FIRST_PAUSE_MS = 50;

	static final long LAST_PAUSE_MS = 1000;

	/** How long a deputy lets the candidate go first after a release. */
	private static final long CANDIDATE_FIRST_MS = 250;

	/** An ordinary succession is over after this time, so it causes no warning. */
	private static final long SUCCESSION_MS = 8000;

	private final LocalMembership membership;

	private final Votes votes;

	private final OwnVote own;

	private final Deputies deputies;

	private final TwoLeasesStatus status;

	private long requests;

	private Output.@Nullable LeaseRequest pending;

	/** The reading that the pending request wants to replace, and its write. */
	private @Nullable Attempt attempt;

	private long askAt = Validity.NEVER;

	private long neededSince = Long.MAX_VALUE;

	/** Since when the readings have shown that this node may take the lease. */
	private long freeSince = Long.MAX_VALUE;

	/** When this node last made way for a larger group. */
	private long steppedAsideAt = Validity.NEVER;

	private boolean minority;

	private @Nullable HeldLease held;

	/**
	 * The last lease that this node has taken and not released, even if it has lapsed.
	 */
	private @Nullable Tenure taken;

	/** Whether a term has begun under {@link #taken}. */
	private boolean used;

	/** No term under a former holder has a higher fencing token. */
	private long formerBound;

	private long highestToken;

	private boolean supported = true;

	TwoLeases(LocalMembership membership, Votes votes, OwnVote own) {
		this.membership = membership;
		this.votes = votes;
		this.own = own;
		this.deputies = new Deputies(membership, votes);
		this.status = new TwoLeasesStatus(membership);
	}

	/** False once the store has answered that it keeps no deputies. */
	boolean isSupported() {
		return this.supported;
	}

	/**
	 * From when on this node contends for the lease as a deputy. It starts to read before
	 * its promise ends, because a store without a clock needs that time to see an expiry.
	 */
	long contendsFrom() {
		long promisedAt = this.own.promisedAt();
		return (promisedAt != Long.MAX_VALUE)
				? Math.min(promisedAt + Votes.OVERDUE_MS, this.own.freeFrom() + CANDIDATE_FIRST_MS) : Long.MAX_VALUE;
	}

	/** The members whose promises this node needs or wants. */
	Set<NodeId> deputies() {
		if (this.held == null) {
			return Set.of();
		}
		Set<NodeId> all = this.held.deputies();
		all.addAll(this.deputies.eligible());
		return all;
	}

	/** The confirmed version of the lease; 0 if this node does not hold it. */
	long version() {
		return (this.held != null) ? this.held.confirmed().version() : 0;
	}

	/** The lowest fencing token that this node may use. */
	long firstToken() {
		return this.formerBound + 1;
	}

	/** This node uses fencing tokens up to this one. */
	void onTokensUsed(long highest) {
		this.used = true;
		this.highestToken = Math.max(this.highestToken, highest);
	}

	@Override
	public void request(long now) {
		this.neededSince = Math.min(this.neededSince, now);
		boolean wasMinority = this.minority;
		this.minority = this.membership.isMinority();
		HeldLease held = this.held;
		if (held != null && now >= validUntil()) {
			lose(WitnessNotices.lapsed(
					held.deputies().stream().filter((deputy) -> now >= this.deputies.promisedUntil(deputy)).toList()),
					now);
		}
		else if (held != null && now < held.shortUntil() && hasLostMembers(held, wasMinority, now)) {
			this.membership.notice(Output.Severity.WARN, "witness-lease", WitnessNotices.STEPPED_ASIDE);
			release(now);
			this.votes.release(now);
			this.steppedAsideAt = now;
			this.neededSince = now;
			this.askAt = now + SMALLER_GROUP_DELAY_MS;
		}
		if (this.pending == null && this.held != null) {
			renew(this.held, now);
		}
		else if (this.pending == null && now >= this.askAt) {
			send(new Output.ReadLease(++this.requests, name(), this.membership.self(), TIMEOUT));
		}
	}

	/**
	 * Whether a larger group may be waiting for the lease. The deputies show that before
	 * the failure detection does, and it counts once.
	 */
	private boolean hasLostMembers(HeldLease held, boolean wasMinority, long now) {
		return this.deputies.areMostLost(held.confirmed().deputies(), now)
				|| (this.minority && !wasMinority && now - this.steppedAsideAt > SUCCESSION_MS);
	}

	/** Frees the deputies, one of which may reach the store. */
	private void lose(String reason, long now) {
		this.membership.notice(Output.Severity.WARN, "witness-lease", reason);
		discard(now);
		this.votes.release(now);
		this.neededSince = now;
	}

	private void renew(HeldLease held, long now) {
		HeldLease.Write latest = held.latest();
		List<NodeId> next = this.deputies.next(latest.deputies(), now);
		boolean urgent = !next.equals(latest.deputies()) || this.highestToken > latest.tokenBound() - TOKENS / 2;
		if (this.taken != null && (now >= this.askAt || urgent)) {
			HeldLease.Write write = write(latest.version() + 1, next, latest.tokenBound(), now);
			held.onSent(write);
			this.askAt = now + (held.deputies().isEmpty() ? LONE_RENEWAL_MS : Votes.RENEWAL_MS);
			send(new Output.RenewLease(++this.requests, name(), this.taken.token(),
					write.toEntry(this.membership.self()), TIMEOUT));
		}
	}

	private HeldLease.Write write(long version, List<NodeId> deputies, long bound, long now) {
		long longLease = deputies.isEmpty() ? Validity.WITNESS_MS
				: this.membership.settings().quorum().longLease().toMillis();
		return new HeldLease.Write(version, now, deputies, longLease, Math.max(bound, this.highestToken + TOKENS));
	}

	private void send(Output.LeaseRequest request) {
		this.pending = request;
		this.membership.perform(request);
	}

	@Override
	public void onAnswer(Output.LeaseRequest request, LeaseResult result, long now) {
		if (!request.equals(this.pending)) {
			return;
		}
		Attempt attempt = this.attempt;
		this.pending = null;
		this.attempt = null;
		if (result instanceof LeaseResult.Unsupported) {
			this.supported = false;
		}
		else if (result instanceof LeaseResult.Failed failed) {
			onFailure(failed, now);
		}
		else if (result instanceof LeaseResult.Read read) {
			onReading(read.reading(), now);
		}
		else if (result instanceof LeaseResult.Held written) {
			onWritten(attempt, written.token(), now);
		}
		else if (this.held != null) {
			lose(WitnessNotices.REFUSED, now);
		}
		else {
			pause(LAST_PAUSE_MS, now);
		}
	}

	private void onFailure(LeaseResult.Failed failure, long now) {
		HeldLease held = this.held;
		if (held == null) {
			this.askAt = now + LAST_PAUSE_MS;
			this.status.onSilence(failure);
			return;
		}
		this.askAt = Math.min(this.askAt, now + Votes.RENEWAL_MS);
		this.status.onRenewalFailed(failure, held, now);
	}

	private void onReading(DeputyLeaseStore.@Nullable Reading reading, long now) {
		if (reading == null) {
			// the holder of a deleted lease notices that within its short lease
			takeInTurn(null, now + Validity.VOTE_BOUND_MS, now);
			return;
		}
		this.formerBound = Math.max(this.formerBound, reading.tokenBound());
		String self = this.membership.self().toString();
		long left = reading.longLeft().toMillis();
		if (left <= 0) {
			takeInTurn(reading, reading.keysFree() ? Validity.NEVER : Validity.latest(now, left), now);
			return;
		}
		if (reading.holder().equals(self)) {
			left = 0;
		}
		else if (reading.deputies().contains(self)) {
			left = Math.max(reading.shortLeft().toMillis(), Math.max(now, this.own.freeFrom()) - now);
		}
		else {
			this.own.onNoDeputy();
		}
		if (left <= 0) {
			takeInTurn(reading, now, now);
			return;
		}
		this.freeSince = Long.MAX_VALUE;
		pause(left, now);
		this.status.onOtherHolder(reading, now - this.neededSince >= SUCCESSION_MS, now);
	}

	/** Reads again when the lease may have become free. A release may come earlier. */
	private void pause(long most, long now) {
		long pause = Math.max(FIRST_PAUSE_MS, (now - Math.min(now, this.neededSince)) / 4);
		this.askAt = now + Math.min(most, Math.min(pause, LAST_PAUSE_MS));
	}

	/**
	 * Takes a free lease. A minority and a new group let a running cluster go first,
	 * unless the last holder has left nothing behind.
	 */
	private void takeInTurn(DeputyLeaseStore.@Nullable Reading reading, long vacantSince, long now) {
		this.freeSince = Math.min(this.freeSince, now);
		boolean yields = (this.minority && now - this.steppedAsideAt > SUCCESSION_MS)
				|| (this.membership.group().isNew() && vacantSince > now - SMALLER_GROUP_DELAY_MS && reading != null);
		this.askAt = this.freeSince + (yields ? SMALLER_GROUP_DELAY_MS : 0);
		if (now < this.askAt) {
			return;
		}
		long version = (reading != null) ? reading.version() : 0;
		this.own.onAttempt(version);
		// the time of day lets versions and tokens rise after the lease was deleted
		long firstToken = this.membership.group()
			.withLeader(this.membership.self(), this.membership.wallClock(now), firstToken())
			.version();
		HeldLease.Write write = write(Math.max(version + 1, this.membership.wallClock(now) * 1000), List.of(),
				firstToken + TOKENS, now);
		this.attempt = new Attempt(write, (reading != null) ? reading.token() + 1 : 0, vacantSince);
		send(new Output.TakeLease(++this.requests, name(), (reading != null) ? reading.revision() : null,
				write.toEntry(this.membership.self()), TIMEOUT));
	}

	private void onWritten(@Nullable Attempt attempt, long token, long now) {
		if (attempt != null) {
			this.held = new HeldLease(attempt.write());
			this.taken = new Tenure(token, attempt.vacantSince(), 0);
			this.used = false;
			this.freeSince = Long.MAX_VALUE;
			this.askAt = attempt.write().sentAt() + LONE_RENEWAL_MS;
			this.deputies.onLeaseTaken(now);
			this.votes.askFrom(now + 1);
		}
		else if (this.held != null) {
			this.held.onConfirmed();
		}
		this.status.onWritten();
	}

	@Override
	public void release(long now) {
		Attempt attempt = this.attempt;
		if (attempt != null && attempt.token() != 0) {
			sendRelease(attempt.token(), attempt.vacantSince(), false);
		}
		else if (this.taken != null) {
			sendRelease(this.taken.token(), this.taken.vacantSince(), this.used);
		}
		this.taken = null;
		this.neededSince = Long.MAX_VALUE;
		this.status.onReleased();
		discard(now);
	}

	private void sendRelease(long token, long vacantSince, boolean used) {
		Output.Keys unused = (vacantSince == Validity.NEVER) ? Output.Keys.FREE : Output.Keys.UNKNOWN;
		this.membership
			.perform(new Output.ReturnLease(name(), this.membership.self(), token, used ? Output.Keys.USED : unused));
	}

	@Override
	public void discard(long now) {
		this.held = null;
		this.pending = null;
		this.attempt = null;
		this.status.onNewWait();
		this.freeSince = Long.MAX_VALUE;
		this.askAt = now;
	}

	private String name() {
		return this.membership.settings().name();
	}

	@Override
	public long validUntil() {
		return (this.held != null) ? this.held.validUntil(this.deputies::promisedUntil) : Validity.NEVER;
	}

	@Override
	public long renewedAt() {
		if (this.held == null) {
			return Validity.NEVER;
		}
		HeldLease.Write confirmed = this.held.confirmed();
		return confirmed.deputies().isEmpty() ? confirmed.sentAt() : this.deputies.supportedAt(confirmed.deputies());
	}

	@Override
	public long deadline(long now) {
		long deadline = (this.pending == null && this.neededSince != Long.MAX_VALUE) ? this.askAt : Long.MAX_VALUE;
		return (this.held != null) ? Math.min(deadline, validUntil()) : deadline;
	}

	@Override
	public Voter.@Nullable State state() {
		return this.status.state();
	}

	@Override
	public @Nullable String outsideHolder() {
		return this.status.outsideHolder();
	}

	@Override
	public @Nullable Tenure tenure() {
		return (this.held != null && this.taken != null)
				? new Tenure(this.taken.token(), this.taken.vacantSince(), this.held.confirmed().tokenBound()) : null;
	}

	/**
	 * An attempt to take the lease.
	 *
	 * @param write the write
	 * @param token the token if it succeeds; 0 if that is unknown
	 * @param vacantSince see {@link Tenure#vacantSince}
	 */
	private record Attempt(HeldLease.Write write, long token, long vacantSince) {
	}

}
