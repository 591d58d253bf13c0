package io.clusterboot.internal.ownership;

import java.util.Arrays;
import java.util.List;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;

/**
 * Writes a protobuf message field by field. In the order of their numbers, the fields
 * give the bytes of the generated class.
 */
final class FieldWriter {

	private byte[] bytes = new byte[32];

	private int length;

	/** Writes a {@code uint64}. */
	FieldWriter number(int field, long value) {
		if (value != 0) {
			tag(field, WireFormat.WIRETYPE_VARINT);
			varint(value);
		}
		return this;
	}

	/** Writes a {@code sint64}. */
	FieldWriter signed(int field, long value) {
		return number(field, CodedOutputStream.encodeZigZag64(value));
	}

	FieldWriter flag(int field, boolean value) {
		return number(field, value ? 1 : 0);
	}

	/** Writes a {@code fixed64}. */
	FieldWriter fixed(int field, long value) {
		if (value != 0) {
			tag(field, WireFormat.WIRETYPE_FIXED64);
			for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
				put(value >>> shift);
			}
		}
		return this;
	}

	/** Writes a {@code repeated uint64}. */
	FieldWriter numbers(int field, List<Long> values) {
		if (values.isEmpty()) {
			return this;
		}
		FieldWriter packed = new FieldWriter();
		values.forEach(packed::varint);
		return bytes(field, packed.toBytes());
	}

	/** Writes a nested message or a text, even an empty one. */
	FieldWriter bytes(int field, byte[] value) {
		tag(field, WireFormat.WIRETYPE_LENGTH_DELIMITED);
		varint(value.length);
		reserve(value.length);
		System.arraycopy(value, 0, this.bytes, this.length, value.length);
		this.length += value.length;
		return this;
	}

	byte[] toBytes() {
		return Arrays.copyOf(this.bytes, this.length);
	}

	private void tag(int field, int wireType) {
		varint((field << 3) | wireType);
	}

	private void varint(long value) {
		long rest = value;
		for (; (rest >>> 7) != 0; rest >>>= 7) {
			put(rest | 0x80);
		}
		put(rest);
	}

	private void put(long lowestByte) {
		reserve(1);
		this.bytes[this.length++] = (byte) lowestByte;
	}

	private void reserve(int count) {
		if (this.length + count > this.bytes.length) {
			this.bytes = Arrays.copyOf(this.bytes, 2 * this.length + count);
		}
	}

}
