package io.clusterboot.internal.splits;

import io.clusterboot.Member;
import io.clusterboot.internal.splits.Outsider.Origin;
import io.clusterboot.internal.splits.Outsider.Signs;
import io.clusterboot.internal.splits.Reply.Answer;
import io.clusterboot.internal.splits.Viewpoint.Position;
import io.clusterboot.internal.time.OutsiderTimes;

/**
 * The rule for when a node that {@link CacheRule#mayRun may run} makes a split: it runs,
 * and the two nodes cannot meet. A node that starts, answers or accepts connections is
 * merely slow, until it has been outside for longer than a start takes. That does not
 * hold for a lost member from which not one byte arrives, unless its row would show that
 * it runs, or a crash or a freeze is more likely.
 * <p>
 * A split ends with an answer, with evidence that the process has ended, or when the node
 * no longer counts.
 */
final class AlarmRule {

	private AlarmRule() {
	}

	static boolean isSplit(Outsider node, Viewpoint view) {
		OutsiderTimes times = view.times();
		// Nothing suggests that a node should be there.
		if (!node.isNamed() || node.origin() == Origin.EXCUSED || node.isOnlyListed()) {
			return false;
		}
		// An accepted connection is no answer, and neither is a call that has not ended.
		if (node.isSplit() && (node.answer().onlyAccepts() || node.answer() == Answer.NONE)) {
			return true;
		}
		// One sign of life may be the last one before a crash.
		Signs signs = node.signs();
		boolean proven = signs.last() > node.since() && signs.last() - signs.first() >= times.signsSpanMs();
		if (!proven && hasStopped(node, view)) {
			return false;
		}
		// It may have restarted, and needs time to merge.
		if (node.origin() == Origin.RETURNED && view.age(node.since()) < times.meetMs()) {
			return false;
		}
		// Slowness no longer explains it.
		if (node.counts() && view.age(node.standing().outsideSince()) >= times.startMs()) {
			return true;
		}
		// Without a row, a member that is cut off cannot prove that it runs.
		boolean presumed = node.isLost() && !(node.hadRow() && view.readsRows());
		boolean sendsNothing = (node.answer() == Answer.NONE && !view.awaitsCalls())
				|| (node.answer() == Answer.MUTE && node.origin() == Origin.LOST);
		boolean apart = node.answer().keepsApart() ? proven || presumed : presumed && sendsNothing;
		return apart && view.age(node.since()) >= times.meetMs();
	}

	/** Whether a crash or a freeze is the likely reason why a member shows no life. */
	private static boolean hasStopped(Outsider node, Viewpoint view) {
		if (!node.isLost()) {
			return false;
		}
		// One failed lookup does not outweigh the last one, nor a row that has stopped.
		if (node.hadRow()) {
			return view.age(view.rowsReadAt()) < view.times().meetMs()
					|| view.rowsReadAt() - node.signs().last() > view.times().missedRenewalMs();
		}
		// On loopback, the kernel accepts connections for a frozen process. If a proxy
		// does so for a running one, the side without a leader raises the alarm.
		if (node.address().isLoopback() && node.answer().mayBeSlow()) {
			return view.position() == Position.PRIMARY;
		}
		// If a firewall refuses in its name, the side without a leader raises the alarm.
		// The sidecar of a crashed process is mute before it gives up.
		Member member = node.past().member();
		boolean lighthouse = member != null && member.hasRole(SplitWatch.LIGHTHOUSE_ROLE);
		return view.position() == Position.PRIMARY && (!node.has(Mention.VOTER) || lighthouse)
				&& (node.answer() == Answer.REFUSES || node.answer() == Answer.GIVES_UP
						|| node.answer() == Answer.MUTE);
	}

	/**
	 * Whether a listed address has long been silent, and has never answered. Unless rows
	 * would show it, a node may run there behind a closed port.
	 */
	static boolean isSilentContactPoint(Outsider node, Viewpoint view) {
		return node.has(Mention.LISTED) && node.isOnlyListed() && node.answer() == Answer.SILENT && !view.readsRows()
				&& view.age(node.since()) >= view.times().startMs();
	}

	static Cause cause(Outsider node) {
		if (node.answer() == Answer.SILENT || (node.answer() == Answer.NONE && node.isLost())) {
			return Cause.SILENCE;
		}
		return node.answer().keepsApart() ? Cause.REFUSAL : Cause.SLOWNESS;
	}

	/** Why the nodes of a split do not meet, with the strongest evidence last. */
	enum Cause {

		/** They may only be slow. */
		SLOWNESS,

		/** Connections time out. */
		SILENCE,

		/** Connections or requests are refused. */
		REFUSAL

	}

}
