package io.clusterboot.spring.autoconfigure.actuate;

import java.util.List;

import io.clusterboot.internal.spring.endpoint.Harmless;
import io.clusterboot.internal.spring.report.ReplicaReport;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * A description of a {@link ReplicaReport}, for serialization to JSON. Tools rely on the
 * names, also on those of a group, so they must not change.
 */
record ReplicaReportDescriptor(@Harmless List<ReplicaReport.Group> open, @Harmless List<String> accepted,
		@Harmless List<String> unmatched, @Harmless List<ReplicaReport.Group> hints,
		@Harmless String unseen) implements OperationResponseBody {

	static ReplicaReportDescriptor of(ReplicaReport report) {
		return new ReplicaReportDescriptor(report.open(), report.accepted(), report.unmatched(), report.hints(),
				ReplicaReport.UNSEEN);
	}

}
