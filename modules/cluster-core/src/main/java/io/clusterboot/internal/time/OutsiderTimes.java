package io.clusterboot.internal.time;

/**
 * The durations of all rules about nodes outside the group, in ms. Lateness extends none,
 * as an alarm would end whenever its node is late. The limits of a start do not grow
 * either, as they must end within the time of doubt.
 *
 * @param meetMs covers the detection of a failure, or a lookup, the merge that follows,
 * and the pause before a rejoin
 */
public record OutsiderTimes(long meetMs) {

	/** The times of a node without a timeout factor. */
	public static final OutsiderTimes DEFAULT = new OutsiderTimes(PeerWait.ELECTION.baseMs());

	/** The time between two renewals of a row, which all versions share. */
	public static final long ROW_RENEWAL_MS = 10_000;

	private static final long DOUBT_MS = 300_000;

	/**
	 * How long a node counts without a sign of life. The bound on the staleness of caches
	 * rests on it.
	 */
	public long doubtMs() {
		return DOUBT_MS;
	}

	/** The timeout of the first query of a starting node. */
	public long callMs() {
		return PeerWait.CALL.baseMs();
	}

	/** How long a starting node waits for the next renewal of a busy lease holder. */
	public long holderMs() {
		return LeaseTimes.WITNESS_MS;
	}

	/** How long a starting node waits for a source of contact points that fails. */
	public long failingLookupMs() {
		return PeerWait.LINK.baseMs();
	}

	/** How long a starting node waits for the answers of nodes that run. */
	public long answersMs() {
		return 2 * PeerWait.LINK.baseMs();
	}

	/** How long it waits for another node to form a group, which may wait for answers. */
	public long formationMs() {
		return 3 * answersMs();
	}

	/** How long a start or a load explains that a node is outside. */
	public long startMs() {
		return 2 * formationMs();
	}

	/** Signs of life that span this time are more than one write of a row. */
	public long signsSpanMs() {
		return ROW_RENEWAL_MS * 8 / 10;
	}

	/** A row that is this old has missed a renewal. */
	public long missedRenewalMs() {
		return ROW_RENEWAL_MS * 13 / 10;
	}

	/** The doubt about a listed address that is silent, as sources drop lost machines. */
	public long listedDoubtMs() {
		return 12 * DOUBT_MS;
	}

}
