package io.clusterboot.spring.autoconfigure.report;

import io.clusterboot.internal.spring.report.LocalItemsException;
import io.clusterboot.internal.spring.report.ReplicaReport;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** An {@link AbstractFailureAnalyzer} for a strict replica report with open items. */
class LocalItemsFailureAnalyzer extends AbstractFailureAnalyzer<LocalItemsException> {

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, LocalItemsException cause) {
		return new FailureAnalysis(cause.getMessage(),
				"Mend each item, or add its id to " + ReplicaReport.ACCEPTED + " if it is intended.", cause);
	}

}
