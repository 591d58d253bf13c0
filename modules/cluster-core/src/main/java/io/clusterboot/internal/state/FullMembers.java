package io.clusterboot.internal.state;

import java.util.List;
import java.util.stream.IntStream;

import io.clusterboot.MemberStatus;

/**
 * The positions of the full members, which count for agreement, and of the newcomers in
 * one members table. Each table computes them once, so that comparing them with a
 * {@link SeenSet} takes one step for 64 members. Immutable.
 */
public final class FullMembers {

	private final long[] bits;

	private final int size;

	private final int[] newcomers;

	FullMembers(List<MemberRecord> live) {
		this.bits = new long[(live.size() + 63) >>> 6];
		int count = 0;
		for (int i = 0; i < live.size(); i++) {
			MemberRecord record = live.get(i);
			if (record.isFullMember()) {
				this.bits[i >>> 6] |= 1L << i;
				count++;
			}
		}
		this.size = count;
		this.newcomers = IntStream.range(0, live.size())
			.filter((place) -> live.get(place).status().compareTo(MemberStatus.UP) < 0)
			.toArray();
	}

	/**
	 * Returns the number of full members.
	 * @return the number of UP and LEAVING members
	 */
	public int size() {
		return this.size;
	}

	/**
	 * Returns the JOINING and WEAKLY_UP members.
	 * @return their positions among the sorted live members; must not be changed
	 */
	public int[] newcomers() {
		return this.newcomers;
	}

	/**
	 * Returns the number of full members that have not seen the state.
	 * @param seen the members that have seen it
	 * @return the number
	 */
	public int countUnseen(SeenSet seen) {
		int count = 0;
		for (int word = 0; word < this.bits.length; word++) {
			count += Long.bitCount(this.bits[word] & ~seen.word(word));
		}
		return count;
	}

	/**
	 * Returns the next full member that has not seen the state.
	 * @param seen the members that have seen it
	 * @param from the first position to check
	 * @return its position among the sorted live members; -1 if there is none
	 */
	public int nextUnseen(SeenSet seen, int from) {
		long mask = -1L << from;
		for (int word = from >>> 6; word < this.bits.length; word++) {
			long unseen = this.bits[word] & ~seen.word(word) & mask;
			if (unseen != 0) {
				return (word << 6) + Long.numberOfTrailingZeros(unseen);
			}
			mask = -1L;
		}
		return -1;
	}

}
