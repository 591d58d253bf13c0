package io.clusterboot.internal.history;

import java.time.Instant;

import io.clusterboot.HistoryEntry;
import io.clusterboot.NodeAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link HistoryEntryType}.
 */
class HistoryEntryTypeTests {

	@ParameterizedTest
	@CsvSource({ "JOINED, joined", "WEAKLY_UP, weakly-up", "UP, up", "LEAVING, leaving", "EXITING, exiting",
			"REMOVED, removed", "UNREACHABLE, unreachable", "REACHABLE, reachable", "DOWNED, downed",
			"REJECTED, rejected", "LEADER, leader", "PRIMARY_LOST, primary-lost", "PRIMARY_GAINED, primary-gained",
			"FOREIGN_CLUSTER, foreign-cluster", "OWNER, owner", "COMMAND, command", "ENDED, ended" })
	void keepsTheReleasedNames(HistoryEntryType type, String name) {
		assertThat(type.externalName()).isEqualTo(name);
		assertThat(HistoryEntryType.of(entry(name))).hasValue(type);
	}

	@Test
	void namesAreUnique() {
		assertThat(HistoryEntryType.values()).extracting(HistoryEntryType::externalName).doesNotHaveDuplicates();
	}

	@Test
	void anEntryOfALaterVersionHasNoType() {
		assertThat(HistoryEntryType.of(entry("of-a-later-version"))).isEmpty();
	}

	private static HistoryEntry entry(String type) {
		return new HistoryEntry(Instant.EPOCH, type, "a:1", "message", new NodeAddress("b", 1));
	}

}
