package io.clusterboot.simulator.entities;

import java.util.List;

import io.clusterboot.NodeId;
import io.clusterboot.internal.entities.protocol.CallOrder;
import io.clusterboot.internal.entities.protocol.Reply;
import io.clusterboot.internal.entities.protocol.Routes;
import io.clusterboot.internal.entities.protocol.Shards;
import io.clusterboot.internal.entities.protocol.Ticket;
import io.clusterboot.messaging.UndeliveredException.Reason;

/** A call that follows redirects until its deadline, in the order of its sender. */
final class SimulatedCall {

	static final long TIMEOUT_MS = 15_000;

	final String id;

	final int depth;

	final long begun;

	/** The process, the sender in it, and the id. */
	final List<Object> key;

	/** Higher for a later call. */
	final long number;

	Reply outcome;

	long millis;

	int runs;

	private final EntityProcess caller;

	private final Runnable onEnd;

	private final CallOrder.Place<SimulatedCall> place;

	private boolean waits;

	private int attempts;

	SimulatedCall(EntityProcess caller, Object sender, String id, int depth, Runnable onEnd) {
		this.caller = caller;
		this.id = id;
		this.depth = depth;
		this.onEnd = onEnd;
		this.begun = caller.simulation.cluster.now();
		this.key = List.of(caller, sender, id);
		this.number = ++caller.simulation.lastCall;
		this.place = caller.order.add(this.key, this);
		caller.simulation.calls.add(this);
		caller.after(TIMEOUT_MS, () -> end(new Reply.Undelivered(Reason.TIMEOUT, "no answer", true)));
		attempt();
	}

	private void attempt() {
		if (this.outcome != null) {
			return;
		}
		EntitySimulation simulation = this.caller.simulation;
		NodeId host = this.caller.routes.choose(Shards.of(this.id), this.caller.hosts);
		this.waits = !this.caller.order.maySend(this.place, host);
		if (this.waits) {
			return;
		}
		Ticket ticket = (host != null) ? this.caller.order.onSending(this.place, host) : Ticket.NONE;
		if (host == null || !simulation.exists(host)) {
			onReply(ticket, new Reply.Redirect(null));
			return;
		}
		NodeId self = this.caller.node.id();
		long left = Math.max(0, this.begun + TIMEOUT_MS - simulation.cluster.now());
		if (simulation.unreliable && simulation.random.nextInt(50) == 0) {
			// a connection fails, and the next one carries the later calls
			this.caller.after(2, () -> onReply(ticket, new Reply.Redirect(null)));
		}
		else {
			simulation.send(this.caller.node, host, (target) -> target.onCall(this, ticket, left,
					(reply) -> simulation.send(target.node, self, (back) -> onReply(ticket, reply))));
		}
		resume(this.caller.order.onSent(this.place));
	}

	private void resume(SimulatedCall next) {
		if (next != null && next.waits) {
			next.waits = false;
			this.caller.after(0, next::attempt);
		}
	}

	private void onReply(Ticket ticket, Reply reply) {
		if (this.outcome != null || !(reply instanceof Reply.Redirect redirect)) {
			end(reply);
			return;
		}
		this.caller.order.onRedirect(this.place);
		if (ticket.previous() == 0) {
			this.caller.routes.onRedirect(Shards.of(this.id), redirect.holder());
			this.caller.after(Routes.pauseAfter(++this.attempts), this::attempt);
		}
		else {
			attempt();
		}
	}

	private void end(Reply reply) {
		if (this.outcome == null) {
			this.outcome = reply;
			this.millis = this.caller.simulation.cluster.now() - this.begun;
			resume(this.caller.order.onEnded(this.place));
			this.onEnd.run();
		}
	}

	@Override
	public String toString() {
		return "call of " + this.id + " from " + this.caller.node.address() + " at " + this.begun + ": " + this.outcome
				+ " after " + this.millis + " ms and " + this.attempts + " attempts";
	}

}
