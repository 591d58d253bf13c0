package io.clusterboot.simulator.entities;

import io.clusterboot.NodeId;
import io.clusterboot.internal.entities.protocol.Reply;
import io.clusterboot.internal.entities.protocol.Routes;
import io.clusterboot.internal.entities.protocol.Shards;
import io.clusterboot.messaging.UndeliveredException.Reason;

/** A call that follows redirects until its deadline. */
final class SimulatedCall {

	static final long TIMEOUT_MS = 15_000;

	final String id;

	final int depth;

	final long begun;

	Reply outcome;

	long millis;

	int runs;

	private final EntityProcess caller;

	private final Runnable onEnd;

	private int attempts;

	SimulatedCall(EntityProcess caller, String id, int depth, Runnable onEnd) {
		this.caller = caller;
		this.id = id;
		this.depth = depth;
		this.onEnd = onEnd;
		this.begun = caller.simulation.cluster.now();
		caller.simulation.calls.add(this);
		caller.after(TIMEOUT_MS, () -> end(new Reply.Undelivered(Reason.TIMEOUT, "no answer", true)));
		attempt();
	}

	private void attempt() {
		if (this.outcome != null) {
			return;
		}
		this.attempts++;
		EntitySimulation simulation = this.caller.simulation;
		NodeId host = this.caller.routes.choose(Shards.of(this.id), this.caller.hosts);
		if (host == null || !simulation.exists(host)) {
			onReply(new Reply.Redirect(null));
			return;
		}
		NodeId self = this.caller.node.id();
		long left = this.begun + TIMEOUT_MS - simulation.cluster.now();
		simulation.send(this.caller.node, host, (target) -> target.onCall(this, left,
				(reply) -> simulation.send(target.node, self, (back) -> onReply(reply))));
	}

	private void onReply(Reply reply) {
		if (reply instanceof Reply.Redirect redirect) {
			this.caller.routes.onRedirect(Shards.of(this.id), redirect.holder());
			this.caller.after(Routes.pauseAfter(this.attempts), this::attempt);
		}
		else {
			end(reply);
		}
	}

	private void end(Reply reply) {
		if (this.outcome == null) {
			this.outcome = reply;
			this.millis = this.caller.simulation.cluster.now() - this.begun;
			this.onEnd.run();
		}
	}

	@Override
	public String toString() {
		return "call of " + this.id + " from " + this.caller.node.address() + " at " + this.begun + ": " + this.outcome
				+ " after " + this.millis + " ms and " + this.attempts + " attempts";
	}

}
