package io.clusterboot.internal.spring.integration;

/** Spring Integration ignores the {@code @Role} of a bean. */
@SuppressWarnings("serial")
public final class IgnoredRoleException extends IllegalStateException {

	private final String problem;

	private final String action;

	IgnoredRoleException(String bean, String role) {
		this.problem = "@Role(\"" + role + "\") on the bean '" + bean
				+ "' has no effect, so its work would run on each member. "
				+ "Spring Integration reads @Role only on a method with a messaging annotation, such as @ServiceActivator.";
		this.action = "Remove the annotation. Call setRole(\"" + role + "\") on the endpoint, or role(\"" + role
				+ "\") on the endpoints of a flow.";
	}

	@Override
	public String getMessage() {
		return this.problem + " " + this.action;
	}

	public String getProblem() {
		return this.problem;
	}

	public String getAction() {
		return this.action;
	}

}
