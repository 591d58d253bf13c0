package io.clusterboot;

/**
 * Thrown when a string is not a valid {@link NodeAddress}.
 */
public final class InvalidAddressException extends ClusterException {

	private final String value;

	/**
	 * Creates an exception.
	 * @param value the invalid string
	 * @param reason what is wrong and what is expected
	 */
	public InvalidAddressException(String value, String reason) {
		super("'" + value + "' is not a valid address: " + reason);
		this.value = value;
	}

	/** Returns the string that is not an address. */
	public String value() {
		return this.value;
	}

}
