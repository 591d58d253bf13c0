package io.clusterboot.internal.topics;

/**
 * A message that is encoded and checked, so that it can be published later.
 */
public final class PreparedMessage {

	final byte[] bytes;

	PreparedMessage(byte[] bytes) {
		this.bytes = bytes;
	}

}
