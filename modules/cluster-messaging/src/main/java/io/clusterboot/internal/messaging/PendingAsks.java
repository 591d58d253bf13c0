package io.clusterboot.internal.messaging;

import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

import io.clusterboot.NodeId;
import io.clusterboot.internal.feature.Alarm;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.transport.Envelope;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.jspecify.annotations.Nullable;

/**
 * The asks to one peer that wait for a reply, and their timeouts.
 */
final class PendingAsks {

	/** The least time between two searches for timeouts, and so their maximum delay. */
	private static final long SWEEP_INTERVAL_MS = 20;

	private final Map<Long, Ask> byCorrelation = new ConcurrentHashMap<>();

	/** The number of asks for each handler. Also the lock for itself. */
	private final Shares open;

	private final AtomicLong lastCorrelation = new AtomicLong();

	private final NodeId peer;

	private volatile String timeoutDetail;

	private final Alarm alarm;

	PendingAsks(NodeId peer, int limit, Timer timer) {
		this.peer = peer;
		this.timeoutDetail = timeoutDetail(peer, null);
		this.open = Shares.ofQueue(limit);
		this.alarm = new Alarm(timer, this::sweep);
	}

	/** Sets why no connection can be opened, so that timeouts name it; null if one is. */
	void setDialFailure(@Nullable String cause) {
		this.timeoutDetail = timeoutDetail(this.peer, cause);
	}

	private static String timeoutDetail(NodeId peer, @Nullable String cause) {
		return peer + " did not answer in time"
				+ ((cause != null) ? ": this member cannot connect to it: " + cause : "");
	}

	long nextCorrelation() {
		return this.lastCorrelation.incrementAndGet();
	}

	/** Adds an ask; returns false if too many wait for its handler already. */
	boolean add(Ask ask) {
		synchronized (this.open) {
			if (!this.open.tryAdd(ask.share, 1)) {
				return false;
			}
		}
		this.byCorrelation.put(ask.envelope.correlation(), ask);
		sweepFor(ask, System.nanoTime());
		return true;
	}

	/** Removes an ask; returns false if it has already ended. */
	boolean remove(Ask ask) {
		return remove(ask.envelope.correlation()) != null;
	}

	private @Nullable Ask remove(long correlation) {
		Ask removed = this.byCorrelation.remove(correlation);
		if (removed != null) {
			synchronized (this.open) {
				this.open.remove(removed.share, 1);
			}
		}
		return removed;
	}

	int size() {
		return this.byCorrelation.size();
	}

	boolean isEmpty() {
		return this.byCorrelation.isEmpty();
	}

	void onReply(Envelope reply) {
		Ask ask = remove(reply.correlation());
		if (ask != null) {
			ask.complete(reply);
		}
	}

	void fail(Ask ask, UndeliveredException failure) {
		if (remove(ask)) {
			ask.fail(failure);
		}
	}

	void failIf(Predicate<Ask> condition, Reason reason, String detail) {
		for (Ask ask : this.byCorrelation.values()) {
			if (condition.test(ask)) {
				fail(ask, new UndeliveredException(reason, detail));
			}
		}
	}

	private void sweepFor(Ask ask, long now) {
		// the difference is right even if a very long timeout has made the sum overflow
		long left = TimeUnit.NANOSECONDS.toMillis(ask.deadline - now) + 2;
		this.alarm.setFor(TimeUnit.NANOSECONDS.toMillis(now) + Math.max(left, SWEEP_INTERVAL_MS));
	}

	private void sweep() {
		long now = System.nanoTime();
		failIf((ask) -> now - ask.deadline >= 0, Reason.TIMEOUT, this.timeoutDetail);
		this.byCorrelation.values()
			.stream()
			.min(Comparator.comparingLong((ask) -> ask.deadline - now))
			.ifPresent((first) -> sweepFor(first, now));
	}

}
