package io.clusterboot.internal.topics.protocol;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.clusterboot.internal.Validity;
import io.clusterboot.internal.topics.protocol.TopicFrame.Report;
import io.clusterboot.internal.topics.protocol.TopicFrame.RollCall;
import io.clusterboot.internal.topics.protocol.TopicFrame.RoundRequest;
import io.clusterboot.internal.topics.protocol.TopicFrame.Summary;

/**
 * Proves to all members that the others have published nothing new, so that they need not
 * poll each other. In a <em>round</em>, it asks each member for its version, and sends
 * each one a summary of the answers.
 * <p>
 * A report is later than its call, and a frame is sent before it arrives. From these two
 * facts and the limit of drift, each time in a summary is derived for the clock of its
 * receiver. So a summary holds however late it arrives, and any number of members may be
 * hubs at once.
 */
final class Hub {

	/** The interval of rounds while a member is eager, and their longest duration. */
	private static final long EAGER_INTERVAL_MS = 1000;

	private static final long INTERVAL_MS = 3000;

	/** A member that is slow is not called in each round. */
	private static final long CALL_AGAIN_MS = 2000;

	private final Map<Peer, Attendee> attendees = new LinkedHashMap<>();

	private final int entriesPerFrame;

	private boolean elected;

	private boolean requested;

	/** Whether the last round still waits for reports. */
	private boolean open;

	private boolean eager;

	private long roundAt = Validity.NEVER;

	Hub(int frameBytes) {
		this.entriesPerFrame = Math.max(1, frameBytes / Summary.Entry.BYTES);
	}

	/**
	 * Sets the members of rounds.
	 * @param members those that are reachable, including this one
	 * @param elected whether this hub starts rounds without a request
	 */
	void onMembers(Collection<Peer> members, boolean elected, long now) {
		this.attendees.keySet().retainAll(members);
		members.forEach((member) -> this.attendees.computeIfAbsent(member, Attendee::new));
		this.elected = elected;
		advance(now);
	}

	/** Starts a round as soon as the present one has ended. */
	void request(long now) {
		this.requested = true;
		advance(now);
	}

	void onRequest(Peer from, RoundRequest request, long now) {
		Attendee attendee = this.attendees.get(from);
		if (attendee != null) {
			attendee.request = new Contact(request.sentAt(), now);
			request(now);
		}
	}

	void onReport(Peer from, Report report, long now) {
		Attendee attendee = this.attendees.get(from);
		if (attendee != null && (attendee.report == null || report.calledAt() >= attendee.report.calledAt())) {
			attendee.report = report;
			attendee.reportedAt = now;
			attendee.awaitsSummary = true;
			attendee.calledAt = Validity.NEVER;
			advance(now);
		}
	}

	/** Returns when to call {@link #advance}. */
	long dueAt() {
		if (this.open) {
			return this.roundAt + EAGER_INTERVAL_MS;
		}
		return this.elected ? this.roundAt + (this.eager ? EAGER_INTERVAL_MS : INTERVAL_MS) : Long.MAX_VALUE;
	}

	void advance(long now) {
		if (this.open && (now >= dueAt() || this.attendees.values().stream().noneMatch(Attendee::isCalled))) {
			this.open = false;
			sendSummaries();
		}
		if (!this.open && (this.requested || now >= dueAt())) {
			this.requested = false;
			this.open = true;
			this.roundAt = now;
			this.attendees.values().forEach((attendee) -> attendee.call(now));
		}
	}

	private void sendSummaries() {
		this.eager = this.attendees.values().stream().anyMatch((any) -> any.report != null && any.report.eager());
		for (Attendee receiver : this.attendees.values()) {
			Report own = receiver.report;
			if (own != null && receiver.awaitsSummary) {
				receiver.awaitsSummary = false;
				List<Contact> contacts = Stream
					.concat(Stream.of(new Contact(own.sentAt(), receiver.reportedAt)),
							Stream.ofNullable(receiver.request))
					.toList();
				send(receiver.peer, entriesFor(contacts));
			}
		}
	}

	private List<Summary.Entry> entriesFor(List<Contact> contacts) {
		List<Summary.Entry> entries = new ArrayList<>(this.attendees.size());
		for (Attendee subject : this.attendees.values()) {
			Report report = subject.report;
			if (report != null) {
				long asOf = Validity.NEVER;
				for (Contact contact : contacts) {
					asOf = Math.max(asOf, contact.earliest(report.calledAt()));
				}
				entries.add(new Summary.Entry(subject.peer.process, report.version(), asOf));
			}
		}
		return entries;
	}

	private void send(Peer receiver, List<Summary.Entry> entries) {
		for (int from = 0; from < entries.size(); from += this.entriesPerFrame) {
			receiver.send(new Summary(entries.subList(from, Math.min(entries.size(), from + this.entriesPerFrame))));
		}
	}

	/**
	 * A frame of a member, which relates the two clocks.
	 *
	 * @param sentAt the time of the member
	 * @param receivedAt the time of this hub
	 */
	private record Contact(long sentAt, long receivedAt) {

		/** Returns the earliest time of the member that a time of this hub can mean. */
		long earliest(long time) {
			long offset = time - this.receivedAt;
			// the times are rounded, which must not move a call before its request
			long earliest = this.sentAt - Validity.latest(0, -offset) - 1;
			return (offset >= 0) ? Math.max(this.sentAt, earliest) : earliest;
		}

	}

	private static final class Attendee {

		private final Peer peer;

		/** The time of the call that it has not answered. */
		private long calledAt = Validity.NEVER;

		private @Nullable Report report;

		private long reportedAt;

		private @Nullable Contact request;

		/** Summaries do not pile up for a member that does not report. */
		private boolean awaitsSummary;

		private Attendee(Peer peer) {
			this.peer = peer;
		}

		private boolean isCalled() {
			return this.calledAt != Validity.NEVER;
		}

		private void call(long now) {
			if (!isCalled() || now - this.calledAt >= CALL_AGAIN_MS) {
				this.calledAt = now;
				this.peer.send(new RollCall(now));
			}
		}

	}

}
