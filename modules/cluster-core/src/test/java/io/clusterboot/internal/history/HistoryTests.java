package io.clusterboot.internal.history;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.clusterboot.HistoryEntry;
import io.clusterboot.NodeAddress;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link History}.
 */
class HistoryTests {

	private static final NodeAddress SELF = new NodeAddress("self", 1);

	private static final NodeAddress OTHER = new NodeAddress("other", 1);

	private Instant now = Instant.EPOCH;

	private final History history = new History(() -> SELF, () -> this.now);

	private final List<HistoryEntry> shared = new ArrayList<>();

	HistoryTests() {
		this.history.shareWith(this.shared::add);
	}

	@Test
	void keepsTheLastThousandEntries() {
		IntStream.range(0, 1005)
			.forEach((number) -> this.history.recordChange(HistoryEntryType.UP, OTHER, "change " + number));
		assertThat(this.history.entries()).hasSize(1000)
			.extracting(HistoryEntry::message)
			.startsWith("change 5")
			.endsWith("change 1004");
	}

	@Test
	void sharesDecisionsButNotChanges() {
		this.history.recordChange(HistoryEntryType.UP, OTHER, "change");
		this.history.recordDecision(HistoryEntryType.DOWNED, OTHER, "decision");
		assertThat(this.shared).extracting(HistoryEntry::message).containsExactly("decision");
	}

	@Test
	void listsAChangeOnceIfTwoMembersHaveRecordedIt() {
		this.history.recordChange(HistoryEntryType.UP, OTHER, "is UP");
		HistoryEntry own = this.history.entries().get(0);
		HistoryEntry earlier = new HistoryEntry(this.now.minusSeconds(3600), "up", "other:1", "is UP", OTHER);
		this.history.add(new HistoryEntry(this.now.plusSeconds(1), "up", "other:1", "is UP", OTHER));
		this.history.add(earlier);
		this.history.add(earlier);
		assertThat(this.history.entries()).containsExactly(earlier, own);
	}

	@Test
	void keepsAnEntryOfALaterVersion() {
		HistoryEntry entry = new HistoryEntry(this.now, "of-a-later-version", "other:1", "is new", OTHER);
		this.history.add(entry);
		assertThat(this.history.entries()).containsExactly(entry);
	}

	@Test
	void recordsARepeatedRejectionEveryTenMinutes() {
		for (int i = 0; i < 15 * 60; i++) {
			this.history.recordRejection("other:1", "wrong name");
			this.now = this.now.plusSeconds(1);
		}
		assertThat(this.shared).hasSize(2);
	}

	@Test
	void aFloodOfRejectionsDisplacesNoOtherEntry() {
		this.history.recordChange(HistoryEntryType.REMOVED, OTHER, "left");
		for (int i = 0; i < 3600; i++) {
			this.history.recordRejection("other:" + i, "wrong name");
			this.now = this.now.plusSeconds(1);
		}
		assertThat(this.history.entries()).hasSize(History.MAX_REJECTIONS + 1)
			.extracting(HistoryEntry::message)
			.startsWith("left");
		assertThat(this.shared).hasSize(60 * History.MAX_REJECTIONS_PER_MINUTE);
	}

	@Test
	void replacesControlCharactersThatAnotherNodeHasSent() {
		this.history.recordRejection("other:1", "a\tb\033[2J");
		assertThat(this.shared.get(0).message()).isEqualTo("other:1 was rejected: a b [2J");
	}

}
