package io.clusterboot.internal.entities.protocol;

import java.util.List;
import java.util.Objects;

import io.clusterboot.NodeId;
import io.clusterboot.ownership.OwnedKey;
import org.jspecify.annotations.Nullable;

/**
 * Keeps hosts with different sizes of a range from working at the same time, as their
 * partitions cover the same data under different ids.
 * <p>
 * Each host takes a lock of its own, its <i>ticket</i>, whose name has its size. It then
 * asks the leader for all held locks, and <b>takes shards only if no earlier ticket has
 * another size.</b> Of two tickets that are held, the later one has the higher token, and
 * its host finds the earlier one, because a leader answers only if it knows all owners.
 * The shards end with the ticket, and the ticket is released after them.
 */
public final class RangeGate {

	private static final String PREFIX = "clusterboot.range/";

	private static final long RETRY_MS = 500;

	private final String ofType;

	private final String ofSize;

	final int size;

	private final Output output;

	private @Nullable ShardLock ticket;

	private String name = "";

	private boolean open;

	/** {@link Long#MAX_VALUE} while an answer is awaited. */
	private long retryAt = Long.MIN_VALUE;

	public RangeGate(String type, int size, Output output) {
		this.ofType = PREFIX + type + "/";
		this.ofSize = this.ofType + size + "/";
		this.size = size;
		this.output = output;
	}

	/**
	 * Does what is due.
	 * @param needed whether this host would take shards
	 * @param used whether it has a claim of a shard
	 * @return when to call it again at the latest
	 */
	long tick(NodeId self, boolean needed, boolean used, long now) {
		if (this.ticket != null && !used && (!needed || this.ticket.isLost())) {
			if (this.ticket.token() == 0) {
				// a claim that was refused must not be repeated at once
				this.retryAt = Math.max(this.retryAt, now + RETRY_MS);
			}
			this.ticket.release();
			this.ticket = null;
			this.open = false;
		}
		if (!needed || this.open) {
			return Long.MAX_VALUE;
		}
		if (now >= this.retryAt && this.ticket == null) {
			this.name = this.ofSize + self;
			this.ticket = this.output.claimTicket(this.name);
		}
		else if (now >= this.retryAt && this.ticket != null && this.ticket.token() != 0) {
			this.retryAt = Long.MAX_VALUE;
			this.output.askForOwners();
		}
		return (this.retryAt > now) ? this.retryAt : Long.MAX_VALUE;
	}

	/**
	 * Handles the answer of the leader.
	 * @param keys all keys that are held; empty if there is no answer
	 */
	public void onOwners(List<OwnedKey> keys, long now) {
		long token = (this.ticket != null) ? this.ticket.token() : 0;
		this.retryAt = now + RETRY_MS;
		// only an answer with the present ticket was given after its grant
		if (keys.stream().anyMatch((key) -> key.key().equals(this.name) && key.token() == token)) {
			OwnedKey earlier = keys.stream()
				.filter((key) -> key.lock() && key.token() < token && key.key().startsWith(this.ofType)
						&& !key.key().startsWith(this.ofSize))
				.findFirst()
				.orElse(null);
			this.open = earlier == null;
			if (earlier != null) {
				this.output.onWaitingFor(earlier);
			}
		}
	}

	boolean isOpen() {
		return this.open && this.ticket != null && !this.ticket.isLost();
	}

	/** Makes the lock of a shard end with the present ticket. */
	ShardLock guard(ShardLock shard) {
		return new Guarded(shard, Objects.requireNonNull(this.ticket));
	}

	/** The environment of a gate. */
	public interface Output {

		/** Claims a lock that the leader lists, unlike those of shards. */
		ShardLock claimTicket(String name);

		/** Asks the leader, and calls {@link #onOwners} once in any case. */
		void askForOwners();

		void onWaitingFor(OwnedKey ticket);

	}

	private record Guarded(ShardLock shard, ShardLock ticket) implements ShardLock {

		@Override
		public long token() {
			return this.shard.token();
		}

		@Override
		public long formerToken() {
			return this.shard.formerToken();
		}

		@Override
		public boolean isHeld() {
			return this.shard.isHeld() && !this.ticket.isLost();
		}

		@Override
		public boolean hasLease() {
			return this.shard.hasLease();
		}

		@Override
		public boolean isLost() {
			return this.shard.isLost() || this.ticket.isLost();
		}

		@Override
		public void release() {
			this.shard.release();
		}

	}

}
