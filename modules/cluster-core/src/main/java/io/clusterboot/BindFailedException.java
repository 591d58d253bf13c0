package io.clusterboot;

/**
 * Thrown when the cluster port cannot be bound.
 */
public final class BindFailedException extends ClusterException {

	private final String bindHost;

	private final int port;

	/**
	 * Creates the exception.
	 * @param bindHost the host to listen on
	 * @param port the port to listen on
	 * @param message the detail message
	 * @param cause the cause
	 */
	public BindFailedException(String bindHost, int port, String message, Throwable cause) {
		super(message, cause);
		this.bindHost = bindHost;
		this.port = port;
	}

	/** Returns the host to listen on. */
	public String bindHost() {
		return this.bindHost;
	}

	/** Returns the port to listen on. */
	public int port() {
		return this.port;
	}

}
