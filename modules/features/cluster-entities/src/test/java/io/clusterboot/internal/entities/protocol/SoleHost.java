package io.clusterboot.internal.entities.protocol;

import io.clusterboot.NodeId;

/** The environment of a host without peers, whose claims are granted at once. */
class SoleHost implements Placement.Output {

	private Lock lock = new Lock(1);

	/** The leader knows that no other host has held the lock before the next grant. */
	void loseLock() {
		this.lock.lost = true;
		this.lock = new Lock(this.lock.token + 1);
	}

	@Override
	public ShardLock claim(String name) {
		return this.lock;
	}

	@Override
	public void send(NodeId to, ShardAnnouncement announcement) {
		throw new AssertionError("There is no other host");
	}

	@Override
	public int maxPayloadBytes() {
		return 1024;
	}

	@Override
	public void onFailingShardMoved(NodeId to) {
		throw new AssertionError("No id keeps failing next to another host");
	}

	@Override
	public void onMovePostponed(Mailbox busy) {
		throw new AssertionError("There is no other host");
	}

	private static final class Lock implements ShardLock {

		private final long token;

		private boolean lost;

		private Lock(long token) {
			this.token = token;
		}

		@Override
		public long token() {
			return this.token;
		}

		@Override
		public long formerToken() {
			return this.token - 1;
		}

		@Override
		public boolean isHeld() {
			return !this.lost;
		}

		@Override
		public boolean hasLease() {
			return true;
		}

		@Override
		public boolean isLost() {
			return this.lost;
		}

		@Override
		public void release() {
			// no other host waits for it
		}

	}

}
