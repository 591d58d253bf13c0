package io.clusterboot.spring.autoconfigure.events;

import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.spring.events.InvalidEventTypeException;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/**
 * {@link AbstractFailureAnalyzer} for {@link InvalidEventTypeException}.
 */
class InvalidEventTypeFailureAnalyzer extends AbstractFailureAnalyzer<InvalidEventTypeException> {

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, InvalidEventTypeException cause) {
		return new FailureAnalysis(Printable.of(cause.getDescription()), Printable.of(cause.getAction()), cause);
	}

}
