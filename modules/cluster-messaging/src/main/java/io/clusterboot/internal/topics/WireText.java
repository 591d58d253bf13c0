package io.clusterboot.internal.topics;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Text in frames and messages: two bytes for its length, then UTF-8.
 */
final class WireText {

	private static final int MAX_BYTES = 0xffff;

	private WireText() {
	}

	static byte[] encode(String text) {
		byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
		if (bytes.length > MAX_BYTES) {
			throw new IllegalArgumentException("A name or header has more than " + MAX_BYTES + " bytes");
		}
		return ByteBuffer.allocate(Short.BYTES + bytes.length).putShort((short) bytes.length).put(bytes).array();
	}

	static String read(ByteBuffer from) {
		byte[] bytes = new byte[Short.toUnsignedInt(from.getShort())];
		from.get(bytes);
		return new String(bytes, StandardCharsets.UTF_8);
	}

}
