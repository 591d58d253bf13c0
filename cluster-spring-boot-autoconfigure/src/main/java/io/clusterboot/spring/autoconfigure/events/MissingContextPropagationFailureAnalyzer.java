package io.clusterboot.spring.autoconfigure.events;

import io.clusterboot.internal.spring.transactions.MissingContextPropagationException;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/**
 * {@link AbstractFailureAnalyzer} for {@link MissingContextPropagationException}.
 */
class MissingContextPropagationFailureAnalyzer extends AbstractFailureAnalyzer<MissingContextPropagationException> {

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, MissingContextPropagationException cause) {
		return new FailureAnalysis(cause.getDescription(), MissingContextPropagationException.ACTION, cause);
	}

}
