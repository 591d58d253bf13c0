package io.clusterboot.spring.autoconfigure.actuate;

import java.util.List;

import io.clusterboot.internal.spring.report.ReplicaReport;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * A description of a {@link ReplicaReport}, for serialization to JSON. Tools rely on the
 * names, also on those of a group, so they must not change.
 */
record ReplicaReportDescriptor(List<ReplicaReport.Group> open, List<String> accepted, List<String> unmatched,
		List<ReplicaReport.Group> hints, String unseen) implements OperationResponseBody {

	static ReplicaReportDescriptor of(ReplicaReport report) {
		return new ReplicaReportDescriptor(report.open(), report.accepted(), report.unmatched(), report.hints(),
				ReplicaReport.UNSEEN);
	}

}
