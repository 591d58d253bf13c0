package io.clusterboot.spring.autoconfigure.entities;

import io.clusterboot.internal.spring.entities.InvalidEntityException;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** An {@link AbstractFailureAnalyzer} for an entity that cannot be hosted or called. */
class InvalidEntityFailureAnalyzer extends AbstractFailureAnalyzer<InvalidEntityException> {

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, InvalidEntityException cause) {
		return new FailureAnalysis(cause.getProblem(), cause.getAction(), cause);
	}

}
