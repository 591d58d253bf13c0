package io.clusterboot.internal.transport.grpc;

import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;

import org.jspecify.annotations.Nullable;

/**
 * The memory for one write to a {@link SharedSocket}. All threads of the JVM share a few
 * of these. For a write from the heap, the JDK would keep direct memory for each thread,
 * and buildpacks allow only 10 MiB of it.
 */
final class WriteBuffer implements AutoCloseable {

	/** The largest frame. */
	static final int MAX_BYTES = 12 * 1024;

	/** If more threads write at the same time, the event loop writes for the others. */
	private static final int MAX_BUFFERS = 16;

	private static final Queue<WriteBuffer> FREE = new ConcurrentLinkedQueue<>();

	private static int count;

	/** The JDK encrypts faster on the heap, and demands room for the largest record. */
	private final ByteBuffer encrypted = ByteBuffer.allocate(32 * 1024);

	private final ByteBuffer direct = ByteBuffer.allocateDirect(MAX_BYTES + 1024);

	private WriteBuffer() {
	}

	/** Adds a buffer for a further socket, unless there are enough. */
	static synchronized void provide() {
		if (count < MAX_BUFFERS) {
			FREE.add(new WriteBuffer());
			count++;
		}
	}

	/** Returns a buffer until it is closed; null if all are in use. */
	static @Nullable WriteBuffer borrow() {
		return FREE.poll();
	}

	/**
	 * Returns the bytes for the socket.
	 * @param engine encrypts the frame; null for plain text
	 */
	ByteBuffer fill(ByteBuffer frame, @Nullable SSLEngine engine) throws SSLException {
		return this.direct.clear().put((engine != null) ? encrypt(frame, engine) : frame).flip();
	}

	/** The engine may put a record for a change of keys before that of the frame. */
	private ByteBuffer encrypt(ByteBuffer frame, SSLEngine engine) throws SSLException {
		this.encrypted.clear();
		while (frame.hasRemaining()) {
			SSLEngineResult result = engine.wrap(frame, this.encrypted);
			if (result.bytesProduced() == 0 || this.encrypted.position() > this.direct.capacity()) {
				throw new SSLException("The frame cannot be encrypted: " + result);
			}
		}
		return this.encrypted.flip();
	}

	@Override
	public void close() {
		FREE.add(this);
	}

}
