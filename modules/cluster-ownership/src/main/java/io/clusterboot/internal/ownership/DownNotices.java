package io.clusterboot.internal.ownership;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.LongConsumer;

import io.clusterboot.Member;
import io.clusterboot.NodeId;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.ownership.v1.OwnershipDown;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.time.Pacing;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.Messenger;
import org.jspecify.annotations.Nullable;

/**
 * Notifies a member that a command has removed it, which its membership does not tell
 * from an automatic removal. The node that took the command does so when the member has
 * joined again. One that stays away loses its lease anyway.
 */
final class DownNotices {

	private static final String HANDLER = "clusterboot.down";

	private static final long RETRY_MS = Pacing.SETTLE.ms();

	private final ClusterRuntime cluster;

	private final Messenger messenger;

	private final Timer timer;

	private final Runnable handler;

	/** Starts to pass the incarnations of this node that a command hits to a listener. */
	DownNotices(ClusterRuntime cluster, Messenger messenger, Timer timer, LongConsumer listener) {
		this.timer = timer;
		this.cluster = cluster;
		this.messenger = messenger;
		this.handler = messenger.handle(HandlerRegistration.of(HANDLER, (message) -> {
			listener.accept(((OwnershipDown) message.payload()).getIncarnation());
			return "";
		}, OwnershipDown.class).runningOnEventLoop());
		cluster.onDowned((member) -> {
			if (member.address().equals(cluster.self().address())) {
				listener.accept(member.incarnation());
			}
			else {
				send(member, cluster.now() + 2 * cluster.timing().leases().end());
			}
		});
	}

	private void send(NodeId downed, long until) {
		NodeId present = this.cluster.state().member(downed.address()).map(Member::id).orElse(downed);
		if (present.equals(downed)) {
			retry(downed, until, null);
			return;
		}
		OwnershipDown notice = OwnershipDown.newBuilder().setIncarnation(downed.incarnation()).build();
		Future<?> unused = this.messenger.ask(present, HANDLER, notice, Map.of(), String.class, Duration.ofSeconds(1))
			.whenComplete((answer, failure) -> {
				if (failure != null) {
					retry(downed, until, failure);
				}
			});
	}

	private void retry(NodeId downed, long until, @Nullable Throwable failure) {
		if (this.cluster.now() < until) {
			this.timer.after(RETRY_MS, () -> send(downed, until));
		}
		else if (failure != null) {
			Loggers.OWNERSHIP.warn(
					"{} has joined again after the command down, and may have kept its keys: {}. Stop its process",
					downed.address(), Printable.clause(failure.getMessage()));
		}
	}

	void close() {
		this.handler.run();
	}

}
