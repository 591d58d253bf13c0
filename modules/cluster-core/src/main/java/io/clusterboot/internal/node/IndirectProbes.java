package io.clusterboot.internal.node;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import io.clusterboot.Evidence;
import io.clusterboot.NodeId;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.time.PeerWait;
import org.jspecify.annotations.Nullable;

/**
 * Asks other members to probe a suspect (the indirect probe of SWIM: Das, Gupta,
 * Motivala, DSN 2002). Times are monotonic ms.
 */
final class IndirectProbes {

	/** Number of members that are asked about a suspect. */
	private static final int HELPERS = 3;

	/** Timeout of the answers: longer than that of a helper for the suspect. */
	private static final PeerWait TIMEOUT = PeerWait.INQUIRY;

	/**
	 * A neighbour whose answer is late by this number of heartbeats is asked only if no
	 * other one is left: it may be affected by the same failure.
	 */
	private static final long LATE_HEARTBEATS = 1;

	private final Membership membership;

	private final Links links;

	private final Map<NodeId, SubjectState> subjects;

	private final Map<Long, NodeId> open = new TreeMap<>();

	private long number;

	IndirectProbes(Membership membership, Links links, Map<NodeId, SubjectState> subjects) {
		this.membership = membership;
		this.links = links;
		this.subjects = subjects;
	}

	/**
	 * Starts an inquiry: asks up to {@value #HELPERS} random neighbours. An earlier
	 * inquiry about the same suspect is void.
	 */
	Inquiry open(NodeId suspect, boolean refused, long now) {
		this.open.values().removeIf((id) -> id.equals(suspect) || !this.membership.isLive(id));
		this.open.put(++this.number, suspect);
		List<Link> candidates = helpers(suspect, now);
		List<NodeId> asked = new ArrayList<>();
		while (asked.size() < HELPERS && !candidates.isEmpty()) {
			asked.add(askOne(candidates, this.number, suspect));
		}
		return new Inquiry(asked, refused, now + timeout(refused));
	}

	/**
	 * How long the helpers have to answer. Lateness explains no refusal, and an inquiry
	 * that grows with it would not end between two pauses of this node.
	 */
	long timeout(boolean refused) {
		return refused ? this.membership.timing.configured(TIMEOUT.baseMs()) : this.membership.timing.of(TIMEOUT);
	}

	boolean hasHelper(NodeId suspect, long now) {
		return !candidates(suspect, now).isEmpty();
	}

	/**
	 * Asks another member in place of one whose link broke. If there is none, the missing
	 * answer counts as silence.
	 */
	void askInstead(NodeId gone, NodeId suspect, Inquiry inquiry, long now) {
		List<Link> candidates = candidates(suspect, now);
		candidates.removeIf((link) -> inquiry.isWaitingFor(link.peer));
		if (!candidates.isEmpty()) {
			this.open.forEach((number, id) -> {
				if (id.equals(suspect)) {
					inquiry.askInstead(gone, askOne(candidates, number, suspect));
				}
			});
		}
	}

	private NodeId askOne(List<Link> candidates, long number, NodeId suspect) {
		Link link = candidates.remove(this.membership.random.nextInt(candidates.size()));
		this.links.send(link, new Frame.IndirectProbeRequest(number, suspect));
		return link.peer;
	}

	private List<Link> candidates(NodeId suspect, long now) {
		long late = LATE_HEARTBEATS * this.membership.settings.failureDetector().heartbeatInterval().toMillis();
		List<Link> candidates = new ArrayList<>();
		List<Link> responsive = new ArrayList<>();
		for (Link link : this.links.open()) {
			SubjectState subject = this.subjects.get(link.peer);
			boolean accused = (subject != null && subject.evidence != null) || this.membership.isUnreachable(link.peer);
			if (!accused && !link.peer.equals(suspect) && this.membership.isLive(link.peer)) {
				candidates.add(link);
				if (subject == null || !subject.isLateBy(late, now)) {
					responsive.add(link);
				}
			}
		}
		return responsive.isEmpty() ? candidates : responsive;
	}

	/**
	 * The candidates that have a link to the suspect anyway, or else one other. A
	 * handshake with each helper of each observer would finish a suspect that is slow.
	 */
	private List<Link> helpers(NodeId suspect, long now) {
		List<Link> candidates = candidates(suspect, now);
		MemberRecord record = this.membership.get(suspect);
		if (record == null || candidates.isEmpty()) {
			return candidates;
		}
		Link any = candidates.get(this.membership.random.nextInt(candidates.size()));
		Set<NodeId> linked = this.membership.overlay().observersOf(record);
		candidates.removeIf((link) -> !linked.contains(link.peer));
		if (candidates.isEmpty()) {
			candidates.add(any);
		}
		return candidates;
	}

	void close(NodeId suspect) {
		this.open.values().remove(suspect);
	}

	/** Whether an answer belongs to the current inquiry about its subject. */
	boolean isAbout(Frame.IndirectProbeReply reply) {
		return reply.subject().equals(this.open.get(reply.inquiry()));
	}

	/**
	 * Collects the answers of the members that probe a suspect. If one of them reaches
	 * it, only the link between observer and suspect is bad.
	 */
	static final class Inquiry {

		private final TreeSet<NodeId> waitingFor;

		private final int asked;

		private long deadline;

		private boolean refused;

		private boolean reached;

		/**
		 * Starts an inquiry.
		 * @param asked the members that received the request
		 * @param refused whether the observer itself has evidence of a crash
		 * @param deadline when missing answers count as silence
		 */
		Inquiry(Collection<NodeId> asked, boolean refused, long deadline) {
			this.waitingFor = new TreeSet<>(asked);
			this.asked = asked.size();
			this.refused = refused;
			this.deadline = deadline;
		}

		/**
		 * When there is a finding without further answers; {@link Long#MIN_VALUE} if
		 * there is one already.
		 */
		long concludesAt() {
			return (this.reached || this.waitingFor.isEmpty()) ? Long.MIN_VALUE : this.deadline;
		}

		void postpone(long millis) {
			this.deadline += millis;
		}

		void onReached(NodeId helper) {
			this.reached |= this.waitingFor.remove(helper);
		}

		/**
		 * A helper could not reach the suspect.
		 * @param helper the helper
		 * @param refusedThere whether the host of the suspect refused the connection
		 */
		void onFailed(NodeId helper, boolean refusedThere) {
			if (this.waitingFor.remove(helper)) {
				this.refused |= refusedThere;
			}
		}

		/** Replaces a helper whose link broke before its answer. */
		void askInstead(NodeId gone, NodeId substitute) {
			if (this.waitingFor.remove(gone)) {
				this.waitingFor.add(substitute);
			}
		}

		boolean isWaitingFor(NodeId helper) {
			return this.waitingFor.contains(helper);
		}

		/**
		 * Whether no helper has answered. Then the observer itself may be cut off.
		 */
		boolean isUnanswered() {
			return this.asked > 0 && this.waitingFor.size() == this.asked;
		}

		/** The finding; null while answers are pending. */
		@Nullable Evidence finding(long now) {
			if (now < concludesAt()) {
				return null;
			}
			if (this.reached) {
				return Evidence.LINK;
			}
			return this.refused ? Evidence.CRASHED : Evidence.UNREACHABLE;
		}

	}

}
