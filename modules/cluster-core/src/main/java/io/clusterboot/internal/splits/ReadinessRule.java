package io.clusterboot.internal.splits;

import io.clusterboot.internal.splits.Outsider.Origin;
import io.clusterboot.internal.splits.Reply.Answer;
import io.clusterboot.internal.splits.Viewpoint.Position;

/**
 * The rule for which nodes a new node has to meet before it becomes ready. It applies
 * until that node is first in the primary group.
 */
final class ReadinessRule {

	private ReadinessRule() {
	}

	static boolean mustMeet(Outsider node, Viewpoint view) {
		return (view.position() == Position.SEARCHING && isAboutToAdmit(node, view)) || wouldBeSplit(node, view);
	}

	/** Whether this node waits to join a cluster there. Requests would fail meanwhile. */
	private static boolean isAboutToAdmit(Outsider node, Viewpoint view) {
		// This node forms no group next to such a lease, whatever its calls show.
		if (node.has(Mention.IN_RUNNING_LEASE)) {
			return true;
		}
		boolean onTheWay = node.answer() == Answer.MEMBER || node.answer() == Answer.NOT_YET
				|| node.answer().mayBeSlow();
		// A proxy also accepts for a node that starts only when this one is ready.
		long limitMs = node.hasShownLife() ? view.times().startMs() : view.times().answersMs();
		return onTheWay && node.origin() != Origin.EXCUSED && view.age(node.quietSince()) < limitMs;
	}

	/** Whether a rollout would replace a working cluster with a split one. */
	private static boolean wouldBeSplit(Outsider node, Viewpoint view) {
		boolean writes = node.has(Mention.HOLDER) || node.has(Mention.RENEWED);
		return node.counts() && switch (node.answer()) {
			// Both may wait for a seed node that a platform starts only when they are
			// ready.
			case STARTING -> false;
			// If its row has stopped, the address may belong to another cluster by now.
			case DISTRUSTS -> writes || !node.has(Mention.ROW);
			// The first call may still show another secret.
			case NONE -> writes || view.age(node.since()) < view.times().callMs();
			case MEMBER, NOT_YET, SLOW, MUTE, FOREIGN, SILENT, REFUSES, GIVES_UP -> writes;
		};
	}

}
