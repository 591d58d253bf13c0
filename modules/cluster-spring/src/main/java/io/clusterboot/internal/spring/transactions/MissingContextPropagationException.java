package io.clusterboot.internal.spring.transactions;

/** A feature cannot find reactive transactions, because a library is absent. */
@SuppressWarnings("serial")
public final class MissingContextPropagationException extends IllegalStateException {

	/** What the user must do. */
	public static final String ACTION = "Add the dependency io.micrometer:context-propagation, or do not exclude it "
			+ "from the starter.";

	private final String description;

	MissingContextPropagationException(String feature) {
		this.description = "The application has reactive transactions and uses " + feature
				+ ", which cannot wait for a commit without Reactor's context propagation.";
	}

	@Override
	public String getMessage() {
		return this.description + " " + ACTION;
	}

	public String getDescription() {
		return this.description;
	}

}
