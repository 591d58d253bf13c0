package io.clusterboot.internal.splits;

import io.clusterboot.internal.splits.Outsider.Origin;

/**
 * The rule for which nodes a starting node waits for, instead of forming a group.
 * {@code joining.Awaited} limits that wait.
 */
final class JoinRule {

	private JoinRule() {
	}

	static boolean isWorthWaitingFor(Outsider node, Viewpoint view) {
		return node.origin() != Origin.EXCUSED && switch (node.answer()) {
			case STARTING, MEMBER -> true;
			// A frozen process also accepts connections, but its row or its lease stops.
			case SLOW, MUTE -> view.readsRows() ? node.has(Mention.RENEWED) : !node.has(Mention.IN_LEASE);
			// A row outlasts a crash.
			case NONE, NOT_YET, SILENT -> node.has(Mention.RENEWED) && node.has(Mention.AFTER_LEASE);
			case FOREIGN, DISTRUSTS, REFUSES, GIVES_UP -> false;
		};
	}

}
