package io.clusterboot.internal.transport.grpc;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.clusterboot.internal.transport.Envelope;
import io.clusterboot.internal.v1.Wire;

/**
 * Decodes a MessageBatch of cluster.proto without generated code, like
 * {@link MessageBatchEncoder}, and checks all limits.
 */
final class MessageBatchDecoder {

	/** Maximum size of an encoded header. */
	static final int HEADER_LENGTH = Envelope.MAX_HEADER_BYTES + 16;

	/** Maximum number of messages in a frame. An encoder uses about a thousand. */
	static final int ENVELOPES = 4096;

	/** Maximum number of names in a frame: a handler and a type for each message. */
	static final int NAMES = 2 * ENVELOPES;

	private static final int LENGTH = WireFormat.WIRETYPE_LENGTH_DELIMITED;

	private static final int VARINT = WireFormat.WIRETYPE_VARINT;

	private static final Envelope.Kind[] KINDS = Envelope.Kind.values();

	private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);

	private final List<String> names = new ArrayList<>();

	List<Envelope> read(byte[] bytes) throws MalformedFrameException {
		try {
			CodedInputStream in = CodedInputStream.newInstance(bytes);
			in.pushLimit(bytes.length);
			return read(in, bytes);
		}
		catch (IOException ex) {
			throw new MalformedFrameException("Not a frame of messages", ex);
		}
	}

	private List<Envelope> read(CodedInputStream in, byte[] bytes) throws IOException, MalformedFrameException {
		this.names.clear();
		List<Envelope> envelopes = new ArrayList<>();
		int tag = in.readTag();
		while (tag != 0) {
			switch (tag) {
				case Wire.MessageBatch.NAMES_FIELD_NUMBER << 3 | LENGTH -> {
					DecodingLimits.atMost(this.names.size(), NAMES - 1, "The number of names");
					this.names.add(DecodingLimits.name(in.readStringRequireUtf8(), "a message's name"));
				}
				case Wire.MessageBatch.ENVELOPES_FIELD_NUMBER << 3 | LENGTH -> {
					DecodingLimits.atMost(envelopes.size(), ENVELOPES - 1, "The number of messages");
					int limit = in.pushLimit(in.readRawVarint32());
					envelopes.add(envelope(in, bytes));
					in.popLimit(limit);
				}
				case Wire.MessageBatch.HELLO_FIELD_NUMBER << 3 | LENGTH,
						Wire.MessageBatch.ACCEPTED_FIELD_NUMBER << 3 | LENGTH ->
					throw new MalformedFrameException("A second hello");
				default -> skip(in, tag);
			}
			tag = in.readTag();
		}
		if (envelopes.isEmpty()) {
			throw new MalformedFrameException("A frame without messages");
		}
		return envelopes;
	}

	private Envelope envelope(CodedInputStream in, byte[] bytes) throws IOException, MalformedFrameException {
		int kind = 0;
		int handler = 0;
		int type = 0;
		long correlation = 0;
		ByteBuffer payload = EMPTY;
		Map<String, String> headers = Map.of();
		int tag = in.readTag();
		while (tag != 0) {
			switch (tag) {
				case Wire.Envelope.KIND_FIELD_NUMBER << 3 | VARINT -> kind = in.readEnum();
				case Wire.Envelope.HANDLER_FIELD_NUMBER << 3 | VARINT -> handler = in.readUInt32();
				case Wire.Envelope.TYPE_FIELD_NUMBER << 3 | VARINT -> type = in.readUInt32();
				case Wire.Envelope.CORRELATION_FIELD_NUMBER << 3 | VARINT -> correlation = uint64(in, bytes);
				case Wire.Envelope.PAYLOAD_FIELD_NUMBER << 3 | LENGTH -> payload = payload(in, bytes);
				case Wire.Envelope.HEADERS_FIELD_NUMBER << 3 | LENGTH -> {
					headers = headers.isEmpty() ? new HashMap<>() : headers;
					DecodingLimits.atMost(headers.size(), Envelope.MAX_HEADERS - 1, "The number of headers");
					header(in, headers);
				}
				default -> skip(in, tag);
			}
			tag = in.readTag();
		}
		DecodingLimits.atMost(kind, KINDS.length - 1, "The kind of a message");
		return new Envelope(KINDS[kind], name(handler), name(type), correlation, headers, payload);
	}

	/**
	 * Copies a payload, unless it is most of the frame, which it then keeps in memory.
	 */
	private static ByteBuffer payload(CodedInputStream in, byte[] frame) throws IOException {
		int size = in.readRawVarint32();
		if (size <= frame.length / 2) {
			return ByteBuffer.wrap(in.readRawBytes(size));
		}
		in.skipRawBytes(size);
		return ByteBuffer.wrap(frame, in.getTotalBytesRead() - size, size);
	}

	/**
	 * The stream stops after ten bytes of such a number, even if the number continues.
	 */
	private static long uint64(CodedInputStream in, byte[] bytes) throws IOException, MalformedFrameException {
		long number = in.readUInt64();
		if (bytes[in.getTotalBytesRead() - 1] < 0) {
			throw new MalformedFrameException("A number with more than ten bytes");
		}
		return number;
	}

	private static void header(CodedInputStream in, Map<String, String> headers)
			throws IOException, MalformedFrameException {
		int limit = in.pushLimit(DecodingLimits.atMost(in.readRawVarint32(), HEADER_LENGTH, "The size of a header"));
		String key = "";
		String value = "";
		int tag = in.readTag();
		while (tag != 0) {
			switch (tag) {
				case 1 << 3 | LENGTH -> key = in.readStringRequireUtf8();
				case 2 << 3 | LENGTH -> value = in.readStringRequireUtf8();
				default -> skip(in, tag);
			}
			tag = in.readTag();
		}
		in.popLimit(limit);
		headers.put(key, value);
	}

	/** Skips a field that a later version has added. */
	private static void skip(CodedInputStream in, int tag) throws IOException, MalformedFrameException {
		if (!in.skipField(tag)) {
			throw new MalformedFrameException("The end of a group that has no start");
		}
	}

	private String name(int place) throws MalformedFrameException {
		DecodingLimits.atMost(place, this.names.size() - 1, "The place of a name");
		return this.names.get(place);
	}

}
