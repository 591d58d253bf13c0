package io.clusterboot.internal.spring.entities;

import io.clusterboot.internal.logging.Printable;

/** A class or an interface cannot be an entity in this application. */
@SuppressWarnings("serial")
public final class InvalidEntityException extends IllegalArgumentException {

	private final String problem;

	private final String action;

	InvalidEntityException(Class<?> type, String problem, String action) {
		this("The entity " + type.getName() + " " + problem, action);
	}

	InvalidEntityException(String problem, String action) {
		super(Printable.of(problem + ". " + action));
		this.problem = Printable.of(problem + ".");
		this.action = Printable.of(action + ".");
	}

	public String getProblem() {
		return this.problem;
	}

	public String getAction() {
		return this.action;
	}

}
