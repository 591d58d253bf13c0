package io.clusterboot.internal.node;

import io.clusterboot.Evidence;
import io.clusterboot.internal.detection.LateAnswers;
import io.clusterboot.internal.detection.PhiAccrual;
import io.clusterboot.internal.time.Pacing;
import io.clusterboot.settings.FailureDetectorSettings;
import org.jspecify.annotations.Nullable;

/**
 * The state of the {@link FailureDetector} for one subject. An active subject sends
 * heartbeats, so its silence is suspicious. A passive one is suspicious only if it leaves
 * a probe or gossip unanswered. Times are monotonic ms.
 */
final class SubjectState {

	/** Consecutive answered probes that clear a subject which does not flap. */
	private static final int CLEARING_PROBES = 2;

	/**
	 * Each accusation within a minute of the last one requires another answered probe, up
	 * to this number.
	 */
	private static final int MAX_FLAPS = 6;

	private static final long FLAP_MEMORY_MS = Pacing.MEMORY.ms();

	private static final long NEVER = Long.MIN_VALUE / 2;

	final PhiAccrual phi;

	private final LateAnswers lateAnswers;

	private final long interval;

	private Pace pace = Pace.EACH_BEAT;

	/** Since when it has owed any frame; MAX_VALUE if it owes none. */
	private long askedAt = Long.MAX_VALUE;

	/** The same, but pauses of this node do not move it. */
	private long firstAskedAt = Long.MAX_VALUE;

	/** When either side last sent a probe, which compares the digests. */
	long probedAt = NEVER;

	/** When it last sent a vote or asked for one. */
	private long votedAt = NEVER;

	/** The finding of the last inquiry; null if the subject is not accused. */
	@Nullable Evidence evidence;

	IndirectProbes.@Nullable Inquiry inquiry;

	/**
	 * What is certain without a probe: CRASHED if its host refuses connections, and
	 * UNREACHABLE if another incarnation answers there, as its process may still run.
	 * Null for nothing.
	 */
	@Nullable Evidence proof;

	/** Null until there has been a link. Without one, silence has no meaning. */
	@Nullable Link firstLink;

	/** Whether a frame has arrived from it since this node started to observe it. */
	boolean hasAnswered;

	/** Whether it has not answered yet and its other observers are unreachable. */
	boolean orphaned;

	/**
	 * Whether there are late answers that excuse nothing, as several observers accuse it
	 * or this node reports several subjects.
	 */
	boolean ignoresLateAnswers;

	long nextProbeAt;

	/** When it needs a probe, an inquiry or a conclusion. */
	long dueAt;

	/** The sequence number of the unanswered probe; 0 for none. */
	long awaitedProbe;

	/** When the first of the unanswered probes was sent. */
	long unansweredSince;

	/** The earliest time of the next inquiry. */
	long inquireAfter;

	/** Since when its observers have disagreed about it; MAX_VALUE if they do not. */
	private long disputedSince = Long.MAX_VALUE;

	/** How many dials this node has given up since the last frame of the subject. */
	int repeatedDials;

	private int answeredProbes;

	private int flaps;

	private long accusedAt = NEVER;

	SubjectState(FailureDetectorSettings settings, LateAnswers lateAnswers, long now) {
		this.lateAnswers = lateAnswers;
		this.phi = new PhiAccrual(settings, now);
		this.interval = settings.heartbeatInterval().toMillis();
		this.nextProbeAt = now;
	}

	void setPace(Pace pace, long now) {
		if (isPassive() && pace != Pace.RARELY) {
			this.phi.resume(owesAnswer() ? this.askedAt - this.interval : now);
		}
		this.pace = pace;
	}

	/** A subject is active until its first answer, and while it is reported. */
	boolean isPassive() {
		return this.pace == Pace.RARELY && this.hasAnswered && this.evidence == null;
	}

	/** This node has sent a frame that the subject answers, or has no link for it. */
	void onAsked(long now) {
		this.askedAt = Math.min(this.askedAt, now);
		this.firstAskedAt = Math.min(this.firstAskedAt, now);
	}

	void setDisputed(boolean disputed, long now) {
		this.disputedSince = disputed ? Math.min(this.disputedSince, now) : Long.MAX_VALUE;
	}

	/** When it has owed an answer for a time during a dispute; MAX_VALUE for never. */
	long silentInDisputeAt(long millis) {
		long since = Math.max(this.disputedSince, this.firstAskedAt);
		return (since != Long.MAX_VALUE) ? since + millis : since;
	}

	boolean owesAnswer() {
		return this.askedAt != Long.MAX_VALUE;
	}

	/** Whether a heartbeat or an answer is later than expected by more than a time. */
	boolean isLateBy(long millis, long now) {
		return now - millis > (isPassive() ? this.askedAt : this.phi.last() + this.interval);
	}

	void onFrame(long now) {
		if (owesAnswer() && this.hasAnswered && this.evidence == null) {
			this.lateAnswers.onAnswer(now - this.askedAt, now);
		}
		this.phi.touch(now);
		this.askedAt = Long.MAX_VALUE;
		this.firstAskedAt = Long.MAX_VALUE;
		this.proof = null;
		this.orphaned = false;
		this.hasAnswered = true;
		this.repeatedDials = 0;
	}

	/** It has sent a probe or answered one. */
	void onHeartbeat(long now) {
		this.probedAt = now;
		if (this.pace != Pace.RARELY) {
			this.phi.heartbeat(now);
		}
	}

	void onVote(long now) {
		if (this.pace == Pace.UNLESS_VOTING) {
			this.votedAt = now;
			this.phi.replaceHeartbeat(now);
		}
	}

	/** When a vote last replaced a heartbeat. */
	long votedAt() {
		return (this.pace == Pace.UNLESS_VOTING) ? this.votedAt : NEVER;
	}

	/**
	 * A pause of this node is no silence of the subject.
	 * @param keepsInquiry whether a running inquiry is postponed instead of dropped
	 */
	void excludePause(long pause, boolean keepsInquiry, long now) {
		this.phi.excludePause(pause, now);
		if (owesAnswer()) {
			this.askedAt = Math.min(now, this.askedAt + pause);
		}
		if (this.inquiry != null && keepsInquiry) {
			this.inquiry.postpone(pause);
		}
		else {
			this.inquiry = null;
		}
		this.awaitedProbe = 0;
	}

	/** Unlike silence, a refusal is never due to the lateness of this node. */
	boolean refuses() {
		return this.proof == Evidence.CRASHED;
	}

	/** When its silence exceeds an acceptable pause; MAX_VALUE if it may be silent. */
	long suspicionAt(long pause) {
		if (!isPassive()) {
			return this.phi.suspicionAt(pause);
		}
		long wait = Math.max(pause, this.interval);
		return owesAnswer() ? this.askedAt + (this.ignoresLateAnswers ? wait : this.lateAnswers.extend(wait))
				: Long.MAX_VALUE;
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

	/** How often a subject is probed while all is well. */
	enum Pace {

		/** With each beat, which keeps the link to a subject that is no neighbour. */
		EACH_BEAT,

		/** With each beat, unless votes are exchanged with it. */
		UNLESS_VOTING,

		/** Only to compare the digests, and to find a bad link. */
		RARELY

	}

}
