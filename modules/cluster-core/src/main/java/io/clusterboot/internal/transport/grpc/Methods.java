package io.clusterboot.internal.transport.grpc;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;

import io.grpc.Drainable;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;

/**
 * The methods of the service in cluster.proto. For grpc their messages are plain bytes,
 * as it would log a stack trace for each malformed one.
 */
final class Methods {

	static final String SERVICE = "io.clusterboot.v1.Cluster";

	static final MethodDescriptor<byte[], byte[]> LINK = onBytes("Link", MethodDescriptor.MethodType.BIDI_STREAMING);

	static final MethodDescriptor<byte[], byte[]> CALL = onBytes("Call", MethodDescriptor.MethodType.UNARY);

	static final MethodDescriptor<byte[], byte[]> CONVERSE = onBytes("Converse",
			MethodDescriptor.MethodType.BIDI_STREAMING);

	/** Its messages are JSON, so cluster.proto does not define it. */
	static final MethodDescriptor<byte[], byte[]> MANAGE = onBytes("Manage", MethodDescriptor.MethodType.UNARY);

	private Methods() {
	}

	private static MethodDescriptor<byte[], byte[]> onBytes(String name, MethodDescriptor.MethodType type) {
		return MethodDescriptor.newBuilder(new Bytes(), new Bytes())
			.setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, name))
			.setType(type)
			.build();
	}

	private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {

		@Override
		public InputStream stream(byte[] value) {
			return new Message(value);
		}

		@Override
		public byte[] parse(InputStream stream) {
			try {
				if (!(stream instanceof KnownLength)) {
					return stream.readAllBytes();
				}
				// readAllBytes() allocates a buffer of at least 8 KiB first.
				byte[] bytes = new byte[stream.available()];
				stream.readNBytes(bytes, 0, bytes.length);
				return bytes;
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}

	}

	/** Saves grpc a buffer of 8 KiB for each message that it copies. */
	private static final class Message extends ByteArrayInputStream implements Drainable {

		private Message(byte[] value) {
			super(value);
		}

		@Override
		public int drainTo(OutputStream target) throws IOException {
			return (int) transferTo(target);
		}

	}

}
