package io.clusterboot.internal.runtime;

import io.clusterboot.internal.Validity;
import io.clusterboot.internal.election.KeyTerm;
import io.clusterboot.internal.node.Engine;
import io.clusterboot.internal.protocol.Input;
import org.jspecify.annotations.Nullable;

/**
 * What a node may do on the strength of its votes. The event loop publishes it, and any
 * thread reads it. Votes are counted by a clock that stands still while the machine is
 * suspended, so after a suspension they count only once the engine has been notified.
 */
final class Authority {

	private final LeaseClock clock;

	private volatile Snapshot snapshot = new Snapshot(Validity.NEVER, null, Validity.NEVER, 0);

	Authority(LeaseClock clock) {
		this.clock = clock;
	}

	/** Settles an engine, and publishes the result. */
	void settle(Engine engine, long now) {
		Snapshot before = this.snapshot;
		long suspended = suspended();
		if (suspended != before.suspended()) {
			engine.receive(new Input.Resumed(), now);
		}
		engine.settle(now);
		KeyTerm term = engine.keyTerm();
		this.snapshot = new Snapshot(engine.leadsUntil(), (term != null) ? term : before.keyTerm(),
				engine.confirmedAt(), suspended);
	}

	/** The engine has stopped. */
	void end() {
		this.snapshot = this.snapshot.ended();
	}

	Snapshot get() {
		Snapshot snapshot = this.snapshot;
		return (snapshot.suspended() == suspended()) ? snapshot : snapshot.ended();
	}

	private synchronized long suspended() {
		this.clock.now();
		return this.clock.suspended();
	}

	/**
	 * The authority after one turn of the engine.
	 *
	 * @param leadsUntil see {@link Engine#leadsUntil}
	 * @param keyTerm see {@link Engine#keyTerm}; may be that of an earlier incarnation
	 * @param confirmedAt see {@link Engine#confirmedAt}
	 * @param suspended for how long the machine had been suspended, in ms
	 */
	record Snapshot(long leadsUntil, @Nullable KeyTerm keyTerm, long confirmedAt, long suspended) {

		private Snapshot ended() {
			return new Snapshot(Validity.NEVER, (this.keyTerm != null) ? this.keyTerm.ended() : null, Validity.NEVER,
					this.suspended);
		}

	}

}
