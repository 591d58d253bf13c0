package io.clusterboot.internal.spring.ownership;

import io.clusterboot.spring.OnOneMember;

/**
 * An {@link OnOneMember @OnOneMember} or a named task cannot keep its work to one member.
 */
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
		this("@OnOneMember on " + place + " " + problem, action);
	}

	private UnguardedAnnotationException(String problem, String action) {
		super(problem + ". " + action);
		this.problem = problem + ".";
		this.action = action + ".";
	}

	static UnguardedAnnotationException ofTask(String name, String problem, String action) {
		return new UnguardedAnnotationException("The task '" + name + "' " + problem, action);
	}

	public String getProblem() {
		return this.problem;
	}

	public String getAction() {
		return this.action;
	}

}
