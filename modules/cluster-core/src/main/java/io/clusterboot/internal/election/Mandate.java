package io.clusterboot.internal.election;

import java.util.List;
import java.util.function.Predicate;

/**
 * The ballots of a {@link KeyTerm}. A voter numbers its ballots: the number rises by one
 * whenever it votes for another term. If the numbers of a quorum are each one higher than
 * in an earlier term, no term was in between, as any two quorums share a voter.
 *
 * @param ballots the numbers of the present ballots, for the proof of the next term
 * @param predecessor whether the ballots of another term are those directly before
 */
public record Mandate(List<Long> ballots, Predicate<List<Long>> predecessor) {

	/** A mandate that proves nothing. */
	public static final Mandate NONE = new Mandate(List.of(), (earlier) -> false);

	/**
	 * Returns the mandate of a witness that is the only voter. Its token rises with each
	 * holder.
	 */
	public static Mandate ofToken(long token) {
		return new Mandate(List.of(token), (earlier) -> earlier.contains(token - 1));
	}

	/** Returns whether the term with these ballots provably came directly before. */
	public boolean follows(List<Long> earlier) {
		return this.predecessor.test(earlier);
	}

}
