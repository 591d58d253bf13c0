package io.clusterboot.internal.spring.ownership;

import io.clusterboot.spring.OnOneMember;

/** An {@link OnOneMember @OnOneMember} cannot keep its work to one member. */
@SuppressWarnings("serial")
public final class UnguardedAnnotationException extends IllegalStateException {

	private final String problem;

	private final String action;

	/**
	 * Creates the exception.
	 * @param place the annotated class or method
	 * @param problem a sentence that begins with the annotation and its place, without
	 * these
	 */
	UnguardedAnnotationException(String place, String problem, String action) {
		super("@OnOneMember on " + place + " " + problem + ". " + action);
		this.problem = "@OnOneMember on " + place + " " + problem + ".";
		this.action = action + ".";
	}

	public String getProblem() {
		return this.problem;
	}

	public String getAction() {
		return this.action;
	}

}
