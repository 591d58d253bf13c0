package io.clusterboot.internal.stores.jdbc;

/**
 * Thrown if a database has answered, but can never be a witness or hold contact points.
 */
public final class UnsupportedDatabaseException extends IllegalStateException {

	UnsupportedDatabaseException(String message) {
		super(message);
	}

}
