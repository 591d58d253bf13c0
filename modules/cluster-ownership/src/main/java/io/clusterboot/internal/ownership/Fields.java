package io.clusterboot.internal.ownership;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a protobuf message, by their numbers. An absent field has its default
 * value, and an unknown one is ignored.
 */
final class Fields {

	private static final int HIGHEST_FIELD = 15;

	private final long[] numbers = new long[HIGHEST_FIELD + 1];

	private final List<Part> parts = new ArrayList<>(2);

	Fields(ByteString message) throws IOException {
		CodedInputStream input = message.newCodedInput();
		input.enableAliasing(true);
		for (int tag = input.readTag(); tag != 0; tag = input.readTag()) {
			int field = WireFormat.getTagFieldNumber(tag);
			int type = WireFormat.getTagWireType(tag);
			if (type == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
				this.parts.add(new Part(field, input.readBytes()));
			}
			else if (field <= HIGHEST_FIELD && type == WireFormat.WIRETYPE_VARINT) {
				this.numbers[field] = input.readUInt64();
			}
			else if (field <= HIGHEST_FIELD && type == WireFormat.WIRETYPE_FIXED64) {
				this.numbers[field] = input.readFixed64();
			}
			else if (!input.skipField(tag)) {
				throw new IOException("A group ends that has not begun");
			}
		}
	}

	/** Returns a {@code uint64} or {@code fixed64}. */
	long number(int field) {
		return this.numbers[field];
	}

	/** Returns a {@code sint64}. */
	long signed(int field) {
		return CodedInputStream.decodeZigZag64(number(field));
	}

	boolean flag(int field) {
		return number(field) != 0;
	}

	String text(int field) throws IOException {
		ByteString text = last(field, (part) -> part);
		if (text != null && !text.isValidUtf8()) {
			throw new IOException("A text is not UTF-8");
		}
		return (text != null) ? text.toStringUtf8() : "";
	}

	/** Returns a {@code repeated uint64}, which all members pack. */
	List<Long> numbers(int field) throws IOException {
		if (flag(field)) {
			throw new IOException("A list of numbers is not packed");
		}
		List<Long> values = new ArrayList<>();
		for (CodedInputStream packed : all(field, ByteString::newCodedInput)) {
			while (!packed.isAtEnd()) {
				values.add(packed.readUInt64());
			}
		}
		return values;
	}

	/** Returns a nested message; null if it is absent. */
	<T> @Nullable T last(int field, Reader<T> reader) throws IOException {
		T value = null;
		for (Part part : this.parts) {
			value = (part.field() == field) ? reader.read(part.bytes()) : value;
		}
		return value;
	}

	/** Returns a repeated message. */
	<T> List<T> all(int field, Reader<T> reader) throws IOException {
		List<T> values = new ArrayList<>();
		for (Part part : this.parts) {
			if (part.field() == field) {
				values.add(reader.read(part.bytes()));
			}
		}
		return values;
	}

	/** Converts the bytes of a field. */
	interface Reader<T> {

		T read(ByteString bytes) throws IOException;

	}

	private record Part(int field, ByteString bytes) {
	}

}
