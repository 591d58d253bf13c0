package io.clusterboot.internal.node;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

import io.clusterboot.Evidence;
import io.clusterboot.NodeId;
import io.clusterboot.internal.detection.PhiAccrual;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.ObservationRow;
import io.clusterboot.settings.FailureDetectorSettings;
import io.clusterboot.settings.ReachabilityRule;
import org.jspecify.annotations.Nullable;

/**
 * Observes the subjects of this node. Probes them, starts an inquiry among other members
 * about a subject that is silent or refuses connections, and publishes the findings in
 * the observation row of this node. Times are monotonic ms.
 */
final class FailureDetector {

	/** Pause between two probes of a subject that is about to be cleared. */
	private static final long CLEARING_PROBE_MS = 200;

	/**
	 * A silent link to an accused subject is replaced after this time. By then, TCP
	 * retransmits so rarely that a healed network would go unnoticed for long.
	 */
	private static final long STALE_LINK_MS = 2000;

	/** Pause between two inquiries about the same subject. */
	private static final long INQUIRY_PAUSE_MS = 5000;

	/** How long a disputed subject has to answer a probe before an inquiry starts. */
	private static final long DISPUTED_TIMEOUT_MS = 500;

	/**
	 * How long an orphaned subject has to accept a connection before an inquiry starts.
	 */
	private static final long ORPHANED_TIMEOUT_MS = 1000;

	/**
	 * An inquiry starts this long before the silence becomes suspicious, so that its
	 * answers arrive in time, but never earlier than a quarter of the acceptable pause.
	 */
	private static final long INQUIRY_LEAD_MS = IndirectProbeResponder.TIMEOUT_MS;

	private final Membership membership;

	private final FailureDetectorSettings settings;

	private final Links links;

	private final LocalHealthMonitor health;

	private final Map<NodeId, SubjectState> subjects = new LinkedHashMap<>();

	private final IndirectProbes indirectProbes;

	/**
	 * All subjects are probed at the same time, so that the node wakes up once and not
	 * for each subject.
	 */
	private long beatAt = Long.MIN_VALUE;

	/** The subject that is probed in this beat even if it probes this node. */
	private @Nullable NodeId confirmer;

	private long sequence;

	/**
	 * When the next subject is due. Signs of life only postpone this time, so it is
	 * recomputed when it has come or after an event that may bring it forward.
	 */
	private long dueAt;

	private boolean isDueKnown;

	private boolean hasUnlinked;

	FailureDetector(Membership membership, Links links, long now) {
		this.membership = membership;
		this.settings = membership.settings.failureDetector();
		this.links = links;
		this.health = new LocalHealthMonitor(this.settings, now);
		this.indirectProbes = new IndirectProbes(membership, links, this.subjects);
	}

	/**
	 * This node is running again. It was due to run at {@code due} at the latest; a
	 * longer delay counts as a pause.
	 */
	void onWakeUp(long now, long due) {
		onPause(this.health.onWakeUp(now, due), now);
	}

	/** The event loops of the transport were delayed. */
	void onNetworkDelay(long millis, long now) {
		onPause(this.health.onNetworkDelay(millis, now), now);
	}

	private void onPause(long pause, long now) {
		if (pause > 0 && this.settings.localHealth()) {
			this.isDueKnown = false;
			this.health.onPause(pause, now);
			this.subjects.values().forEach((subject) -> {
				subject.phi.excludePause(pause, now);
				subject.inquiry = null;
				subject.awaitedProbe = 0;
			});
			this.membership.notice(Output.Severity.DEBUG, "pause", "This node was paused for " + pause + " ms");
		}
	}

	/**
	 * Sets the subjects of this node. An accused subject stays until it is cleared.
	 * @param orphaned whether the other observers of a subject are unreachable, so that
	 * it may have failed together with them
	 */
	void observe(Set<NodeId> chosen, Predicate<NodeId> orphaned, long now) {
		this.subjects.entrySet()
			.removeIf((entry) -> !chosen.contains(entry.getKey())
					&& (entry.getValue().evidence == null || !this.membership.isLive(entry.getKey())));
		for (NodeId id : chosen) {
			SubjectState subject = this.subjects.computeIfAbsent(id, (key) -> new SubjectState(this.settings, now));
			if (!subject.hasAnswered && !subject.orphaned && orphaned.test(id)) {
				// It may have failed together with its observers.
				verify(id, subject, now);
				subject.orphaned = true;
				subject.inquireAfter = now + ORPHANED_TIMEOUT_MS;
			}
		}
		this.hasUnlinked = true;
		this.isDueKnown = false;
		publish();
	}

	Set<NodeId> subjects() {
		return Collections.unmodifiableSet(this.subjects.keySet());
	}

	/** Whether one accusation is enough for the verdict of this node. */
	boolean judgesAlone() {
		return this.settings.reachability() == ReachabilityRule.ANY_OBSERVER || isCutOff();
	}

	/**
	 * Whether this node cannot reach half of its neighbours in the overlay. Subjects that
	 * it observes in place of unreachable members do not count: they are new, and not
	 * accused yet.
	 */
	boolean isCutOff() {
		MemberRecord own = this.membership.own();
		if (own == null || this.subjects.values().stream().noneMatch(SubjectState::isAccused)) {
			return false;
		}
		Set<NodeId> neighbours = this.membership.overlay().neighboursOf(own);
		long accused = neighbours.stream().map(this.subjects::get).filter((it) -> it != null && it.isAccused()).count();
		return accused > 0 && 2 * accused >= neighbours.size();
	}

	/** What is certain about a subject without a probe; null for nothing. */
	@Nullable Evidence proofAbout(NodeId id) {
		SubjectState subject = this.subjects.get(id);
		return (subject != null) ? subject.proof : null;
	}

	/** Any frame is a sign of life. */
	void onFrame(NodeId peer, long now) {
		SubjectState subject = this.subjects.get(peer);
		if (subject != null) {
			long silence = now - subject.phi.last();
			subject.phi.touch(now);
			subject.proof = null;
			subject.orphaned = false;
			subject.hasAnswered = true;
			if (subject.evidence == null) {
				subject.inquiry = null;
			}
			else if (silence > this.settings.heartbeatInterval().toMillis()) {
				// The subject is back: clear it soon.
				subject.nextProbeAt = now;
				this.isDueKnown = false;
			}
		}
	}

	/** A probe from a subject counts as a heartbeat, like an answer. */
	void onProbe(NodeId peer, long now) {
		SubjectState subject = this.subjects.get(peer);
		if (subject != null) {
			subject.phi.heartbeat(now);
		}
	}

	/** When the last probe of a subject was sent; empty if it has been answered. */
	OptionalLong awaitedSince(NodeId peer, long sequence) {
		SubjectState subject = this.subjects.get(peer);
		return (subject != null && subject.awaitedProbe == sequence) ? OptionalLong.of(subject.unansweredSince)
				: OptionalLong.empty();
	}

	void onProbeAck(NodeId peer, long sequence, long now) {
		SubjectState subject = this.subjects.get(peer);
		if (subject == null) {
			return;
		}
		subject.phi.heartbeat(now);
		if (subject.awaitedProbe == sequence) {
			subject.awaitedProbe = 0;
			if (subject.onAnswer()) {
				subject.evidence = null;
				subject.inquiry = null;
				this.isDueKnown = false;
				publish();
			}
			else if (subject.evidence != null) {
				this.isDueKnown = false;
				subject.nextProbeAt = Math.min(subject.nextProbeAt, now + CLEARING_PROBE_MS);
			}
		}
	}

	/** A peer is considered gone without a wait; see {@link SubjectState#proof}. */
	void onProof(NodeId peer, Evidence proof, long now) {
		SubjectState subject = this.subjects.get(peer);
		if (subject != null && (subject.proof == null || subject.proof.compareTo(proof) < 0)) {
			subject.proof = proof;
			this.isDueKnown = false;
			if (subject.canBeAccusedOfMore()) {
				subject.inquireAfter = now;
			}
		}
	}

	/** The peer cannot answer indirect probes, as its link broke: asks other members. */
	void onLinkBroken(NodeId peer, long now) {
		this.subjects.forEach((id, subject) -> {
			if (subject.inquiry != null && subject.inquiry.isWaitingFor(peer)) {
				this.indirectProbes.askInstead(peer, id, subject.inquiry, now);
			}
		});
	}

	/** A helper reports whether it reached the subject. */
	void onIndirectProbeReply(NodeId helper, Frame.IndirectProbeReply reply, long now) {
		SubjectState subject = this.subjects.get(reply.subject());
		if (subject == null || subject.inquiry == null || !this.indirectProbes.isAbout(reply)) {
			return;
		}
		switch (reply.outcome()) {
			case REACHED -> subject.inquiry.onReached(helper);
			case SILENT -> subject.inquiry.onFailed(helper, false);
			case REFUSED -> subject.inquiry.onFailed(helper, true);
		}
		conclude(reply.subject(), subject, now);
		this.isDueKnown = false;
	}

	/** Probes members that the observers disagree about. */
	void verify(Set<NodeId> disputed, long now) {
		this.isDueKnown = false;
		for (NodeId id : disputed) {
			SubjectState subject = this.subjects.get(id);
			if (subject != null) {
				verify(id, subject, now);
			}
		}
	}

	private void verify(NodeId id, SubjectState subject, long now) {
		if (subject.evidence == null && subject.inquiry == null && subject.awaitedProbe == 0) {
			if (this.links.to(id) == null) {
				// It became a neighbour just now, and the member that should dial may
				// have failed.
				this.links.dial(id, now, now);
			}
			sendProbe(id, subject, now);
		}
	}

	/** Does what is due. */
	void tick(long now) {
		if (now < deadline() && !this.hasUnlinked) {
			return;
		}
		this.health.tick(now);
		this.hasUnlinked = false;
		this.subjects.forEach((id, subject) -> {
			if (!subject.linked || now >= subject.dueAt) {
				tick(id, subject, now);
			}
		});
		this.isDueKnown = false;
	}

	private void tick(NodeId id, SubjectState subject, long now) {
		if (!subject.linked) {
			subject.linked = this.links.to(id) != null;
			subject.phi.touch(now);
			this.hasUnlinked |= !subject.linked;
		}
		if (now >= subject.nextProbeAt) {
			probe(id, subject, now);
		}
		if (subject.inquiry == null && now >= inquiryAt(id, subject)) {
			inquire(id, subject, now);
		}
		conclude(id, subject, now);
	}

	private void probe(NodeId id, SubjectState subject, long now) {
		long interval = this.settings.heartbeatInterval().toMillis();
		if (now >= this.beatAt) {
			this.beatAt = now + interval - interval / 10 + this.membership.random.nextLong(interval / 5 + 1);
			this.confirmer = findConfirmer();
		}
		subject.nextProbeAt = this.beatAt;
		Link link = this.links.openTo(id);
		// Of two nodes that observe each other, only one sends probes.
		boolean shared = link != null && subject.evidence == null && id.compareTo(this.membership.self) < 0
				&& now - link.probedAt < interval + interval / 2;
		if (!shared || id.equals(this.confirmer)) {
			sendProbe(id, subject, now);
		}
	}

	/**
	 * A role leader needs its state confirmed, and only the answer to an own probe proves
	 * that the confirmation is recent. So a member with a role always probes the highest
	 * subject that owes it no answer. Most members probe that one anyway.
	 */
	private @Nullable NodeId findConfirmer() {
		if (this.membership.settings.roles().isEmpty()) {
			return null;
		}
		NodeId highest = null;
		for (Map.Entry<NodeId, SubjectState> entry : this.subjects.entrySet()) {
			if (entry.getValue().awaitedProbe == 0 && this.links.openTo(entry.getKey()) != null
					&& (highest == null || entry.getKey().compareTo(highest) > 0)) {
				highest = entry.getKey();
			}
		}
		return highest;
	}

	private void sendProbe(NodeId id, SubjectState subject, long now) {
		Link link = this.links.to(id);
		if (subject.awaitedProbe != 0) {
			subject.onNoAnswer();
		}
		if (link == null) {
			return;
		}
		if (subject.evidence != null && now - Math.max(subject.phi.last(), link.createdAt) > STALE_LINK_MS) {
			this.links.close(link, "no answer");
			this.links.dial(id, now, now);
		}
		else if (link.open) {
			subject.unansweredSince = (subject.awaitedProbe != 0) ? subject.unansweredSince : now;
			subject.awaitedProbe = ++this.sequence;
			this.links.send(link, new Frame.Probe(subject.awaitedProbe, this.membership.tables().digest()));
		}
	}

	private void inquire(NodeId id, SubjectState subject, long now) {
		boolean othersAccuse = this.membership.tables().rows().stream().anyMatch((row) -> row.accuses(id));
		if (!this.health.mayStartAccusation() && !othersAccuse) {
			subject.inquireAfter = now + DISPUTED_TIMEOUT_MS;
			return;
		}
		subject.inquireAfter = now + INQUIRY_PAUSE_MS;
		subject.inquiry = this.indirectProbes.open(id, subject.proof == Evidence.CRASHED, now);
		if (subject.proof == null) {
			sendProbe(id, subject, now);
		}
	}

	/** Publishes the finding of the inquiry about a subject, if there is one. */
	private void conclude(NodeId id, SubjectState subject, long now) {
		IndirectProbes.Inquiry inquiry = subject.inquiry;
		Evidence finding = (inquiry != null) ? inquiry.finding(now) : null;
		if (inquiry == null || finding == null || now < findingAt(id, subject)) {
			return;
		}
		subject.inquiry = null;
		this.indirectProbes.close(id);
		if (inquiry.isUnanswered()) {
			this.health.onUnansweredInquiry(now);
		}
		subject.onFinding(finding, now);
		subject.nextProbeAt = now + this.settings.heartbeatInterval().toMillis();
		publish();
	}

	/** When the next inquiry about the subject starts. */
	private long inquiryAt(NodeId id, SubjectState subject) {
		if (subject.isAccused()) {
			// Another inquiry is useful only if it can find stronger evidence.
			return subject.canBeAccusedOfMore() ? Math.max(subject.inquireAfter, this.health.quietUntil())
					: Long.MAX_VALUE;
		}
		long pause = this.health.acceptablePause();
		long silent = subject.phi.suspicionAt(pause) - Math.min(INQUIRY_LEAD_MS, pause / 4);
		long earliest = silent;
		if (subject.proof != null || subject.orphaned) {
			earliest = subject.inquireAfter;
		}
		else if (subject.awaitedProbe != 0 && isDisputed(id)) {
			Link link = this.links.to(id);
			earliest = Math.max(subject.unansweredSince, (link != null) ? link.createdAt : 0) + DISPUTED_TIMEOUT_MS;
		}
		return Math.max(Math.max(earliest, subject.inquireAfter), this.health.quietUntil());
	}

	/** The earliest time of a finding. Before that, the silence may still end. */
	private long findingAt(NodeId id, SubjectState subject) {
		boolean sure = subject.proof != null || subject.orphaned || subject.isAccused() || isDisputed(id);
		return sure ? subject.phi.last() : subject.phi.suspicionAt(this.health.acceptablePause());
	}

	private boolean isDisputed(NodeId id) {
		// nearly always empty, which is faster to find out
		Set<NodeId> unstable = this.membership.judge.verdict().unstable();
		return !unstable.isEmpty() && unstable.contains(id);
	}

	/** Writes the own row if it changed. */
	private void publish() {
		Map<NodeId, Evidence> findings = new TreeMap<>();
		this.subjects.forEach((id, subject) -> {
			if (subject.evidence != null && this.membership.isLive(id)) {
				findings.put(id, subject.evidence);
			}
		});
		ObservationRow row = this.membership.tables().row(this.membership.self);
		if (!row.subjects().equals(findings)) {
			this.membership.updateObservations(row.next(findings));
		}
	}

	/** When something is due next; {@link Long#MAX_VALUE} for never. */
	long deadline() {
		if (!this.isDueKnown) {
			this.isDueKnown = true;
			this.dueAt = this.health.deadline();
			this.subjects.forEach((id, subject) -> {
				IndirectProbes.Inquiry inquiry = subject.inquiry;
				subject.dueAt = Math.min(subject.nextProbeAt, (inquiry != null)
						? Math.max(inquiry.concludesAt(), findingAt(id, subject)) : inquiryAt(id, subject));
				this.dueAt = Math.min(this.dueAt, subject.dueAt);
			});
		}
		return this.dueAt;
	}

	/**
	 * The state of the failure detector for one subject. Times are monotonic ms.
	 */
	static final class SubjectState {

		/** Consecutive answered probes that clear a subject which does not flap. */
		private static final int CLEARING_PROBES = 2;

		/**
		 * Each accusation within a minute of the last one requires another answered
		 * probe, up to this number.
		 */
		private static final int MAX_FLAPS = 6;

		private static final long FLAP_MEMORY_MS = 60_000;

		final PhiAccrual phi;

		/** The finding of the last inquiry; null if the subject is not accused. */
		@Nullable Evidence evidence;

		IndirectProbes.@Nullable Inquiry inquiry;

		/**
		 * What is certain without a probe: CRASHED if its host refuses connections, and
		 * UNREACHABLE if another incarnation answers there, as its process may still run.
		 * Null for nothing.
		 */
		@Nullable Evidence proof;

		/** Whether there has been a link. Without one, silence has no meaning. */
		boolean linked;

		/** Whether a frame has arrived from it since this node started to observe it. */
		boolean hasAnswered;

		/** Whether it has not answered yet and its other observers are unreachable. */
		boolean orphaned;

		long nextProbeAt;

		/** When it needs a probe, an inquiry or a conclusion. */
		long dueAt;

		/** The sequence number of the unanswered probe; 0 for none. */
		long awaitedProbe;

		/** When the first of the unanswered probes was sent. */
		long unansweredSince;

		/** The earliest time of the next inquiry. */
		long inquireAfter;

		private int answeredProbes;

		private int flaps;

		private long accusedAt = Long.MIN_VALUE / 2;

		SubjectState(FailureDetectorSettings settings, long now) {
			this.phi = new PhiAccrual(settings, now);
			this.nextProbeAt = now;
		}

		boolean isAccused() {
			return this.evidence == Evidence.UNREACHABLE || this.evidence == Evidence.CRASHED;
		}

		/** Whether an inquiry would find stronger evidence than the last one. */
		boolean canBeAccusedOfMore() {
			return this.proof != null && (this.evidence == null || this.evidence.compareTo(this.proof) < 0);
		}

		void onFinding(Evidence finding, long now) {
			if (this.evidence == null) {
				this.flaps = (now - this.accusedAt < FLAP_MEMORY_MS) ? Math.min(MAX_FLAPS, this.flaps + 1) : 0;
			}
			this.accusedAt = now;
			this.evidence = finding;
			this.answeredProbes = 0;
		}

		/** Counts an answered probe. Returns whether the subject is cleared. */
		boolean onAnswer() {
			this.proof = null;
			this.answeredProbes++;
			return this.evidence != null && this.answeredProbes >= CLEARING_PROBES + this.flaps;
		}

		void onNoAnswer() {
			this.answeredProbes = 0;
		}

	}

}
