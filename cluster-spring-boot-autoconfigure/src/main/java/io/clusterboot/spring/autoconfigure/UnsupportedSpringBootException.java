package io.clusterboot.spring.autoconfigure;

/**
 * Thrown if the application uses a version of Spring Boot that is too old.
 */
final class UnsupportedSpringBootException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	UnsupportedSpringBootException(String message) {
		super(message);
	}

}
