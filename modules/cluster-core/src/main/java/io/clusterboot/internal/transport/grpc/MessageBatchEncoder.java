package io.clusterboot.internal.transport.grpc;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import com.google.protobuf.CodedOutputStream;
import io.clusterboot.internal.transport.Envelope;
import io.clusterboot.internal.v1.Wire;

/**
 * Encodes messages as a MessageBatch of cluster.proto. It writes into one array of the
 * exact size instead of using generated builders, whose cost matters at the rate of
 * application messages.
 */
final class MessageBatchEncoder {

	private final List<String> names = new ArrayList<>();

	private final Map<String, Integer> places = new HashMap<>();

	/** For each message its size, and the places of its handler and of its type. */
	private int[] sizes = new int[16];

	private int[] handlers = new int[16];

	private int[] types = new int[16];

	byte[] write(List<Envelope> envelopes) {
		return write(envelopes, 0);
	}

	/** Omits the payload of the last message, which ends the frame and may be large. */
	byte[] writeHead(List<Envelope> envelopes) {
		return write(envelopes, envelopes.get(envelopes.size() - 1).size());
	}

	private byte[] write(List<Envelope> envelopes, int omittedBytes) {
		this.names.clear();
		this.places.clear();
		if (this.sizes.length < envelopes.size()) {
			this.sizes = new int[Math.max(envelopes.size(), 2 * this.sizes.length)];
			this.handlers = new int[this.sizes.length];
			this.types = new int[this.sizes.length];
		}
		int total = 0;
		for (int i = 0; i < envelopes.size(); i++) {
			Envelope envelope = envelopes.get(i);
			boolean asBefore = i > 0 && envelope.handler().equals(envelopes.get(i - 1).handler())
					&& envelope.type().equals(envelopes.get(i - 1).type());
			this.handlers[i] = asBefore ? this.handlers[i - 1] : place(envelope.handler());
			this.types[i] = asBefore ? this.types[i - 1] : place(envelope.type());
			int size = size(envelope, this.handlers[i], this.types[i]);
			this.sizes[i] = size;
			total += CodedOutputStream.computeTagSize(Wire.MessageBatch.ENVELOPES_FIELD_NUMBER)
					+ CodedOutputStream.computeUInt32SizeNoTag(size) + size;
		}
		for (String name : this.names) {
			total += CodedOutputStream.computeStringSize(Wire.MessageBatch.NAMES_FIELD_NUMBER, name);
		}
		byte[] bytes = new byte[total - omittedBytes];
		try {
			write(envelopes, CodedOutputStream.newInstance(bytes));
		}
		catch (IOException ex) {
			throw new UncheckedIOException("The size of a frame was computed wrongly", ex);
		}
		return bytes;
	}

	private void write(List<Envelope> envelopes, CodedOutputStream out) throws IOException {
		for (String name : this.names) {
			out.writeString(Wire.MessageBatch.NAMES_FIELD_NUMBER, name);
		}
		for (int i = 0; i < envelopes.size(); i++) {
			out.writeTag(Wire.MessageBatch.ENVELOPES_FIELD_NUMBER, 2);
			out.writeUInt32NoTag(this.sizes[i]);
			write(envelopes.get(i), this.handlers[i], this.types[i], out);
		}
		out.checkNoSpaceLeft();
	}

	private void write(Envelope envelope, int handler, int type, CodedOutputStream out) throws IOException {
		if (envelope.kind() != Envelope.Kind.TELL) {
			out.writeEnum(Wire.Envelope.KIND_FIELD_NUMBER, envelope.kind().ordinal());
		}
		if (handler != 0) {
			out.writeUInt32(Wire.Envelope.HANDLER_FIELD_NUMBER, handler);
		}
		if (type != 0) {
			out.writeUInt32(Wire.Envelope.TYPE_FIELD_NUMBER, type);
		}
		if (envelope.correlation() != 0) {
			out.writeUInt64(Wire.Envelope.CORRELATION_FIELD_NUMBER, envelope.correlation());
		}
		for (Map.Entry<String, String> header : envelope.headers().entrySet()) {
			out.writeTag(Wire.Envelope.HEADERS_FIELD_NUMBER, 2);
			out.writeUInt32NoTag(entrySize(header));
			out.writeString(1, header.getKey());
			out.writeString(2, header.getValue());
		}
		out.writeTag(Wire.Envelope.PAYLOAD_FIELD_NUMBER, 2);
		out.writeUInt32NoTag(envelope.size());
		// a head ends here
		if (out.spaceLeft() > 0) {
			out.writeRawBytes(envelope.payload());
		}
	}

	private int size(Envelope envelope, int handler, int type) {
		int size = CodedOutputStream.computeByteArraySize(Wire.Envelope.PAYLOAD_FIELD_NUMBER, envelope.payload());
		if (envelope.kind() != Envelope.Kind.TELL) {
			size += CodedOutputStream.computeEnumSize(Wire.Envelope.KIND_FIELD_NUMBER, envelope.kind().ordinal());
		}
		if (handler != 0) {
			size += CodedOutputStream.computeUInt32Size(Wire.Envelope.HANDLER_FIELD_NUMBER, handler);
		}
		if (type != 0) {
			size += CodedOutputStream.computeUInt32Size(Wire.Envelope.TYPE_FIELD_NUMBER, type);
		}
		if (envelope.correlation() != 0) {
			size += CodedOutputStream.computeUInt64Size(Wire.Envelope.CORRELATION_FIELD_NUMBER, envelope.correlation());
		}
		if (!envelope.headers().isEmpty()) {
			for (Map.Entry<String, String> header : envelope.headers().entrySet()) {
				int entry = entrySize(header);
				size += CodedOutputStream.computeTagSize(Wire.Envelope.HEADERS_FIELD_NUMBER)
						+ CodedOutputStream.computeUInt32SizeNoTag(entry) + entry;
			}
		}
		return size;
	}

	private static int entrySize(Map.Entry<String, String> header) {
		return CodedOutputStream.computeStringSize(1, header.getKey())
				+ CodedOutputStream.computeStringSize(2, header.getValue());
	}

	/**
	 * Returns the index of a name in the list of this frame, and adds the name if it is
	 * new.
	 */
	private int place(String name) {
		Integer known = this.places.get(name);
		if (known == null) {
			known = this.names.size();
			this.places.put(name, known);
			this.names.add(name);
		}
		return known;
	}

}
