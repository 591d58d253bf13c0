package io.clusterboot.internal.bucket4j;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;

import io.clusterboot.internal.bucket4j.protocol.BucketFrame;
import io.clusterboot.internal.bucket4j.protocol.BucketFrame.Action;
import io.clusterboot.internal.bucket4j.protocol.BucketFrame.Answer;
import io.clusterboot.internal.bucket4j.protocol.BucketFrame.Command;
import io.clusterboot.internal.bucket4j.protocol.BucketFrame.HandOver;
import io.clusterboot.internal.bucket4j.protocol.BucketFrame.Status;
import io.clusterboot.internal.bucket4j.protocol.BucketRules.Copy;

/**
 * Encodes a frame as its type, its id and its fields. A later version may append fields.
 */
final class BucketFrameCodec {

	private static final int COMMAND = 1;

	private static final int HAND_OVER = 2;

	private static final int ANSWER = 3;

	private BucketFrameCodec() {
	}

	@SuppressWarnings("EnumOrdinal")
	static byte[] encode(BucketFrame frame) {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream(128);
		try (DataOutputStream out = new DataOutputStream(bytes)) {
			out.writeByte((frame instanceof Command) ? COMMAND : (frame instanceof HandOver) ? HAND_OVER : ANSWER);
			out.writeLong(frame.id());
			if (frame instanceof Command command) {
				out.writeByte(command.action().ordinal());
				out.writeUTF(command.key());
				writeBytes(out, command.command());
			}
			else if (frame instanceof HandOver handOver) {
				out.writeInt(handOver.copies().size());
				for (Map.Entry<String, Copy> copy : handOver.copies().entrySet()) {
					out.writeUTF(copy.getKey());
					writeBytes(out, copy.getValue().state());
					out.writeLong(copy.getValue().fullAt());
				}
			}
			else if (frame instanceof Answer answer) {
				out.writeByte(answer.status().ordinal());
				writeBytes(out, answer.result());
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return bytes.toByteArray();
	}

	private static void writeBytes(DataOutputStream out, byte[] bytes) throws IOException {
		out.writeInt(bytes.length);
		out.write(bytes);
	}

	static BucketFrame decode(byte[] bytes) {
		try {
			return read(new DataInputStream(new ByteArrayInputStream(bytes)));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static BucketFrame read(DataInputStream in) throws IOException {
		int type = in.readByte();
		long id = in.readLong();
		return switch (type) {
			case COMMAND -> new Command(id, readConstant(in, Action.values()), in.readUTF(), readBytes(in));
			case ANSWER -> new Answer(id, readConstant(in, Status.values()), readBytes(in));
			case HAND_OVER -> {
				Map<String, Copy> copies = new LinkedHashMap<>();
				for (int left = in.readInt(); left > 0; left--) {
					copies.put(in.readUTF(), new Copy(readBytes(in), in.readLong()));
				}
				yield new HandOver(id, copies);
			}
			default -> throw new IOException("A frame of the rate limits has the unknown type " + type);
		};
	}

	private static <T> T readConstant(DataInputStream in, T[] constants) throws IOException {
		int ordinal = in.readUnsignedByte();
		if (ordinal >= constants.length) {
			throw new IOException("A frame of the rate limits has the unknown constant " + ordinal);
		}
		return constants[ordinal];
	}

	private static byte[] readBytes(DataInputStream in) throws IOException {
		int length = in.readInt();
		if (length < 0 || length > in.available()) {
			throw new EOFException("A frame of the rate limits is incomplete");
		}
		return in.readNBytes(length);
	}

}
