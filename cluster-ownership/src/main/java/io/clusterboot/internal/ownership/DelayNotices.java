package io.clusterboot.internal.ownership;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import io.clusterboot.DeputyLeaseStore.Reading;
import io.clusterboot.Member;
import io.clusterboot.internal.feature.Alarm;
import io.clusterboot.internal.health.KeyDelay;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.ownership.v1.OwnershipDelay;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.Messenger;
import org.jspecify.annotations.Nullable;

/** Carries the {@link KeyDelay} from the candidate or the new leader to all members. */
final class DelayNotices {

	private static final String HANDLER = "clusterboot.delay";

	private static final long REPEAT_MS = 500;

	/** The pause grows by {@link #REPEAT_MS} for this number of members. */
	private static final int MEMBERS_PER_REPEAT = 15;

	/** Below the validity of a {@link KeyDelay}. */
	private static final long LONGEST_REPEAT_MS = 1500;

	private final AbandonedLease lease;

	private final AtomicReference<@Nullable KeyDelay> unsent = new AtomicReference<>();

	private final ClusterRuntime cluster;

	private final Messenger messenger;

	private final CoordinatorRuntime coordinator;

	private final Alarm alarm;

	private final Runnable handler;

	private long repeatAt;

	DelayNotices(ClusterRuntime cluster, Messenger messenger, CoordinatorRuntime coordinator, Alarm alarm,
			Consumer<KeyDelay> listener) {
		this.lease = new AbandonedLease(cluster.timeoutFactor());
		this.cluster = cluster;
		this.messenger = messenger;
		this.coordinator = coordinator;
		this.alarm = alarm;
		this.handler = messenger.handle(HandlerRegistration.of(HANDLER, (message) -> {
			OwnershipDelay wire = (OwnershipDelay) message.payload();
			KeyDelay delay = new KeyDelay(message.sender(), cluster.now(), wire.getLeaseLeft(), wire.getLeft(),
					wire.getCertain());
			cluster.setKeyDelay(delay);
			listener.accept(delay);
			return "";
		}, OwnershipDelay.class).runningOnEventLoop());
		cluster.onLeaseRead(this::onReading);
	}

	private synchronized void onReading(Reading reading, long took) {
		KeyDelay delay = this.lease.onReading(reading, took, this.cluster.state(), this.cluster.now());
		if (delay != null) {
			this.unsent.set(delay);
			this.alarm.setForNow();
		}
	}

	/** Runs with the alarm, which rings while claims wait at this leader. */
	void tick() {
		long now = this.cluster.now();
		KeyDelay delay = this.unsent.getAndSet(null);
		if (delay == null && now >= this.repeatAt) {
			delay = this.coordinator.delay();
		}
		if (delay != null) {
			this.repeatAt = now + Math.min(LONGEST_REPEAT_MS,
					REPEAT_MS * (1 + this.cluster.state().members().size() / MEMBERS_PER_REPEAT));
			send(delay);
		}
		if (delay != null || this.cluster.keyDelay() != null) {
			this.alarm.setFor(now + REPEAT_MS);
		}
	}

	/** It asks, because a tell is a dead letter at a member of an earlier release. */
	private void send(KeyDelay delay) {
		OwnershipDelay wire = OwnershipDelay.newBuilder()
			.setLeaseLeft(delay.leaseLeft())
			.setLeft(delay.left())
			.setCertain(delay.certain())
			.build();
		for (Member member : this.cluster.state().members()) {
			if (member.reachable()) {
				Future<?> unused = this.messenger
					.ask(member.id(), HANDLER, wire, Map.of(), String.class, Duration.ofMillis(REPEAT_MS))
					.exceptionally((failure) -> {
						Loggers.OWNERSHIP.debug("A member was not notified that keys wait: {}", failure.getMessage());
						return "";
					});
			}
		}
	}

	void close() {
		this.handler.run();
	}

}
