package io.clusterboot.internal.node;

import java.util.ArrayList;
import java.util.List;

import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.election.Election;
import io.clusterboot.internal.election.KeyAuthority;
import io.clusterboot.internal.election.MissingVoters;
import io.clusterboot.internal.joining.PreviousIncarnation;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.GroupState;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.Some;
import io.clusterboot.settings.ClusterSettings;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Node 1, the candidate of its group, with simulated votes of the other members. Time
 * passes in steps, as in {@link MemberPhase}.
 */
final class VotedMember {

	final List<Output> outputs = new ArrayList<>();

	final Membership membership;

	final MissingVoters missingVoters;

	final Leadership leadership;

	/** The ballot of each vote. It rises when the voters have voted for another term. */
	long ballot = 1;

	final KeyAuthority keys;

	private final Links links;

	private final Election election;

	private List<Integer> voters = List.of();

	/**
	 * Creates the member at time 0.
	 * @param settings its settings
	 * @param group the state of its group
	 * @param members all members, itself included
	 */
	VotedMember(ClusterSettings settings, GroupState group, MemberRecord... members) {
		this(0, settings, group, members);
	}

	/**
	 * Creates the member at time 0.
	 * @param listeningSince the time since which other nodes can invite it
	 * @param settings its settings
	 * @param group the state of its group
	 * @param members all members, itself included
	 */
	VotedMember(long listeningSince, ClusterSettings settings, GroupState group, MemberRecord... members) {
		this.membership = SomeMembership.of(settings, this.outputs::add);
		this.membership.update(List.of(members));
		this.membership.update(group);
		this.links = new Links(this.membership, 1);
		this.election = new Election(this.membership, this.links, PreviousIncarnation.NONE, (millis) -> 0);
		this.missingVoters = new MissingVoters(this.membership);
		this.keys = new KeyAuthority(this.membership, this.election, this.missingVoters);
		this.leadership = new Leadership(this.membership, this.election, this.missingVoters, this.keys, listeningSince,
				0);
		this.missingVoters.update(0);
		for (MemberRecord record : members) {
			if (!record.id().equals(this.membership.self)) {
				this.links.accept(-number(record.id()), record.id(), 0);
			}
		}
	}

	/** Sets the members that vote for node 1. */
	VotedMember votedBy(Integer... voters) {
		this.voters = List.of(voters);
		return this;
	}

	/** Sets the members that node 1 considers unreachable. */
	void unreachable(int... members) {
		SomeMembership.unreachable(this.membership, Some.nodes(members));
	}

	void seenByAll() {
		SomeMembership.seenByAll(this.membership);
	}

	/**
	 * Requests votes and acts, as after any input; returns whether the tables have
	 * changed.
	 */
	boolean act(long now) {
		this.missingVoters.update(now);
		this.outputs.clear();
		this.election.tick(now);
		for (Output output : List.copyOf(this.outputs)) {
			if (output instanceof Output.Send send && send.frame() instanceof Frame.VoteRequest request) {
				Link link = this.links.get(send.link());
				this.election.onVote(link.peer, new Frame.Vote(request.sentAt(),
						this.voters.contains(number(link.peer)), this.ballot, 0, request.keyVersion(), null), now);
			}
		}
		this.keys.tick(this.leadership.isFirst(), now);
		return this.leadership.act(now);
	}

	/** Acts until nothing changes, while all members see each state. */
	void settle(long now) {
		int rounds = 0;
		do {
			seenByAll();
			assertThat(rounds++).isLessThan(20);
		}
		while (act(now));
	}

	/** The status of a member; null if it was removed. */
	MemberStatus status(int number) {
		MemberRecord record = this.membership.get(Some.node(number));
		return (record != null) ? record.status() : null;
	}

	GroupState group() {
		return this.membership.tables().members().group();
	}

	private static int number(NodeId id) {
		return id.address().port() - 1000;
	}

}
