package io.clusterboot.spring.autoconfigure.diagnostics;

import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.spring.ownership.UnguardedAnnotationException;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/**
 * An {@link AbstractFailureAnalyzer} for an {@code @OnOneMember} without a guard.
 */
class UnguardedAnnotationFailureAnalyzer extends AbstractFailureAnalyzer<UnguardedAnnotationException> {

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, UnguardedAnnotationException cause) {
		return new FailureAnalysis(Printable.of(cause.getProblem()), Printable.of(cause.getAction()), cause);
	}

}
