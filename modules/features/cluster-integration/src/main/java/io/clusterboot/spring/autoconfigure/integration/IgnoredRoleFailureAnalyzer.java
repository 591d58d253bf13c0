package io.clusterboot.spring.autoconfigure.integration;

import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.spring.integration.IgnoredRoleException;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/**
 * An {@link AbstractFailureAnalyzer} for a {@code @Role} without effect.
 */
class IgnoredRoleFailureAnalyzer extends AbstractFailureAnalyzer<IgnoredRoleException> {

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, IgnoredRoleException cause) {
		return new FailureAnalysis(Printable.of(cause.getProblem()), Printable.of(cause.getAction()), cause);
	}

}
