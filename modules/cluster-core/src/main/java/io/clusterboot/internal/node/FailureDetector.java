package io.clusterboot.internal.node;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

import io.clusterboot.Evidence;
import io.clusterboot.NodeId;
import io.clusterboot.internal.detection.LateAnswers;
import io.clusterboot.internal.node.SubjectState.Pace;
import io.clusterboot.internal.protocol.Frame;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.ObservationRow;
import io.clusterboot.internal.time.Pacing;
import io.clusterboot.internal.time.PeerWait;
import io.clusterboot.settings.FailureDetectorSettings;
import io.clusterboot.settings.ReachabilityRule;
import org.jspecify.annotations.Nullable;

/**
 * Observes the subjects of this node. Probes them, starts an inquiry among other members
 * about a subject that is silent or refuses connections, and publishes the findings in
 * the observation row of this node. Times are monotonic ms.
 * <p>
 * Only the two neighbours on the first ring exchange a heartbeat with each beat, so the
 * cost of an idle node does not grow with the cluster. The other neighbours are passive.
 * If a heartbeat is overdue, the observer raises an alert: it publishes a new version of
 * its row. All members pass that on to all their neighbours, each of which then owes an
 * acknowledgement. So all observers of a failed member, or of the other side of a split,
 * accuse it at about the same time.
 */
final class FailureDetector {

	/** Pause between two probes of a subject that is about to be cleared. */
	private static final long CLEARING_PROBE_MS = Pacing.SETTLE.ms();

	/**
	 * A silent link to an accused subject is replaced after this time. By then, TCP
	 * retransmits so rarely that a healed network would go unnoticed for long.
	 */
	private static final PeerWait STALE_LINK = PeerWait.DIAL;

	/**
	 * How long a new subject may take for its first handshake. A dial to a host that is
	 * cut off fails much earlier.
	 */
	private static final PeerWait FIRST_DIAL = PeerWait.LINK;

	/** Pause between two inquiries about the same subject. */
	private static final long INQUIRY_PAUSE_MS = Pacing.REST.ms();

	/** How long a disputed subject has to answer a probe before an inquiry starts. */
	private static final PeerWait DISPUTED_TIMEOUT = PeerWait.PROBE;

	/**
	 * How long pauses of this node may keep it from confirming what others report.
	 * Without a limit, an observer that keeps stalling would keep a failed member
	 * reachable.
	 */
	private static final PeerWait DISPUTE_LIMIT = PeerWait.AGREEMENT;

	/**
	 * How long an orphaned subject has to accept a connection before an inquiry starts.
	 */
	private static final PeerWait ORPHANED_TIMEOUT = PeerWait.INQUIRY;

	/**
	 * An inquiry starts this long before the silence becomes suspicious, so that its
	 * answers arrive in time, but never earlier than a quarter of the acceptable pause.
	 */
	private static final PeerWait INQUIRY_LEAD = PeerWait.INDIRECT_PROBE;

	/** A link without heartbeats is probed after this number of beats. */
	private static final int RARE_PROBE_BEATS = 10;

	/** No alert follows a change of any row within this number of beats. */
	private static final int ALERT_PAUSE_BEATS = 3;

	/** A subject is overdue after this part of the acceptable pause. */
	private static final int OVERDUE_DIVISOR = 8;

	private final Membership membership;

	private final FailureDetectorSettings settings;

	private final Links links;

	private final long interval;

	final LocalHealthMonitor health;

	private final Map<NodeId, SubjectState> subjects = new LinkedHashMap<>();

	private final IndirectProbes indirectProbes;

	private final LateAnswers lateAnswers = new LateAnswers();

	/**
	 * All subjects are probed at the same time, so that the node wakes up once and not
	 * for each subject.
	 */
	private long beatAt = Long.MIN_VALUE;

	/** The subject that is probed in this beat even if it probes this node. */
	private @Nullable NodeId confirmer;

	private long sequence;

	/** Whether some neighbours are passive. Otherwise an alert is of no use. */
	private boolean hasPassive;

	/** When the row of any observer last changed. */
	private long rowsChangedAt = Long.MIN_VALUE / 2;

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
		this.health = new LocalHealthMonitor(this.settings, membership.timing, now);
		this.interval = this.settings.heartbeatInterval().toMillis();
		this.indirectProbes = new IndirectProbes(membership, links, this.subjects);
	}

	/**
	 * This node is running again. It was due to run at {@code due} at the latest; a
	 * longer delay counts as a pause.
	 */
	void onWakeUp(long now, long due) {
		// a short delay is no pause, but extends the timeouts
		this.isDueKnown &= now <= due;
		onPause(this.health.onWakeUp(now, due), now);
	}

	/** The event loops of the transport were delayed. */
	void onNetworkDelay(long millis, long now) {
		onPause(this.health.onNetworkDelay(millis, now), now);
	}

	private void onPause(long pause, long now) {
		if (pause > 0 && this.settings.localHealth()) {
			this.isDueKnown = false;
			boolean stoodStill = now < this.health.caughtUpAt();
			for (SubjectState subject : this.subjects.values()) {
				boolean keepsInquiry = (subject.refuses() && !stoodStill) || now - pause >= confirmAt(subject);
				subject.excludePause(pause, keepsInquiry, now);
			}
			this.membership.notice(Output.Severity.DEBUG, "pause", "This member was paused for " + pause + " ms");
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
			SubjectState subject = this.subjects.computeIfAbsent(id,
					(key) -> new SubjectState(this.settings, this.lateAnswers, now));
			if (!subject.hasAnswered && !subject.orphaned && orphaned.test(id)) {
				// It may have failed together with its observers.
				verify(id, subject, now);
				subject.orphaned = true;
				subject.inquireAfter = now + this.membership.timing.of(ORPHANED_TIMEOUT);
			}
		}
		setPaces(now);
		this.hasUnlinked = true;
		this.isDueKnown = false;
		publish();
	}

	/** Only a neighbour keeps its link without probes. */
	private void setPaces(long now) {
		MemberRecord own = this.membership.own();
		if (own == null) {
			return;
		}
		Set<NodeId> neighbours = this.membership.overlay().observersOf(own);
		Set<NodeId> firstRing = this.membership.overlay().firstRingOf(own, this.membership::isUnreachable);
		this.hasPassive = false;
		this.subjects.forEach((id, subject) -> {
			Pace pace = !neighbours.contains(id) ? Pace.EACH_BEAT
					: firstRing.contains(id) ? Pace.UNLESS_VOTING : Pace.RARELY;
			subject.setPace(pace, now);
			this.hasPassive |= pace == Pace.RARELY;
		});
	}

	/**
	 * The row of an observer has changed, which is gossiped on all links except the one
	 * that it came from.
	 */
	void onRowsChanged(@Nullable Link source, long now) {
		this.rowsChangedAt = now;
		this.isDueKnown = false;
		boolean missesSeveral = this.membership.tables().row(this.membership.self).subjects().size() > 1;
		this.subjects.forEach((id, subject) -> {
			subject.ignoresLateAnswers = this.lateAnswers.any() && (missesSeveral || accusers(id) > 1);
			if (source == null || !source.peer.equals(id)) {
				subject.onAsked(now);
			}
		});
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
			this.isDueKnown &= !subject.owesAnswer();
			subject.onFrame(now);
			if (subject.evidence == null) {
				subject.inquiry = null;
			}
			else if (silence > this.interval) {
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
			subject.onHeartbeat(now);
			awaitBeat(subject);
		}
	}

	/** A vote and a request for one are regular, and show as much as a probe. */
	void onVote(NodeId peer, long now) {
		SubjectState subject = this.subjects.get(peer);
		if (subject != null) {
			subject.onVote(now);
			awaitBeat(subject);
		}
	}

	/** After a heartbeat, this node need not wake up before its next beat. */
	private void awaitBeat(SubjectState subject) {
		if (subject.evidence == null) {
			subject.nextProbeAt = Math.max(subject.nextProbeAt, this.beatAt);
			this.isDueKnown = false;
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
		subject.onHeartbeat(now);
		this.isDueKnown = false;
		if (subject.awaitedProbe == sequence) {
			subject.awaitedProbe = 0;
		}
		// the answer to an earlier probe counts too, as a slow subject has no other ones
		if (sequence != 0 && subject.onAnswer()) {
			subject.evidence = null;
			subject.inquiry = null;
			publish();
		}
		else if (subject.evidence != null && subject.awaitedProbe == 0) {
			subject.nextProbeAt = Math.min(subject.nextProbeAt, now + CLEARING_PROBE_MS);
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
		this.subjects.forEach((id, subject) -> subject.setDisputed(disputed.contains(id), now));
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
			if (subject.firstLink == null || now >= subject.dueAt) {
				tick(id, subject, now);
			}
		});
		this.isDueKnown = false;
	}

	private void tick(NodeId id, SubjectState subject, long now) {
		if (subject.firstLink == null) {
			subject.firstLink = this.links.to(id);
			subject.phi.touch(now);
			this.hasUnlinked |= subject.firstLink == null;
		}
		if (now >= subject.nextProbeAt) {
			probe(id, subject, now);
		}
		if (subject.inquiry == null && now >= inquiryAt(id, subject)) {
			inquire(id, subject, now);
		}
		conclude(id, subject, now);
		if (now >= alertAt(subject)) {
			alert(now);
		}
	}

	private void probe(NodeId id, SubjectState subject, long now) {
		if (now >= this.beatAt) {
			this.beatAt = now + this.interval - this.interval / 10
					+ this.membership.random.nextLong(this.interval / 5 + 1);
			this.confirmer = findConfirmer();
		}
		long neededAt = id.equals(this.confirmer) ? now : probeNeededAt(id, subject, now);
		subject.nextProbeAt = (neededAt > now && !subject.isPassive()) ? Math.min(neededAt, this.beatAt) : this.beatAt;
		if (neededAt <= now) {
			sendProbe(id, subject, now);
		}
	}

	/**
	 * Of two nodes that observe each other, the lower one sends the probes. The other one
	 * takes over when they stay away.
	 */
	private long probeNeededAt(NodeId id, SubjectState subject, long now) {
		Link link = this.links.openTo(id);
		if (link == null || subject.evidence != null) {
			return now;
		}
		boolean peerProbes = id.compareTo(this.membership.self) < 0;
		long rareProbeAt = subject.probedAt + (RARE_PROBE_BEATS + (peerProbes ? 2 : 0)) * this.interval;
		if (subject.isPassive()) {
			return rareProbeAt;
		}
		long grace = this.interval + this.interval / 2;
		long afterProbe = peerProbes ? link.probedAt + grace : now;
		// until all have seen the state, the digests are compared with each beat
		long afterVote = this.membership.seen().isComplete() ? Math.min(subject.votedAt() + grace, rareProbeAt) : now;
		return Math.max(afterProbe, afterVote);
	}

	/**
	 * A role leader needs its state confirmed, and only the answer to an own probe proves
	 * that the confirmation is recent. So a member with a role always probes the highest
	 * subject that owes it no answer, an active one if it can. Most members probe that
	 * one anyway.
	 */
	private @Nullable NodeId findConfirmer() {
		if (this.membership.settings.roles().isEmpty()) {
			return null;
		}
		return this.subjects.entrySet()
			.stream()
			.filter((entry) -> entry.getValue().awaitedProbe == 0 && this.links.openTo(entry.getKey()) != null)
			.max(Comparator.comparing((Map.Entry<NodeId, SubjectState> entry) -> !entry.getValue().isPassive())
				.thenComparing(Map.Entry::getKey))
			.map(Map.Entry::getKey)
			.orElse(null);
	}

	private void sendProbe(NodeId id, SubjectState subject, long now) {
		subject.onAsked(now);
		if (now - subject.phi.last() > this.interval + this.health.acceptablePause()) {
			subject.onNoAnswer();
		}
		Link link = this.links.to(id);
		if (link == null) {
			return;
		}
		if (subject.evidence != null
				&& now - Math.max(subject.phi.last(), link.createdAt) > staleAfter(link, subject)) {
			subject.repeatedDials += link.open ? 0 : 1;
			this.links.close(link, "no answer");
			this.links.dial(id, now, now);
		}
		else if (link.open) {
			subject.unansweredSince = (subject.awaitedProbe != 0) ? subject.unansweredSince : now;
			subject.awaitedProbe = ++this.sequence;
			subject.probedAt = now;
			this.links.send(link, new Frame.Probe(subject.awaitedProbe, this.membership.tables().digest()));
		}
	}

	/** Each repeated dial waits longer, so that a slow subject can answer one. */
	private long staleAfter(Link link, SubjectState subject) {
		return this.membership.timing
			.stretch(STALE_LINK.baseMs() + (link.open ? 0 : subject.repeatedDials * this.interval));
	}

	private void inquire(NodeId id, SubjectState subject, long now) {
		if (!this.health.mayStartAccusation() && accusers(id) == 0 && !subject.refuses()) {
			subject.inquireAfter = now + Pacing.RECHECK.ms();
			return;
		}
		if (now < guardedUntil(subject) && !this.indirectProbes.hasHelper(id, now)) {
			// The inquiry would end at once, with what this node knew before its pause.
			subject.inquireAfter = Math.min(now + Pacing.RECHECK.ms(), guardedUntil(subject));
			return;
		}
		subject.inquireAfter = now + INQUIRY_PAUSE_MS;
		subject.inquiry = this.indirectProbes.open(id, subject.refuses(), now);
		if (subject.proof == null) {
			sendProbe(id, subject, now);
		}
	}

	/** Publishes the finding of the inquiry about a subject, if there is one. */
	private void conclude(NodeId id, SubjectState subject, long now) {
		IndirectProbes.Inquiry inquiry = subject.inquiry;
		Evidence finding = (inquiry != null) ? inquiry.finding(now) : null;
		if (inquiry == null || finding == null || now < findingAt(id, subject, inquiry)) {
			return;
		}
		subject.inquiry = null;
		this.indirectProbes.close(id);
		if (inquiry.isUnanswered()) {
			this.health.onUnansweredInquiry(now);
		}
		subject.onFinding(finding, now);
		subject.nextProbeAt = now + this.interval;
		publish();
	}

	/**
	 * When the silence of a subject is worth an alert. It is not if a row has changed
	 * since its last frame, as all its observers then wait for it already.
	 */
	private long alertAt(SubjectState subject) {
		if (!this.hasPassive || !subject.hasAnswered || subject.evidence != null
				|| this.rowsChangedAt > subject.phi.last()) {
			return Long.MAX_VALUE;
		}
		long usual = this.membership.timing.configured(this.settings.acceptablePause().toMillis());
		long overdue = subject.suspicionAt(this.health.acceptablePause() - usual + usual / OVERDUE_DIVISOR);
		return Math.max(Math.max(overdue, this.rowsChangedAt + ALERT_PAUSE_BEATS * this.interval),
				this.health.quietUntil());
	}

	private void alert(long now) {
		this.rowsChangedAt = now;
		ObservationRow row = this.membership.tables().row(this.membership.self);
		this.membership.updateObservations(row.next(row.subjects()));
	}

	/** When the next inquiry about the subject starts. */
	private long inquiryAt(NodeId id, SubjectState subject) {
		if (subject.refuses() && subject.canBeAccusedOfMore()) {
			return Math.max(subject.inquireAfter, Math.min(this.health.caughtUpAt(), confirmAt(subject)));
		}
		if (subject.isAccused()) {
			// Another inquiry is useful only if it can find stronger evidence.
			return subject.canBeAccusedOfMore() ? Math.max(subject.inquireAfter, this.health.quietUntil())
					: Long.MAX_VALUE;
		}
		long pause = this.health.acceptablePause();
		long silent = subject.suspicionAt(pause) - Math.min(this.membership.timing.of(INQUIRY_LEAD), pause / 4);
		long earliest = silent;
		if (subject.proof != null || subject.orphaned) {
			earliest = subject.inquireAfter;
		}
		else if (isConnecting(id, subject)) {
			earliest = Math.max(silent, subject.phi.last() + this.membership.timing.of(FIRST_DIAL));
		}
		else if (subject.awaitedProbe != 0 && subject.phi.last() <= subject.unansweredSince && isDisputed(id)) {
			Link link = this.links.to(id);
			earliest = Math.max(subject.unansweredSince, (link != null) ? link.createdAt : 0)
					+ this.membership.timing.of(DISPUTED_TIMEOUT);
		}
		earliest = Math.min(Math.max(earliest, this.health.quietUntil()), confirmAt(subject));
		return Math.max(earliest, subject.inquireAfter);
	}

	/** Until when the last pause holds up an inquiry that no helper answers. */
	private long guardedUntil(SubjectState subject) {
		return subject.refuses() ? this.health.caughtUpAt() : this.health.quietUntil();
	}

	/** From when no pause of this node holds up an inquiry that a helper answers. */
	private long confirmAt(SubjectState subject) {
		return subject.silentInDisputeAt(this.membership.timing.onBehalf(DISPUTE_LIMIT));
	}

	/** Whether the first dial to a new subject has neither succeeded nor failed. */
	private boolean isConnecting(NodeId id, SubjectState subject) {
		Link link = this.links.to(id);
		return !subject.hasAnswered && link != null && !link.open && link.equals(subject.firstLink);
	}

	/** The earliest time of a finding. Before that, the silence may still end. */
	private long findingAt(NodeId id, SubjectState subject, IndirectProbes.Inquiry inquiry) {
		boolean sure = subject.proof != null || subject.orphaned || subject.isAccused() || isDisputed(id);
		long earliest = sure ? subject.phi.last() : subject.suspicionAt(this.health.acceptablePause());
		if (inquiry.isUnanswered()) {
			// After a pause, only an answer shows that this node receives again.
			return Math.max(earliest, guardedUntil(subject) + this.indirectProbes.timeout(subject.refuses()));
		}
		return earliest;
	}

	private long accusers(NodeId id) {
		return this.membership.tables().rows().stream().filter((row) -> row.accuses(id)).count();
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
				subject.dueAt = Math.min(Math.min(subject.nextProbeAt, alertAt(subject)), (inquiry != null)
						? Math.max(inquiry.concludesAt(), findingAt(id, subject, inquiry)) : inquiryAt(id, subject));
				this.dueAt = Math.min(this.dueAt, subject.dueAt);
			});
		}
		return this.dueAt;
	}

}
