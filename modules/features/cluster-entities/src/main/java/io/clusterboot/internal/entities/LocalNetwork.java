package io.clusterboot.internal.entities;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.entities.protocol.Hosts;
import io.clusterboot.internal.entities.protocol.Reply;
import io.clusterboot.internal.entities.protocol.ShardAnnouncement;
import io.clusterboot.internal.entities.protocol.ShardLock;
import io.clusterboot.internal.entities.protocol.Ticket;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.jspecify.annotations.Nullable;

/** Runs all entities in this process, for an application without a cluster. */
final class LocalNetwork implements EntityNetwork {

	private static final NodeId SELF = new NodeId(new NodeAddress("localhost", 0), 1);

	private static final Hosts ALONE = Hosts.alone(SELF);

	/**
	 * A leader also starts from this token, so both can follow each other at a database.
	 */
	private final ShardLock lock = new UncontestedLock(TimeUnit.MILLISECONDS.toMicros(System.currentTimeMillis()));

	private final Executor executor;

	private final BooleanSupplier started;

	private volatile @Nullable EntityHost host;

	LocalNetwork(Executor executor, BooleanSupplier started) {
		this.executor = executor;
		this.started = started;
	}

	@Override
	public Hosts hosts(String type) {
		return ALONE;
	}

	@Override
	public boolean isMember() {
		return false;
	}

	@Override
	@SuppressWarnings("FutureReturnValueIgnored") // the callback gets each outcome
	public void send(NodeId to, EntityCall call, Ticket ticket, Map<String, String> headers, long timeoutMs,
			Consumer<Reply> onReply) {
		if (!this.started.getAsBoolean()) {
			onReply.accept(new Reply.Redirect(null));
			return;
		}
		EntityHost host = this.host;
		if (host == null || !host.typeNames().contains(call.entity().type())) {
			onReply.accept(new Reply.Undelivered(Reason.NO_ROUTEE,
					call.entity() + " was not called: this application has no cluster, and does not host that type",
					false));
			return;
		}
		CompletableFuture<Reply> reply = new CompletableFuture<>();
		// the wire copies the arrays, which the caller and the entity must not share
		host.onCall(SELF, EntityWire.fromWire(EntityWire.toWire(call, ticket, timeoutMs)), ticket, headers,
				EntityNetwork.startWithin(timeoutMs),
				(answer) -> reply.complete(EntityWire.fromWire(EntityWire.toWire(answer))));
		reply
			.completeOnTimeout(new Reply.Undelivered(Reason.TIMEOUT, call.entity() + " did not answer in time", true),
					timeoutMs, TimeUnit.MILLISECONDS)
			.thenAcceptAsync(onReply, this.executor);
	}

	@Override
	public Runnable serve(EntityHost host) {
		this.host = host;
		return () -> this.host = null;
	}

	@Override
	public void announce(NodeId to, String type, ShardAnnouncement announcement) {
		throw new IllegalStateException("There is no other host");
	}

	@Override
	public ShardLock claim(String name, Executor later, Runnable onChange) {
		return this.lock;
	}

	private record UncontestedLock(long token) implements ShardLock {

		@Override
		public long formerToken() {
			return this.token;
		}

		@Override
		public boolean isHeld() {
			return true;
		}

		@Override
		public boolean hasLease() {
			return true;
		}

		@Override
		public boolean isLost() {
			return false;
		}

		@Override
		public void release() {
			// no other process waits for it
		}

	}

}
