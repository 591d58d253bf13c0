package io.clusterboot.internal.time;

import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.settings.FailureDetectorSettings;

/**
 * The model of time of one node. It scales each wait for a peer by the timeout factor and
 * by the lateness of the node itself. Times are in ms. Thread-safe.
 */
public final class Timing {

	private final ClusterSettings settings;

	private final LeaseTimes leases;

	private final Lateness lateness;

	/** Creates the model of a node that has not been late. */
	public Timing(ClusterSettings settings) {
		this(settings, new Lateness());
	}

	public Timing(ClusterSettings settings, Lateness lateness) {
		this.lateness = lateness;
		this.settings = settings;
		this.leases = new LeaseTimes(settings.timeoutFactor());
	}

	/** Returns the times by which this node waits for the leases of others. */
	public LeaseTimes leases() {
		return this.leases;
	}

	/** Returns the times of the leases that an earlier process may have voted for. */
	public LeaseTimes leasesAtStart() {
		return new LeaseTimes(Math.max(this.settings.timeoutFactor(), this.settings.formerTimeoutFactor()));
	}

	public OutsiderTimes outsiders() {
		return new OutsiderTimes(configured(PeerWait.ELECTION.baseMs()));
	}

	public Lateness lateness() {
		return this.lateness;
	}

	/** Returns how long this node waits at present. */
	public long of(PeerWait wait) {
		return stretch(wait.baseMs());
	}

	/** Does the same for a wait that the settings define. */
	public long stretch(long millis) {
		return this.lateness.stretch(configured(millis));
	}

	/**
	 * Returns for how long the connections to a reachable member may fail or be silent.
	 * That is twice the silence after which it is suspected, so that a frozen member
	 * becomes unreachable first, and its conversations outlast the pause.
	 */
	public long brokenConnection() {
		FailureDetectorSettings detector = this.settings.failureDetector();
		return stretch(2 * detector.heartbeatInterval().plus(detector.acceptablePause()).toMillis());
	}

	/** Returns what {@link #stretch} returns while this node is in time. */
	public long configured(long millis) {
		return this.settings.timeoutFactor() * millis;
	}

	/**
	 * Returns how long this node waits on behalf of another one, which may be in time.
	 */
	public long onBehalf(PeerWait wait) {
		return configured(wait.baseMs());
	}

	/** Returns how long this node waits if it is very late. */
	public long longest(PeerWait wait) {
		return Lateness.MAX_STRETCH * configured(wait.baseMs());
	}

	/** Returns the part of {@link #stretch} that is due to lateness. */
	public long patience(long millis) {
		return stretch(millis) - configured(millis);
	}

}
