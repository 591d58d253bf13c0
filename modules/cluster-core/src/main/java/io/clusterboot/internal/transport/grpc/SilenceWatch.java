package io.clusterboot.internal.transport.grpc;

import io.clusterboot.internal.time.Pacing;
import io.clusterboot.internal.time.Timing;

/**
 * Decides when the side that dialled considers a conversation dead, as when a firewall
 * has dropped its connection. TCP would take a quarter of an hour to notice that. The
 * other side sends heartbeats, so its silence is the proof while it is reachable.
 * <p>
 * Time is counted in ticks of {@link #TICK_MS}, so that a pause of this node is no
 * silence of the other.
 */
final class SilenceWatch {

	static final long TICK_MS = Pacing.ROUND.ms();

	/** The interval of heartbeats. */
	static final int HEARTBEAT_TICKS = 2;

	/** The limit with the default settings, and the lowest one. */
	static final int SILENT_TICKS = 4 * HEARTBEAT_TICKS;

	private final Timing timing;

	private int silentTicks;

	SilenceWatch(Timing timing) {
		this.timing = timing;
	}

	/**
	 * Handles a tick.
	 * @param received whether any bytes have arrived since the last tick
	 * @param reachable whether the other member is reachable
	 * @return whether the conversation is dead
	 */
	boolean onTick(boolean received, boolean reachable) {
		this.silentTicks = (received || !reachable) ? 0 : this.silentTicks + 1;
		return this.silentTicks >= limit();
	}

	long limitSeconds() {
		return limit() * TICK_MS / 1000;
	}

	private long limit() {
		return Math.max(this.timing.stretch(SILENT_TICKS), this.timing.brokenConnection() / TICK_MS);
	}

}
