package io.clusterboot;

/**
 * Thrown when a setting has a value that the cluster cannot work with.
 */
public final class InvalidSettingException extends ClusterException {

	private final String property;

	/**
	 * Creates an exception.
	 * @param property the name of the property, such as {@code clusterboot.port}
	 * @param reason what is wrong with its value and what is allowed
	 */
	public InvalidSettingException(String property, String reason) {
		super(property + ": " + reason);
		this.property = property;
	}

	/** Returns the name of the property, such as {@code clusterboot.port}. */
	public String property() {
		return this.property;
	}

}
