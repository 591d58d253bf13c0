package io.clusterboot.internal.ownership;

import java.util.function.LongConsumer;
import java.util.function.LongFunction;

import io.clusterboot.ClusterState;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.Validity;
import io.clusterboot.internal.election.KeyTerm;
import io.clusterboot.internal.feature.Alarm;
import io.clusterboot.internal.health.KeyDelay;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.ownership.v1.OwnershipHandover;
import io.clusterboot.internal.ownership.v1.OwnershipKey;
import io.clusterboot.internal.ownership.v1.OwnershipMove;
import io.clusterboot.internal.ownership.v1.OwnershipOwners;
import io.clusterboot.internal.ownership.v1.OwnershipQuery;
import io.clusterboot.internal.ownership.v1.OwnershipReport;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.time.Pacing;
import io.clusterboot.messaging.Messenger;
import org.jspecify.annotations.Nullable;

/**
 * Connects the {@link Coordinator} of a node with messages, the clock and the state of
 * the cluster. Safe for use by many threads.
 */
final class CoordinatorRuntime {

	/** Most members report to a new leader within this time. */
	private static final long EXPLAIN_AFTER_MS = Pacing.ROUND.ms();

	private final ClusterRuntime cluster;

	private final Capacity capacity;

	private final Outbox outbox;

	private final Alarm alarm;

	/** Guards the coordinator, and what it knows. */
	private final Object lock = new Object();

	private final Coordinator coordinator;

	private @Nullable ClusterState state;

	private @Nullable KeyTerm term;

	/** The beginning of the last term whose wait was logged. */
	private long explainedTerm = Validity.NEVER;

	CoordinatorRuntime(ClusterRuntime cluster, Messenger messenger, Capacity capacity, Alarm alarm) {
		this.cluster = cluster;
		this.capacity = capacity;
		this.outbox = new Outbox(messenger, cluster.services().notices(), alarm::setForNow);
		this.alarm = alarm;
		this.coordinator = new Coordinator(this.outbox::add, cluster::onTokensUsed, capacity, cluster.timeoutFactor());
	}

	/** Lets the coordinator see the present state and term. */
	void update() {
		run((now) -> {
		});
	}

	void tick() {
		run((now) -> {
			this.coordinator.tick(now);
			explainWait(now);
		});
	}

	private void explainWait(long now) {
		KeyTerm term = this.term;
		if (term != null && term.since() > this.explainedTerm && now >= term.since() + EXPLAIN_AFTER_MS
				&& this.coordinator.awaitsFormerOwners(now)) {
			this.explainedTerm = term.since();
			Loggers.OWNERSHIP.info(
					"Singletons and locks without an owner wait for at most {} s more. This member has become the "
							+ "leader, and a member that it has not heard from may still work for them",
					(term.since() + this.cluster.timing().leases().end() - now + 999) / 1000);
		}
	}

	/** Returns the wait of this leader, unless it is the usual one for a handover. */
	@Nullable KeyDelay delay() {
		return call((now) -> {
			KeyDelay delay = this.coordinator.delay(this.cluster.state(), now);
			boolean explained = this.term != null && this.term.since() == this.explainedTerm;
			return (delay != null && (delay.certain() || explained)) ? delay : null;
		});
	}

	boolean areKeysFree() {
		return call((now) -> this.coordinator.areKeysFree());
	}

	void onReport(NodeId from, OwnershipReport report) {
		String refusal = call((now) -> {
			LockBudget budget = this.coordinator.budget();
			long before = budget.refusals();
			this.coordinator.onReport(from, report, now);
			return (budget.refusals() > before) ? budget.describe() : null;
		});
		if (refusal != null) {
			this.cluster.services().notices().warn("ownership.lock-budget", refusal);
		}
	}

	void onHandover(OwnershipHandover wire) {
		run((now) -> this.coordinator.onHandover(wire, now));
	}

	String onMove(OwnershipMove move) {
		NodeAddress target = move.getHost().isEmpty() ? null : new NodeAddress(move.getHost(), move.getPort());
		String refusal = call((now) -> this.coordinator.move(move.getKey(), target, now));
		return (refusal != null) ? refusal : "";
	}

	OwnershipOwners onQuery(OwnershipQuery query) {
		return call((now) -> query.hasLock() ? describe(this.coordinator.lock(query.getLock(), now), now)
				: this.coordinator.page(query, now));
	}

	private OwnershipOwners describe(@Nullable Key lock, long now) {
		if (lock == null) {
			return OwnershipOwners.getDefaultInstance();
		}
		OwnershipOwners.Builder answer = OwnershipOwners.newBuilder().setKnown(true).setWaiting(lock.waiting.size());
		if (lock.owner != null) {
			answer.addKeys(lock.toWire(lock.owner, now));
		}
		int room = this.capacity.batchBytes() - answer.build().getSerializedSize();
		for (RemoteClaim claim : lock.waiting) {
			NodeAddress member = claim.session.member.address();
			room -= Capacity.entryBytes(member.host(), Checkpoint.NONE);
			if (room < 0 || answer.getWaitersCount() == LockStatus.MAX_WAITERS) {
				break;
			}
			answer.addWaiters(
					OwnershipKey.newBuilder().setHost(member.host()).setPort(member.port()).setAge(now - claim.since));
		}
		return answer.build();
	}

	private void run(LongConsumer action) {
		call((now) -> {
			action.accept(now);
			return null;
		});
	}

	private <T extends @Nullable Object> T call(LongFunction<T> action) {
		T result;
		long deadline;
		synchronized (this.lock) {
			updateState();
			updateTerm();
			result = action.apply(this.cluster.now());
			deadline = this.coordinator.deadline();
		}
		this.alarm.setFor(deadline);
		this.outbox.flush();
		return result;
	}

	/** A message may arrive before the event about the state that it depends on. */
	@SuppressWarnings("ReferenceEquality")
	private void updateState() {
		ClusterState present = this.cluster.state();
		if (present != this.state) {
			this.state = present;
			this.coordinator.onState(present, this.cluster.now());
		}
	}

	@SuppressWarnings("ReferenceEquality")
	private void updateTerm() {
		KeyTerm present = this.cluster.keyTerm();
		if (present != null && present != this.term) {
			this.term = present;
			this.coordinator.onTerm(present, this.cluster.now());
		}
	}

}
