package io.clusterboot.internal.protocol;

import java.util.List;

import io.clusterboot.ClusterId;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.joining.Greeting;
import io.clusterboot.internal.joining.Rejection;
import io.clusterboot.internal.state.Delta;
import io.clusterboot.internal.state.Digest;
import io.clusterboot.internal.state.Fingerprint;
import io.clusterboot.internal.state.KeyVoters;
import io.clusterboot.internal.state.SeenSet;
import org.jspecify.annotations.Nullable;

/**
 * A frame of the membership protocol, sent on a link in either direction. The dialling
 * node starts with {@link Hello}; other frames are accepted only after {@link Accepted}.
 */
public sealed interface Frame {

	/**
	 * Calls the method of a visitor for the type of this frame.
	 * @param visitor the visitor
	 * @param context passed to the method
	 * @param <C> the type of the context
	 */
	<C> void accept(Visitor<C> visitor, C context);

	/**
	 * Opens the handshake.
	 *
	 * @param from the dialling node
	 * @param clusterId its cluster
	 * @param target the node that it wants to reach
	 */
	record Hello(Greeting from, ClusterId clusterId, NodeId target) implements Frame {

		@Override
		public <C> void accept(Visitor<C> visitor, C context) {
			visitor.visit(this, context);
		}

	}

	/**
	 * Accepts the link.
	 *
	 * @param self the answering node
	 */
	record Accepted(NodeId self) implements Frame {

		@Override
		public <C> void accept(Visitor<C> visitor, C context) {
			visitor.visit(this, context);
		}

	}

	/**
	 * Rejects the link, which is closed afterwards.
	 *
	 * @param reason the reason
	 * @param message the reason as text, including what to do
	 * @param self the answering node
	 */
	record Rejected(Rejection reason, String message, NodeId self) implements Frame {

		@Override
		public <C> void accept(Visitor<C> visitor, C context) {
			visitor.visit(this, context);
		}

	}

	/**
	 * Carries changes, and the set of members that have seen the resulting state.
	 *
	 * @param sequence the sequence number on this link in this direction, from 1
	 * @param acknowledged the highest sequence number that the sender has merged from
	 * this link; 0 for none
	 * @param delta the changed records, may be empty
	 * @param seen the members that have seen the state of the sender
	 */
	record Gossip(long sequence, long acknowledged, Delta delta, SeenSet seen) implements Frame {

		@Override
		public <C> void accept(Visitor<C> visitor, C context) {
			visitor.visit(this, context);
		}

	}

	/**
	 * Acknowledges gossip.
	 *
	 * @param sequence the highest merged sequence number
	 */
	record GossipAck(long sequence) implements Frame {

		@Override
		public <C> void accept(Visitor<C> visitor, C context) {
			visitor.visit(this, context);
		}

	}

	/**
	 * Checks whether the receiver is alive.
	 *
	 * @param sequence the number of the probe, which comes back in the answer
	 * @param digest the digest of the sender's state
	 */
	record Probe(long sequence, Digest digest) implements Frame {

		@Override
		public <C> void accept(Visitor<C> visitor, C context) {
			visitor.visit(this, context);
		}

	}

	/**
	 * Answers a {@link Probe}.
	 *
	 * @param sequence the number of the probe
	 * @param digest the digest of the sender's state
	 */
	record ProbeAck(long sequence, Digest digest) implements Frame {

		@Override
		public <C> void accept(Visitor<C> visitor, C context) {
			visitor.visit(this, context);
		}

	}

	/**
	 * Requests or renews the vote of the receiver for the sender.
	 *
	 * @param sentAt the time by the clock of the sender, which comes back in the answer
	 * @param term the number of the sender's present or next {@code KeyTerm}
	 * @param leaseVersion the confirmed version of the sender's lease at the witness, if
	 * the vote is to be the promise of a deputy; otherwise 0
	 * @param keyVersion the version of the sender's key voters
	 * @param keyVoters these voters, unless the receiver has acknowledged them
	 * @param timeoutFactor by how much the vote, and the leases that the sender grants on
	 * it, last longer; at most the factor that the receiver has announced
	 * @param termFactor the sender's own timeout factor, if its term is valid while a
	 * vote that it has from the receiver does not count yet; otherwise 0
	 */
	record VoteRequest(long sentAt, long term, long leaseVersion, long keyVersion, @Nullable KeyVoters keyVoters,
			int timeoutFactor, int termFactor) implements Frame {

		@Override
		public <C> void accept(Visitor<C> visitor, C context) {
			visitor.visit(this, context);
		}

	}

	/**
	 * Answers a {@link VoteRequest}.
	 *
	 * @param sentAt the time in the request
	 * @param granted whether the receiver of the request votes for its sender
	 * @param ballot see {@code Mandate}
	 * @param freeFor for how long no other term has had the vote, in ms; negative if one
	 * may still have it
	 * @param keyVersion the version of the voter's key voters
	 * @param keyVoters these voters, if they are newer than those of the request
	 */
	record Vote(long sentAt, boolean granted, long ballot, long freeFor, long keyVersion,
			@Nullable KeyVoters keyVoters) implements Frame {

		@Override
		public <C> void accept(Visitor<C> visitor, C context) {
			visitor.visit(this, context);
		}

	}

	/** Releases the vote of the receiver, which can now vote for another member. */
	record VoteRelease() implements Frame {

		@Override
		public <C> void accept(Visitor<C> visitor, C context) {
			visitor.visit(this, context);
		}

	}

	/** Passes on the take-over command of an operator to the candidate. */
	record TakeOver() implements Frame {

		@Override
		public <C> void accept(Visitor<C> visitor, C context) {
			visitor.visit(this, context);
		}

	}

	/**
	 * Asks the receiver to probe a suspect (the indirect probe of SWIM).
	 *
	 * @param inquiry the number of the inquiry, which comes back in the answer
	 * @param subject the suspect
	 */
	record IndirectProbeRequest(long inquiry, NodeId subject) implements Frame {

		@Override
		public <C> void accept(Visitor<C> visitor, C context) {
			visitor.visit(this, context);
		}

	}

	/**
	 * Answers a {@link IndirectProbeRequest}.
	 *
	 * @param inquiry the number of the inquiry
	 * @param subject the suspect
	 * @param outcome the outcome of the probe
	 */
	record IndirectProbeReply(long inquiry, NodeId subject, IndirectProbeOutcome outcome) implements Frame {

		@Override
		public <C> void accept(Visitor<C> visitor, C context) {
			visitor.visit(this, context);
		}

	}

	/** The outcome of an indirect probe. */
	enum IndirectProbeOutcome {

		/** The subject answered. */
		REACHED,

		/** The subject did not answer in time. */
		SILENT,

		/** Its host refused the connection, or another incarnation answered. */
		REFUSED

	}

	/**
	 * Starts a reconciliation with the sums of the sender's buckets.
	 *
	 * @param session the number of the reconciliation, which comes back in the answers
	 * @param sums the sum of each bucket; their number is a power of two, up to 4096
	 */
	record ReconcileSums(long session, List<Fingerprint> sums) implements Frame {

		@Override
		public <C> void accept(Visitor<C> visitor, C context) {
			visitor.visit(this, context);
		}

	}

	/**
	 * Continues a reconciliation with the hashes of the sender's records in all buckets
	 * that differ.
	 *
	 * @param session the number of the reconciliation
	 * @param bucketCount the number of buckets
	 * @param buckets the buckets that differ
	 * @param hashes the hashes of the sender's records in them
	 */
	record ReconcileHashes(long session, int bucketCount, List<Integer> buckets,
			List<NodeHash> hashes) implements Frame {

		@Override
		public <C> void accept(Visitor<C> visitor, C context) {
			visitor.visit(this, context);
		}

	}

	/**
	 * The hash of all records about one node.
	 *
	 * @param key a 64-bit hash of the node's id
	 * @param sum the sum of its member, observation and data records
	 */
	record NodeHash(long key, Fingerprint sum) {
	}

	/**
	 * Ends a reconciliation with records, and requests the records that the sender lacks.
	 *
	 * @param session the number of the reconciliation
	 * @param delta the sender's records that the receiver may lack
	 * @param wanted the keys of the nodes whose records the sender requests
	 * @param wantsAll whether the sender has sent all its records and requests all that
	 * it lacks
	 */
	record ReconcileRecords(long session, Delta delta, List<Long> wanted, boolean wantsAll) implements Frame {

		@Override
		public <C> void accept(Visitor<C> visitor, C context) {
			visitor.visit(this, context);
		}

	}

	/**
	 * Announces that the cluster of the sender and the receiver merges into another one
	 * of the same name.
	 *
	 * @param into the other cluster
	 * @param contact one of its members
	 */
	record Dissolve(ClusterId into, NodeAddress contact) implements Frame {

		@Override
		public <C> void accept(Visitor<C> visitor, C context) {
			visitor.visit(this, context);
		}

	}

	/**
	 * Handles all types of frames.
	 *
	 * @param <C> the type of the context
	 */
	interface Visitor<C> {

		void visit(Hello hello, C context);

		void visit(Accepted accepted, C context);

		void visit(Rejected rejected, C context);

		void visit(Gossip gossip, C context);

		void visit(GossipAck ack, C context);

		void visit(Probe probe, C context);

		void visit(ProbeAck ack, C context);

		void visit(VoteRequest request, C context);

		void visit(Vote vote, C context);

		void visit(VoteRelease release, C context);

		void visit(TakeOver takeOver, C context);

		void visit(IndirectProbeRequest request, C context);

		void visit(IndirectProbeReply reply, C context);

		void visit(ReconcileSums sums, C context);

		void visit(ReconcileHashes hashes, C context);

		void visit(ReconcileRecords records, C context);

		void visit(Dissolve dissolve, C context);

	}

}
