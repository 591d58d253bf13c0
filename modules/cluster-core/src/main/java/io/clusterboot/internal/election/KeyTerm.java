package io.clusterboot.internal.election;

import io.clusterboot.internal.Validity;

/**
 * A time during which a node is the only leader that may grant keys. A term whose votes
 * have lapsed may {@linkplain TermResumption continue}, but never one that has ended.
 * Times are monotonic ms.
 *
 * @param number the first fencing token, which is higher than those of former terms
 * @param since when the term began, which identifies it within the process
 * @param until until when it is valid, even if the node receives no further vote;
 * {@link Long#MAX_VALUE} if it needs none, and {@link Validity#NEVER} after its end
 * @param renewedAt when the node last requested votes that a majority granted;
 * {@link Long#MAX_VALUE} if it needs no votes
 * @param tokenLimit the highest token that the node may use for now
 * @param past what is known about former terms
 * @param refusalIsProof whether each member that advertises a loopback address listens on
 * exactly that address, so that a refused connection proves its end
 * @param stretch by how much the leases that it grants last longer
 */
public record KeyTerm(long number, long since, long until, long renewedAt, long tokenLimit, Past past,
		boolean refusalIsProof, Stretch stretch) {

	/** Returns whether the term has ended for good. */
	public boolean hasEnded() {
		return this.until == Validity.NEVER;
	}

	/** Returns this term after its end. */
	public KeyTerm ended() {
		return new KeyTerm(this.number, this.since, Validity.NEVER, this.renewedAt, this.tokenLimit, this.past,
				this.refusalIsProof, Stretch.NONE);
	}

	/**
	 * The timeout factor of the leases that a leader grants; see {@link StretchedLeases}.
	 *
	 * @param factor the factor, which is not above that of the leader
	 * @param until until when it may be used
	 */
	public record Stretch(int factor, long until) {

		/** Leases have their usual duration. */
		public static final Stretch NONE = new Stretch(1, Validity.NEVER);

		/** Returns the factor for a lease that is granted now. */
		public int factorAt(long now) {
			return (now < this.until) ? this.factor : 1;
		}

	}

	/**
	 * What a leader knows about former terms.
	 *
	 * @param vacantSince no other term has lasted beyond this time;
	 * {@link Validity#NEVER} if the last one has also left no owner behind
	 * @param mandate the votes of this term, which can prove which term came before
	 * @param onlyMembers whether there is no other group to wait for: all nodes are on
	 * one machine, or each group leads anyway
	 * @param first whether the cluster has never had another leader
	 */
	public record Past(long vacantSince, Mandate mandate, boolean onlyMembers, boolean first) {
	}

}
