package io.clusterboot.internal.topics;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A message as it lies in a log and travels in a batch: the name of its type, the number
 * of its headers (two bytes), their names and values, the length of the payload (four
 * bytes), and the payload.
 */
final class LogEntry {

	/** An entry without a type, which subscribers report as a gap. */
	static final byte[] GAP = encode("", Map.of(), new byte[0]);

	final String type;

	final Map<String, String> headers;

	final byte[] payload;

	private LogEntry(String type, Map<String, String> headers, byte[] payload) {
		this.type = type;
		this.headers = headers;
		this.payload = payload;
	}

	static byte[] encode(String type, Map<String, String> headers, byte[] payload) {
		byte[] name = WireText.encode(type);
		List<byte[]> texts = new ArrayList<>(2 * headers.size());
		headers.forEach((header, value) -> {
			texts.add(WireText.encode(header));
			texts.add(WireText.encode(value));
		});
		int size = name.length + Short.BYTES + Integer.BYTES + payload.length;
		for (byte[] text : texts) {
			size += text.length;
		}
		ByteBuffer bytes = ByteBuffer.allocate(size).put(name).putShort((short) headers.size());
		texts.forEach(bytes::put);
		return bytes.putInt(payload.length).put(payload).array();
	}

	/**
	 * Reads the next message of a batch.
	 * @throws BufferUnderflowException if the batch does not contain a whole message
	 */
	static LogEntry read(ByteBuffer batch) {
		String type = WireText.read(batch);
		int count = Short.toUnsignedInt(batch.getShort());
		Map<String, String> headers = (count == 0) ? Map.of() : new HashMap<>();
		for (int i = 0; i < count; i++) {
			headers.put(WireText.read(batch), WireText.read(batch));
		}
		int length = batch.getInt();
		if (length < 0 || length > batch.remaining()) {
			throw new BufferUnderflowException();
		}
		byte[] payload = new byte[length];
		batch.get(payload);
		return new LogEntry(type, headers, payload);
	}

}
