package io.clusterboot.internal.ownership;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * The name under which the members know a lock.
 *
 * @param text the name
 */
public record LockName(String text) {

	/** Returns the name that an application has chosen, if it is valid. */
	static LockName checked(String name) {
		KeyNames.check(name);
		return new LockName(name);
	}

	/**
	 * Returns the name for any key of another library. A key that is too long is cut, and
	 * gets its hash. The result is longer than all keys that remain as they are, so it
	 * equals none of them. Members of all versions must derive the same name.
	 */
	public static LockName ofKey(String key) {
		if (key.length() <= KeyNames.MAX_LENGTH) {
			return new LockName(key);
		}
		return new LockName(key.substring(0, KeyNames.MAX_LENGTH) + "#" + hash(key));
	}

	/** Hashes the characters, because an encoder replaces those that are malformed. */
	private static String hash(String key) {
		ByteBuffer bytes = ByteBuffer.allocate(Character.BYTES * key.length());
		bytes.asCharBuffer().put(key);
		try {
			return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes.array()));
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("Each Java runtime has SHA-256", ex);
		}
	}

	@Override
	public String toString() {
		return this.text;
	}

}
