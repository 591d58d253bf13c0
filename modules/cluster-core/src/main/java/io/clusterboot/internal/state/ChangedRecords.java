package io.clusterboot.internal.state;

import java.util.List;

/**
 * The current records for a list of changes, cached because most links send the same
 * ones.
 *
 * @param changes the changes, in order
 * @param all the union of the changes
 * @param delta the records
 * @param maxBytes the maximum size of the encoded records
 */
public record ChangedRecords(List<Tables.Changes> changes, Tables.Changes all, Delta delta, int maxBytes) {

	/** Whether the changes are the same objects. */
	boolean isFor(List<Tables.Changes> others) {
		if (this.changes.size() != others.size()) {
			return false;
		}
		for (int i = 0; i < others.size(); i++) {
			if (this.changes.get(i) != others.get(i)) {
				return false;
			}
		}
		return true;
	}

}
