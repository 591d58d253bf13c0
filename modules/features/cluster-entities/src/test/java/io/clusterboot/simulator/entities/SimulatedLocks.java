package io.clusterboot.simulator.entities;

import java.util.HashMap;
import java.util.Map;

import com.google.protobuf.MessageLite;
import io.clusterboot.NodeId;
import io.clusterboot.internal.entities.protocol.ShardLock;
import io.clusterboot.internal.ownership.Capacity;
import io.clusterboot.internal.ownership.ClaimKind;
import io.clusterboot.internal.ownership.ClaimListener;
import io.clusterboot.internal.ownership.Coordinator;
import io.clusterboot.internal.ownership.Session;
import io.clusterboot.internal.ownership.v1.OwnershipAnswer;
import io.clusterboot.internal.ownership.v1.OwnershipGrant;
import io.clusterboot.internal.ownership.v1.OwnershipHandover;
import io.clusterboot.internal.ownership.v1.OwnershipRegistration;
import io.clusterboot.internal.ownership.v1.OwnershipReport;

/** The session and the coordinator of a process. */
final class SimulatedLocks {

	final Session session;

	final Coordinator coordinator;

	private final EntityProcess process;

	private final Map<Long, Lock> claims = new HashMap<>();

	SimulatedLocks(EntityProcess process) {
		this.process = process;
		long startedAt = process.now();
		int factor = process.node.settings().timeoutFactor();
		this.session = new Session(process.simulation.random.nextLong(), () -> startedAt, Capacity.DEFAULT, factor,
				this::send, this.claims::get);
		this.coordinator = new Coordinator(this::send, process.node::onTokensUsed, Capacity.DEFAULT, factor);
		process.node.setKeysFree(this.coordinator::areKeysFree);
	}

	ShardLock claim(String name) {
		Lock lock = new Lock(this.session.claim(ClaimKind.LOCK, name, this.process.now()));
		this.claims.put(lock.number, lock);
		return lock;
	}

	int claims() {
		return this.claims.size();
	}

	/** Whether the lock with a token has a valid lease. */
	boolean holds(long token) {
		return this.claims.values().stream().anyMatch((lock) -> lock.token == token && lock.isHeld());
	}

	private void send(NodeId to, MessageLite message) {
		NodeId self = this.process.node.id();
		this.process.simulation.sendUnreliably(this.process.node, to, (target) -> target.locks.receive(self, message));
	}

	private void receive(NodeId from, MessageLite message) {
		if (message instanceof OwnershipReport report) {
			this.coordinator.onReport(from, report, this.process.now());
		}
		else if (message instanceof OwnershipAnswer answer) {
			this.session.onAnswer(from, answer, this.process.now());
		}
		else if (message instanceof OwnershipRegistration registration) {
			this.session.onRegistration(from, registration, this.process.now());
		}
		else if (!this.process.simulation.losesHandovers) {
			this.coordinator.onHandover((OwnershipHandover) message, this.process.now());
		}
	}

	private final class Lock implements ShardLock, ClaimListener {

		private final long number;

		private long token;

		private long formerToken;

		private boolean lost;

		private Lock(long number) {
			this.number = number;
		}

		@Override
		public void onGranted(OwnershipGrant grant) {
			this.token = grant.getToken();
			this.formerToken = SimulatedLocks.this.process.simulation.namesFormerHolders ? grant.getFormerToken() : 0;
			SimulatedLocks.this.process.wake();
		}

		@Override
		public void onLost() {
			this.lost = true;
			SimulatedLocks.this.process.wake();
		}

		@Override
		public long token() {
			return this.token;
		}

		@Override
		public long formerToken() {
			return this.formerToken;
		}

		@Override
		public boolean isHeld() {
			return this.token != 0 && !this.lost
					&& SimulatedLocks.this.session.isValid(SimulatedLocks.this.process.now());
		}

		@Override
		public boolean hasLease() {
			return SimulatedLocks.this.session.isValid(SimulatedLocks.this.process.now());
		}

		@Override
		public boolean isLost() {
			return this.lost;
		}

		@Override
		public void release() {
			SimulatedLocks.this.session.release(this.number, null, SimulatedLocks.this.process.now());
			SimulatedLocks.this.claims.remove(this.number);
		}

	}

}
