package io.clusterboot.system;

import java.time.Duration;

/**
 * The times of the protocol with default settings, from which tests derive their limits.
 * They are stated here, so that a test fails if the product becomes slower. The source is
 * {@code docs/internals/protocol.md}.
 */
final class Defaults {

	/**
	 * Until all consider a silent member unreachable: a heartbeat interval, the
	 * acceptable pause, 0.6 s until phi is 8, an indirect probe, and the gossip of the
	 * reports.
	 */
	static final Duration DETECTION = Duration.ofMillis(6500);

	/** From the detection until the removal, with up to five members. */
	static final Duration STABLE_AFTER = Duration.ofSeconds(7);

	/** Until the votes for a leader that has failed have expired. */
	static final Duration VOTE = Duration.ofMillis(2500);

	/**
	 * Until members that reach each other again agree: the timeout of a connection that
	 * began just before, a pause of 1 s before the next one, and 1 s for probes and
	 * gossip.
	 */
	static final Duration RECONNECTION = Duration.ofSeconds(4);

	/**
	 * From a suspicion until no link waits on the connection that a cut has silenced: a
	 * heartbeat interval until a new link, and 3 s until its silence retires the
	 * connection. See {@code docs/internals/wire.md}.
	 */
	static final Duration SILENT_CONNECTION = Duration.ofSeconds(4);

	/**
	 * Until a removed node that is reachable again is a member: 10 s until the next
	 * search for other groups, a pause of up to 4 s, and 1 s for the join.
	 */
	static final Duration REJOIN = Duration.ofSeconds(15);

	/** A call that is sent to a dead address waits for this time. */
	static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);

	/** A call of an entity that no host answers waits for this time. */
	static final Duration ENTITY_TIMEOUT = Duration.ofSeconds(15);

	private Defaults() {
	}

}
