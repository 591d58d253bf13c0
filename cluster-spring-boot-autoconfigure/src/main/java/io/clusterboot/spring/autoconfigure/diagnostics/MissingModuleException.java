package io.clusterboot.spring.autoconfigure.diagnostics;

import io.clusterboot.ClusterException;
import io.clusterboot.internal.logging.Printable;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Thrown if an application uses a feature whose module it has excluded. */
final class MissingModuleException extends ClusterException {

	private static final long serialVersionUID = 1L;

	private final String problem;

	private final String action;

	/**
	 * Creates the exception.
	 * @param use what needs the module
	 * @param alternative what else the user can do
	 */
	MissingModuleException(String use, String module, String alternative) {
		super(use + " " + describe(module) + ". " + remedy(module, alternative));
		this.problem = use + " " + describe(module) + ".";
		this.action = remedy(module, alternative) + ".";
	}

	static String describe(String module) {
		return "needs the module " + module + ", which is not on the class path";
	}

	static String remedy(String module, String alternative) {
		return "Add the dependency io.clusterboot:" + module + ", or " + alternative;
	}

	/** {@link AbstractFailureAnalyzer} for this exception. */
	static final class Analyzer extends AbstractFailureAnalyzer<MissingModuleException> {

		@Override
		protected FailureAnalysis analyze(Throwable rootFailure, MissingModuleException cause) {
			return new FailureAnalysis(Printable.of(cause.problem), cause.action, cause);
		}

	}

}
