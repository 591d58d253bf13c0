package io.clusterboot.internal.spring.report;

/** The replica report is strict, and has items that are not accepted. */
@SuppressWarnings("serial")
public final class LocalItemsException extends IllegalStateException {

	LocalItemsException(ReplicaReport report) {
		super("clusterboot.replica-report.strict is set, and these items are local to each replica:\n"
				+ report.describe());
	}

}
