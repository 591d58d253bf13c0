package io.clusterboot.simulator.invariant;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.Tables;
import org.jspecify.annotations.Nullable;

/**
 * Compares two member tables in one pass.
 */
final class MemberTableDiff {

	private MemberTableDiff() {
	}

	/**
	 * Reports the differences.
	 * @param before the previous tables
	 * @param after the new tables
	 * @param changed receives the previous record, or null for a new member, and the new
	 * record
	 * @param gone receives the records that are no longer live
	 */
	static void compare(Tables before, Tables after, BiConsumer<@Nullable MemberRecord, MemberRecord> changed,
			Consumer<MemberRecord> gone) {
		List<MemberRecord> older = before.members().live();
		List<MemberRecord> newer = after.members().live();
		int place = 0;
		for (MemberRecord record : newer) {
			if (place < older.size() && older.get(place) == record) {
				place++;
				continue;
			}
			while (place < older.size() && older.get(place).id().compareTo(record.id()) < 0) {
				gone.accept(older.get(place++));
			}
			boolean known = place < older.size() && older.get(place).id().equals(record.id());
			MemberRecord earlier = known ? older.get(place++) : null;
			if (earlier != record) {
				changed.accept(earlier, record);
			}
		}
		while (place < older.size()) {
			gone.accept(older.get(place++));
		}
	}

}
