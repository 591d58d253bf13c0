package io.clusterboot.internal.topics;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/**
 * A message as it lies in a log and travels in a batch: the name of its type, the number
 * of its headers (two bytes), their names and values, the length of the payload (four
 * bytes), and the payload.
 */
final class LogEntry {

	private static final byte[] NO_HEADERS = new byte[Short.BYTES];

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
		byte[] encodedHeaders = headers.isEmpty() ? NO_HEADERS : encode(headers);
		return ByteBuffer.allocate(name.length + encodedHeaders.length + Integer.BYTES + payload.length)
			.put(name)
			.put(encodedHeaders)
			.putInt(payload.length)
			.put(payload)
			.array();
	}

	private static byte[] encode(Map<String, String> headers) {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		bytes.write(headers.size() >> Byte.SIZE);
		bytes.write(headers.size());
		headers.forEach((name, value) -> {
			bytes.writeBytes(WireText.encode(name));
			bytes.writeBytes(WireText.encode(value));
		});
		return bytes.toByteArray();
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
