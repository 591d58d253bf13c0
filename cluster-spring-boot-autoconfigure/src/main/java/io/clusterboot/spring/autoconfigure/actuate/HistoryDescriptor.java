package io.clusterboot.spring.autoconfigure.actuate;

import java.util.List;

import io.clusterboot.HistoryEntry;
import io.clusterboot.internal.logging.CredentialMask;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * A description of the history for serialization to JSON.
 *
 * @param entries the entries, the oldest first
 */
record HistoryDescriptor(List<Entry> entries) implements OperationResponseBody {

	static HistoryDescriptor of(List<HistoryEntry> history) {
		return new HistoryDescriptor(history.stream()
			.map((entry) -> new Entry(entry.time().toString(), entry.type(), entry.node(),
					CredentialMask.inText(entry.message()), entry.recordedBy().toString()))
			.toList());
	}

	/** See {@link HistoryEntry}. */
	record Entry(String time, String type, String node, String message, String recordedBy) {
	}

}
