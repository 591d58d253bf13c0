package io.clusterboot.internal.election;

import io.clusterboot.NodeId;
import io.clusterboot.internal.agreement.Leader;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.time.Pacing;
import io.clusterboot.internal.time.PeerWait;

/**
 * Carries the take-over command of an operator to the candidate, which is the member that
 * changes the key voters. Times are monotonic ms.
 */
public final class TakeOverRequest {

	private static final PeerWait TIMEOUT = PeerWait.AGREEMENT;

	private static final long RETRY_MS = Pacing.RETRY.ms();

	private final LocalMembership membership;

	private final Peers peers;

	private final KeyAuthority keys;

	private long sendAt = Long.MAX_VALUE;

	private long sendUntil;

	public TakeOverRequest(LocalMembership membership, Peers peers, KeyAuthority keys) {
		this.membership = membership;
		this.peers = peers;
		this.keys = keys;
	}

	public void start(long now) {
		this.sendAt = now;
		this.sendUntil = now + this.membership.timing().of(TIMEOUT);
	}

	public void tick(long now) {
		if (now < this.sendAt) {
			return;
		}
		this.sendAt = Long.MAX_VALUE;
		NodeId candidate = Leader.candidate(this.membership.tables().members(),
				this.membership.verdict().unreachable());
		if (this.membership.self().equals(candidate)) {
			this.keys.takeOver(now);
		}
		else if (candidate != null) {
			send(candidate, now);
		}
	}

	private void send(NodeId candidate, long now) {
		this.peers.dial(candidate, this.sendUntil, now);
		if (this.peers.trySend(candidate, new Frame.TakeOver())) {
			return;
		}
		if (now < this.sendUntil) {
			this.sendAt = now + RETRY_MS;
		}
		else {
			this.membership.notice(Output.Severity.WARN, "take-over", "The take-over has not reached "
					+ candidate.address() + ", so singletons and locks still wait. Repeat the command at that member");
		}
	}

	public long deadline() {
		return this.sendAt;
	}

}
