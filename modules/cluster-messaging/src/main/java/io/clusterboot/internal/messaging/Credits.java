package io.clusterboot.internal.messaging;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

import io.clusterboot.internal.transport.Envelope;

/**
 * The receiver's half of flow control in one conversation: counts what waits for each
 * handler, and decides when to report what was handled to the sender's {@link Backlog}.
 * <p>
 * A report is due when the unreported weight reaches a quarter of what {@link Shares}
 * allows a handler at that time. So reports are rare, and yet the sender never holds back
 * a message for a handler that has nothing to do.
 * <p>
 * Handlers call {@link Account#onHandled} on their threads. The methods that change
 * anything else run on the thread of the conversation.
 */
final class Credits {

	private static final byte[] NO_PAYLOAD = {};

	private final long windowBytes;

	private final Map<String, Account> accounts = new HashMap<>();

	private final AtomicLong unhandled = new AtomicLong();

	/** What has arrived and is not reported yet, whether it is handled or not. */
	private long uncredited;

	/** A report is due when no more than this is unhandled. */
	private volatile long dueAt = -1;

	Credits(long windowBytes) {
		this.windowBytes = windowBytes;
	}

	/** Counts messages that have arrived for a handler, before it sees them. */
	Account onArrived(String handler, long weight) {
		Account account = this.accounts.computeIfAbsent(handler, (unknown) -> new Account());
		account.uncredited += weight;
		this.uncredited += weight;
		this.unhandled.addAndGet(weight);
		updateDueAt();
		return account;
	}

	private void updateDueAt() {
		this.dueAt = this.uncredited
				- Math.max(Shares.reserve(this.windowBytes), Shares.threshold(this.windowBytes, this.uncredited) / 4);
	}

	/** Returns the weight of the messages that wait for all handlers. */
	long unhandled() {
		return this.unhandled.get();
	}

	boolean isReportDue() {
		return this.unhandled.get() <= this.dueAt;
	}

	/** Returns the credit for all that was handled since the last report. */
	List<Envelope> report() {
		List<Envelope> report = new ArrayList<>();
		this.accounts.forEach((handler, account) -> {
			long handled = account.handled.getAndSet(0);
			if (handled > 0) {
				account.uncredited -= handled;
				this.uncredited -= handled;
				report.add(new Envelope(Envelope.Kind.CREDIT, handler, "", handled, Map.of(), NO_PAYLOAD));
			}
		});
		this.accounts.values().removeIf((account) -> account.uncredited == 0);
		updateDueAt();
		return report;
	}

	/** The messages for one handler. */
	final class Account {

		private final AtomicLong handled = new AtomicLong();

		private long uncredited;

		void onHandled(int weight) {
			this.handled.addAndGet(weight);
			Credits.this.unhandled.addAndGet(-weight);
		}

	}

}
