package io.clusterboot.internal.ownership;

/** Checks the names of keys and locks. */
final class KeyNames {

	static final int MAX_LENGTH = 255;

	private KeyNames() {
	}

	static void check(String name) {
		if (name.isBlank() || name.length() > MAX_LENGTH) {
			throw new IllegalArgumentException(
					"The name of a key or lock must have between 1 and " + MAX_LENGTH + " characters");
		}
	}

}
