package io.clusterboot.spring.autoconfigure.actuate;

import java.util.List;
import java.util.stream.Stream;

import io.clusterboot.HistoryEntry;
import io.clusterboot.internal.history.HistoryEntryType;
import io.clusterboot.internal.spring.endpoint.Harmless;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * A description of the history for serialization to JSON.
 *
 * @param entries the entries, the oldest first
 */
record HistoryDescriptor(List<Entry> entries) implements OperationResponseBody {

	static HistoryDescriptor of(List<HistoryEntry> history) {
		return new HistoryDescriptor(history.stream()
			.map((entry) -> new Entry(entry.time().toString(), entry.type(), entry.node(), entry.message(),
					entry.recordedBy().toString()))
			.toList());
	}

	/** The reason why a membership has ended may be an exception. */
	static String harmlessMessage(String type, String message) {
		boolean harmless = Stream.of(HistoryEntryType.values())
			.anyMatch((known) -> known != HistoryEntryType.ENDED && known.externalName().equals(type));
		return harmless ? message : HiddenValues.HIDDEN;
	}

	/** See {@link HistoryEntry}. */
	record Entry(@Harmless String time, @Harmless String type, @Harmless String node, String message,
			@Harmless String recordedBy) {
	}

}
