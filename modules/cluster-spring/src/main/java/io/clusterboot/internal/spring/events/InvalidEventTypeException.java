package io.clusterboot.internal.spring.events;

import io.clusterboot.spring.ClusterWide;
import org.jspecify.annotations.Nullable;

/** The events of a {@link ClusterWide @ClusterWide} type cannot reach other members. */
@SuppressWarnings("serial")
public final class InvalidEventTypeException extends IllegalStateException {

	private final String description;

	private final String action;

	InvalidEventTypeException(Class<?> type, String problem, String action) {
		this(type, problem, action, null);
	}

	/**
	 * Creates the exception.
	 * @param problem a sentence about the type, without its subject
	 */
	InvalidEventTypeException(Class<?> type, String problem, String action, @Nullable Throwable cause) {
		super(cause);
		this.description = "The @ClusterWide event %s %s.".formatted(type.getName(), problem);
		this.action = action + ".";
	}

	@Override
	public String getMessage() {
		return this.description + " " + this.action;
	}

	public String getDescription() {
		return this.description;
	}

	public String getAction() {
		return this.action;
	}

}
