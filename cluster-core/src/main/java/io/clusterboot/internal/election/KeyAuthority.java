package io.clusterboot.internal.election;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;

import io.clusterboot.GroupSettings;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.QuorumMode;
import io.clusterboot.internal.Validity;
import io.clusterboot.internal.state.KeyVoters;
import io.clusterboot.internal.state.MemberTable;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the leader may grant keys: while it has the votes of the {@link KeyVoters}
 * in addition to its majority. Begins and ends its {@linkplain KeyTerm terms}. Times are
 * monotonic ms.
 */
public final class KeyAuthority {

	/** A shorter wait is not shown, as the witness or a refusal may end it. */
	private static final long SHOW_WAIT_AFTER_MS = 3000;

	private final LocalMembership membership;

	private final Election election;

	private final KeyVoterChanges changes;

	private @Nullable KeyTerm term;

	/** The key voters at the beginning of the term, by which it proves its past. */
	private @Nullable KeyVoters electors;

	/** The first vote of each voter in the term, even if it has left since. */
	private final Map<NodeAddress, Votes.KeyVote> firstVotes = new TreeMap<>();

	/**
	 * A token of the witness that proves nothing, mostly as an earlier term has had it.
	 */
	private long usedToken;

	private long lastToken;

	/** Whether the witness was released in order to get an unused token. */
	private boolean askedForToken;

	/**
	 * When the group last had voters. Without seed nodes, that is after a take-over,
	 * whose terms the witness does not know.
	 */
	private long hadVotersAt = Validity.NEVER;

	/**
	 * Since when the leader has lacked key voters; {@link Long#MAX_VALUE} if it does not.
	 */
	private long waitsSince = Long.MAX_VALUE;

	/** The inputs of the last renewal of the term. */
	private long lastVotes = -1;

	private long lastWitnessRenewal;

	private @Nullable MemberTable lastMembers;

	private long tickedAt;

	public KeyAuthority(LocalMembership membership, Election election, MissingVoters missingVoters) {
		this.membership = membership;
		this.election = election;
		this.changes = new KeyVoterChanges(membership, election, missingVoters);
	}

	/** The present or last term; null if there has been none. */
	public @Nullable KeyTerm term() {
		return this.term;
	}

	private @Nullable KeyTerm running() {
		return (this.term != null && !this.term.hasEnded()) ? this.term : null;
	}

	/** Whether a change of the key voters still needs the votes of leaving members. */
	public boolean isChanging() {
		return running() != null && this.changes.isPending();
	}

	/** An operator has stated that the missing voters have ended. */
	public void takeOver(long now) {
		if (running() == null) {
			this.changes.takeOver(now);
		}
	}

	/**
	 * Begins, prolongs or ends the term.
	 * @param first whether the cluster has never had another leader
	 */
	public void tick(boolean first, long now) {
		this.tickedAt = now;
		if (!this.membership.group().voters().addresses().isEmpty()) {
			this.hadVotersAt = now;
		}
		boolean leads = this.membership.isRecordedAsLeader() && this.election.hasMajority(now);
		KeyTerm running = running();
		if (running != null && (now >= running.until() || !this.election.isCandidate())) {
			end(now);
		}
		else if (running != null && hasNewInputs()) {
			renew(running, leads, now);
		}
		if (leads && running() == null) {
			begin(first, now);
		}
		boolean waits = leads && running() == null && !hasQuorum(this.election.votes.asked(), now);
		this.waitsSince = waits ? Math.min(this.waitsSince, now) : Long.MAX_VALUE;
		this.membership.announceKeysWait(now - SHOW_WAIT_AFTER_MS >= this.waitsSince);
		if (waits) {
			this.changes.shrinkIfEnded(now);
		}
	}

	private boolean hasNewInputs() {
		Witness witness = this.election.witnesses.current();
		Witness.Tenure tenure = witness.tenure();
		long witnessed = witness.validUntil() + ((tenure != null) ? tenure.tokenLimit() : 0);
		boolean same = this.lastVotes == this.election.votes.changes() && this.lastWitnessRenewal == witnessed
				&& this.lastMembers == this.membership.tables().members();
		this.lastVotes = this.election.votes.changes();
		this.lastWitnessRenewal = witnessed;
		this.lastMembers = this.membership.tables().members();
		return !same;
	}

	/** Ends the term, if there is one. */
	public void end(long now) {
		KeyTerm running = running();
		if (running != null) {
			this.term = running.ended();
			this.usedToken = this.lastToken;
			this.election.votes.beginNextTerm(now);
		}
	}

	/**
	 * A quorum must have seen the state that names this leader, so that the tokens of the
	 * next one are higher.
	 */
	private void begin(boolean first, long now) {
		List<Votes.KeyVote> votes = this.election.votes.forKeys(now);
		Witness.Tenure tenure = tenure(now);
		boolean tooEarly = (this.term != null && now <= this.term.since())
				|| (tenure != null && now < tenure.vacantSince());
		if (tooEarly || !this.election.mayAct(now)
				|| !hasQuorum(Votes.voters(votes, (vote) -> this.membership.hasSeen(vote.voter())), now)) {
			return;
		}
		if (tenure != null && tenure.token() == this.usedToken && !this.askedForToken) {
			// the handover of the last term must not count for the one after this
			this.askedForToken = true;
			this.election.witnesses.current().release(now);
			return;
		}
		this.askedForToken = false;
		this.usedToken = (tenure != null && this.hadVotersAt > tenure.vacantSince()) ? tenure.token() : this.usedToken;
		this.electors = this.election.own.keyVoters();
		this.firstVotes.clear();
		this.changes.onTermBegun();
		long number = Math.max(this.membership.group().version(), this.election.witnesses.firstToken());
		long vacantSince = vacantSince(votes, now);
		if (tenure != null) {
			vacantSince = (tenure.token() != this.usedToken) ? tenure.vacantSince() : now;
		}
		this.election.witnesses.onTokensUsed(number);
		renew(new KeyTerm(number, now, now, now, 0, new KeyTerm.Past(vacantSince, Mandate.NONE, false, first), false),
				true, now);
	}

	/**
	 * A term outlasts a short loss of the majority, such as that between the departure of
	 * a seed node and the answer of the witness, if its key voters are still bound.
	 */
	private void renew(KeyTerm before, boolean leads, long now) {
		List<Votes.KeyVote> votes = this.election.votes.forKeys(now);
		long majorityUntil = needsNoQuorum() ? now : before.until();
		long renewedAt = before.renewedAt();
		if (leads) {
			if (this.changes.adapt(before, votes, now)) {
				this.lastVotes = -1;
			}
			majorityUntil = this.election.majorityUntil(now);
			renewedAt = this.election.renewedAt(majorityUntil);
		}
		long until = Math.min(majorityUntil, quorumUntil(votes, now));
		Witness.Tenure tenure = tenure(now);
		if (tenure != null) {
			this.lastToken = tenure.token();
			this.election.witnesses.onTokensUsed(before.number());
		}
		KeyTerm.Past past = before.past();
		this.term = new KeyTerm(before.number(), before.since(), until, renewedAt,
				(tenure != null) ? tenure.tokenLimit() : Long.MAX_VALUE, new KeyTerm.Past(past.vacantSince(),
						mandate(votes, tenure), hasOnlyMembers(past.first()), past.first()),
				!this.membership.hasSeenForwardedPort());
		if (until <= now) {
			end(now);
		}
	}

	private Witness.@Nullable Tenure tenure(long now) {
		return this.election.hasWitnessVote(now) ? this.election.witnesses.current().tenure() : null;
	}

	private boolean needsNoQuorum() {
		return this.membership.settings().quorum().keysAfterExpiry()
				|| this.membership.group().voters().mode() == QuorumMode.NONE;
	}

	private boolean hasQuorum(Collection<NodeId> voters, long time) {
		return needsNoQuorum() || this.election.own.keyVoters().holds(voters, this.election.hasWitnessVote(time));
	}

	private long quorumUntil(List<Votes.KeyVote> votes, long now) {
		return LongStream
			.concat(votes.stream().mapToLong(Votes.KeyVote::until),
					LongStream.of(this.election.witnesses.current().validUntil(), Long.MAX_VALUE))
			.filter((end) -> hasQuorum(Votes.voters(votes, (vote) -> vote.until() >= end), end - 1))
			.reduce(now, Math::max);
	}

	/**
	 * Since when a quorum has voted for no other term. The witness does not state that.
	 */
	private long vacantSince(List<Votes.KeyVote> votes, long now) {
		return votes.stream()
			.mapToLong(Votes.KeyVote::freeSince)
			.filter((time) -> isProof(this.electors, Votes.voters(votes, (vote) -> vote.freeSince() <= time)))
			.reduce(now, Math::min);
	}

	private Mandate mandate(List<Votes.KeyVote> votes, Witness.@Nullable Tenure tenure) {
		if (tenure != null) {
			return (tenure.token() != this.usedToken) ? Mandate.ofToken(tenure.token()) : Mandate.NONE;
		}
		KeyVoters electors = this.electors;
		votes.forEach((vote) -> this.firstVotes.putIfAbsent(vote.voter().address(), vote));
		List<Votes.KeyVote> first = List.copyOf(this.firstVotes.values());
		return new Mandate(votes.stream().map(Votes.KeyVote::ballot).filter((ballot) -> ballot != 0).toList(),
				(earlier) -> isProof(electors, Votes.voters(first, (vote) -> earlier.contains(vote.ballot() - 1))));
	}

	/** Whether each other term has needed the vote of one of some voters. */
	private static boolean isProof(@Nullable KeyVoters electors, List<NodeId> voters) {
		return electors != null && electors.current().seeds().mode() != QuorumMode.NONE
				&& electors.holds(voters, false);
	}

	private boolean hasOnlyMembers(boolean first) {
		GroupSettings settings = this.membership.group().settings();
		return (settings.quorum() == QuorumMode.NONE && !first)
				|| (!settings.seedNodes().isEmpty() && settings.seedNodes().stream().allMatch(NodeAddress::isLoopback)
						&& !this.membership.hasSeenForwardedPort());
	}

	/** When a term may begin, ends, or its absence is to be shown. */
	public long deadline() {
		KeyTerm running = running();
		if (running != null) {
			return running.until();
		}
		if (!this.membership.isRecordedAsLeader()) {
			return Long.MAX_VALUE;
		}
		Witness.Tenure tenure = tenure(this.tickedAt);
		long show = (this.waitsSince != Long.MAX_VALUE) ? this.waitsSince + SHOW_WAIT_AFTER_MS : Long.MAX_VALUE;
		long begin = (tenure != null) ? tenure.vacantSince() : Long.MAX_VALUE;
		long next = (this.term != null) ? this.term.since() + 1 : Long.MAX_VALUE;
		return LongStream.of(show, begin, next).filter((time) -> time > this.tickedAt).min().orElse(Long.MAX_VALUE);
	}

}
