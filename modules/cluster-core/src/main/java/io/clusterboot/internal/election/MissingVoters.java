package io.clusterboot.internal.election;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.clusterboot.NodeAddress;
import io.clusterboot.QuorumMode;
import io.clusterboot.Voter;
import io.clusterboot.Voter.State;
import io.clusterboot.internal.state.GroupState;
import io.clusterboot.internal.state.VoterSet;
import io.clusterboot.settings.QuorumSettings;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the voters and seed nodes that are not in this group, and when their votes
 * expire. Votes expire only in a group without a majority, and their time starts when the
 * majority is lost. Times are monotonic ms.
 */
public final class MissingVoters {

	private final LocalMembership membership;

	private final QuorumSettings settings;

	private final Map<NodeAddress, Absence> absences = new TreeMap<>();

	private boolean changed;

	public MissingVoters(LocalMembership membership) {
		this.membership = membership;
		this.settings = membership.settings().quorum();
	}

	/** Determines the missing voters after a change. */
	public void update(long now) {
		GroupState group = this.membership.group();
		List<NodeAddress> missing = Stream.concat(group.allVoters().stream(), group.settings().seedNodes().stream())
			.filter((voter) -> !this.membership.isReachableAt(voter))
			.toList();
		this.changed |= this.absences.keySet().retainAll(missing);
		for (NodeAddress voter : missing) {
			this.changed |= this.absences.putIfAbsent(voter, new Absence(State.SILENT, now)) == null;
		}
	}

	/** Returns whether the snapshot has changed since the last call. */
	public boolean takeChange() {
		boolean changed = this.changed;
		this.changed = false;
		return changed;
	}

	public Set<NodeAddress> all() {
		return Collections.unmodifiableSet(this.absences.keySet());
	}

	/** Records how a missing voter reacted to a query. */
	public void onQueryResult(NodeAddress voter, State state, long now) {
		Absence before = this.absences.get(voter);
		if (before != null && before.state != state) {
			this.absences.put(voter, new Absence(state, now));
			this.changed = true;
		}
	}

	/**
	 * The remaining voters without those whose votes have expired. Null if no vote has
	 * expired, or if a majority of the former voters is still required.
	 * @param since since when this group has had no majority
	 */
	public @Nullable VoterSet withoutExpired(long since, long now) {
		GroupState group = this.membership.tables().members().group();
		Set<NodeAddress> expired = new TreeSet<>();
		this.absences.forEach((voter, absence) -> {
			if (group.allVoters().contains(voter) && now >= expiresAt(voter, absence, since)) {
				expired.add(voter);
			}
		});
		VoterSet left = group.voters().without(expired);
		VoterSet former = (group.formerVoters() != null) ? group.formerVoters().without(expired) : null;
		// with a witness, the votes of single voters need not expire
		boolean witnessed = left.mode() == QuorumMode.WITNESS && !left.addresses().isEmpty();
		if (expired.isEmpty() || (witnessed && former == null)) {
			return null;
		}
		boolean agreed = former == null || former.addresses().isEmpty()
				|| former.isMajority(this.membership::isReachableAt, (voter) -> true, false);
		return agreed ? (witnessed ? group.voters() : left) : null;
	}

	/**
	 * The seed nodes that are back after all votes had expired; null if there are none.
	 * They vote again before there is a leader, so that members that are cut off now
	 * cannot act with the witness alone.
	 */
	public @Nullable VoterSet returnedVoters() {
		GroupState group = this.membership.tables().members().group();
		if (!group.allVoters().isEmpty()) {
			return null;
		}
		List<NodeAddress> back = group.settings().seedNodes().stream().filter(this.membership::isReachableAt).toList();
		return back.isEmpty() ? null : new VoterSet(group.voters().mode(), back);
	}

	/** The voters that are in this group. */
	public VoterSet presentVoters() {
		VoterSet voters = this.membership.tables().members().group().voters();
		return new VoterSet(voters.mode(), voters.addresses().stream().filter(this.membership::isReachableAt).toList());
	}

	/**
	 * Whether a missing voter has provably ended. A refusal is proof only on loopback, as
	 * firewalls and port forwarders refuse connections to running processes.
	 */
	boolean hasEnded(NodeAddress voter) {
		Absence absence = this.absences.get(voter);
		return absence != null && absence.state == State.REFUSES && voter.isLoopback()
				&& !this.membership.hasSeenForwardedPort();
	}

	/** Whether no seed node without a vote can be in another group. */
	public boolean haveAllExpiredEnded() {
		return expired().stream().map(Voter::address).allMatch(this::hasEnded);
	}

	/** Describes the missing seed nodes that have no vote. */
	public List<Voter> expired() {
		Collection<NodeAddress> voters = this.membership.group().allVoters();
		return this.absences.entrySet()
			.stream()
			.filter((entry) -> !voters.contains(entry.getKey()))
			.map((entry) -> new Voter(entry.getKey(), entry.getValue().state, instant(entry.getValue().since), null))
			.toList();
	}

	private long expiresAt(NodeAddress voter, Absence absence, long since) {
		long start = Math.max(since, absence.since);
		return switch (absence.state) {
			case REFUSES -> {
				if (hasEnded(voter)) {
					yield start;
				}
				yield this.settings.expiresAfterCrash() ? start + this.settings.crashExpireAfter().toMillis()
						: Long.MAX_VALUE;
			}
			case SILENT -> {
				Duration timeout = this.settings.expireAfter();
				yield (timeout != null) ? start + timeout.toMillis() : Long.MAX_VALUE;
			}
			case VOTES_HERE, VOTES_ELSEWHERE -> Long.MAX_VALUE;
		};
	}

	/**
	 * Describes all voters for users.
	 * @param since since when this group has had no majority; {@link Long#MAX_VALUE} if
	 * it has one
	 */
	public List<Voter> snapshot(long since) {
		List<Voter> voters = new ArrayList<>();
		VoterSet present = this.membership.tables().members().group().voters();
		boolean expire = since != Long.MAX_VALUE
				&& (present.mode() != QuorumMode.WITNESS || this.absences.keySet().containsAll(present.addresses()));
		for (NodeAddress address : present.addresses()) {
			Absence absence = this.absences.get(address);
			if (absence == null) {
				voters.add(new Voter(address, State.VOTES_HERE, null, null));
			}
			else {
				long expiresAt = expire ? expiresAt(address, absence, since) : Long.MAX_VALUE;
				voters.add(new Voter(address, absence.state, instant(absence.since),
						(expiresAt != Long.MAX_VALUE) ? instant(expiresAt) : null));
			}
		}
		return voters;
	}

	private Instant instant(long time) {
		return Instant.ofEpochMilli(this.membership.wallClock(time));
	}

	/** The state of a missing voter, and since when. */
	private record Absence(State state, long since) {
	}

}
