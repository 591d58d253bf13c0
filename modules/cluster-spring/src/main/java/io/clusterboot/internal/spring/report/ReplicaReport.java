package io.clusterboot.internal.spring.report;

import java.util.List;
import java.util.stream.Collectors;

import io.clusterboot.internal.logging.Printable;

/**
 * What is local to this replica.
 *
 * @param open the items that are not accepted
 * @param hints the {@link LocalItem#hint() hints} that are not accepted
 * @param accepted the ids of the others
 * @param unmatched the entries of the property that accept no item
 */
public record ReplicaReport(List<Group> open, List<Group> hints, List<String> accepted, List<String> unmatched) {

	/** The property that accepts items. */
	public static final String ACCEPTED = "clusterboot.replica-report.accepted";

	/** What no check can find, so that an empty report is not taken for a proof. */
	public static final String UNSEEN = "The report cannot see state in your own fields, local files, tasks that "
			+ "you pass to a scheduler or an executor yourself, and caches or limiters that are no beans.";

	/** Returns the open items, one line for each group. */
	public String describe() {
		return this.open.stream().map((group) -> "- " + group.describe()).collect(Collectors.joining("\n"))
				+ (this.unmatched.isEmpty() ? "" : "\nAccepted ids that match nothing: " + this.unmatched);
	}

	/** Items with the same consequence and remedy. */
	public record Group(List<String> ids, String consequence, String remedy) {

		private static final int MAX_NAMED = 50;

		String describe() {
			int more = this.ids.size() - MAX_NAMED;
			return Printable.of(this.ids.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
					+ ((more > 0) ? " and " + more + " more" : "") + ". " + this.consequence + " " + this.remedy);
		}

	}

}
