package io.clusterboot;

/**
 * Thrown when a text is not a {@link NodeAddress}.
 */
public final class InvalidAddressException extends ClusterException {

	private final String value;

	/**
	 * Creates an exception.
	 * @param value the text
	 * @param reason what is wrong and what is expected
	 */
	public InvalidAddressException(String value, String reason) {
		super("'" + value + "' is not a valid address: " + reason);
		this.value = value;
	}

	/** Returns the text that is not an address. */
	public String value() {
		return this.value;
	}

}
