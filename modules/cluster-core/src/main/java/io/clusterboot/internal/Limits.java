package io.clusterboot.internal;

import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * The limits that every node checks for the data that it sends and receives.
 */
public final class Limits {

	/** Maximum size of a frame in bytes. */
	public static final int FRAME_BYTES = 1024 * 1024;

	/** Maximum size of a Welcome in bytes: the full state of {@link #MEMBERS} members. */
	public static final int WELCOME_BYTES = 16 * 1024 * 1024;

	/** Maximum size of the metadata of a node on the wire; see {@link MetadataRoom}. */
	public static final int METADATA_BYTES = 4 * 1024;

	/** Maximum number of IP addresses that a member announces. */
	public static final int IP_ADDRESSES = 4;

	/** Maximum number of roles of a node. */
	public static final int ROLES = 32;

	/** Maximum length of a role, in bytes of UTF-8. */
	public static final int ROLE_BYTES = 64;

	/** Maximum number of members of a cluster. */
	public static final int MEMBERS = 20_000;

	/** Maximum number of seed nodes. */
	public static final int SEED_NODES = 100;

	/** Maximum length of a cluster name or application version, in characters. */
	public static final int NAME_LENGTH = 255;

	private Limits() {
	}

	/**
	 * Returns the size of metadata, which {@link #METADATA_BYTES} limits.
	 * @param metadata the metadata
	 * @return the bytes of its keys and values as UTF-8
	 */
	public static long metadataBytes(Map<String, String> metadata) {
		long bytes = 0;
		for (Map.Entry<String, String> entry : metadata.entrySet()) {
			bytes += entry.getKey().getBytes(StandardCharsets.UTF_8).length;
			bytes += entry.getValue().getBytes(StandardCharsets.UTF_8).length;
		}
		return bytes;
	}

	/**
	 * Returns whether a text is printed on a single line. This is required of cluster
	 * names, versions and roles, as they appear in logs.
	 * @param text the text
	 * @return true if it has no control characters and no line separators
	 */
	public static boolean isPrintable(String text) {
		// runs for each name in each frame, therefore without a stream
		for (int i = 0; i < text.length(); i++) {
			char c = text.charAt(i);
			if (Character.isISOControl(c) || c == 0x2028 || c == 0x2029) {
				return false;
			}
		}
		return true;
	}

}
