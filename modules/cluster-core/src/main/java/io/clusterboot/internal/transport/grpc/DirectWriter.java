package io.clusterboot.internal.transport.grpc;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.DefaultHttp2RemoteFlowController;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AttributeKey;
import org.jspecify.annotations.Nullable;

/**
 * Writes the messages of an accepted gRPC stream in place of gRPC, so that a sender can
 * write a small one on its own thread. The bytes are those that gRPC would write: the
 * other side, and a proxy, cannot tell the difference. gRPC still opens, reads and closes
 * the stream.
 * <p>
 * While the HTTP/2 encoder of Netty has nothing to write, any thread may write a DATA
 * frame to the {@link SharedSocket}. The event loop gives the encoder the rest. For
 * direct frames the writer takes an allowance from the windows of HTTP/2 in advance, so
 * that the two ways together never exceed them. It returns the allowance if the other
 * side makes the window smaller.
 */
final class DirectWriter {

	/**
	 * A receiver renews a window when half of it is used. So a quarter of the smallest
	 * usual window can stay unused, and the encoder still gets that far. It also fits
	 * into one frame for any peer. All writers of a connection share one allowance of its
	 * window.
	 */
	private static final int ALLOWANCE_BYTES = Http2CodecUtil.DEFAULT_WINDOW_SIZE / 4;

	/** What gRPC puts before a message: whether it is compressed, and its length. */
	private static final int PREFIX_BYTES = 5;

	private static final AttributeKey<Connection> CONNECTION = AttributeKey.valueOf(DirectWriter.class, "connection");

	private final ChannelHandlerContext context;

	private final Http2ConnectionHandler http2;

	private final Http2Stream stream;

	private final Connection connection;

	private final SharedSocket socket;

	private final Runnable onReady;

	private final Consumer<Throwable> onFailure;

	/** What the encoder was given and the socket has not taken yet. */
	private final AtomicLong waitingBytes = new AtomicLong();

	/** A small message of the event loop that waits for the flush. */
	private volatile byte @Nullable [] held;

	private boolean stopped;

	/** Guarded by the lock of the socket. */
	private int allowance;

	/** Whether senders may write. Guarded by the lock of the socket. */
	private boolean idle;

	private DirectWriter(SocketStream stream, Connection connection, Runnable onReady, Consumer<Throwable> onFailure) {
		this.context = stream.context();
		this.http2 = stream.http2();
		this.stream = stream.stream();
		this.connection = connection;
		this.socket = connection.socket;
		this.onReady = onReady;
		this.onFailure = onFailure;
	}

	/**
	 * Creates the writer of a stream, on its event loop. The queue of gRPC must hold no
	 * message of the stream. One that waits in the encoder for a window stays ahead.
	 * @param onReady is called on the event loop when the writer is {@link #isReady
	 * ready} again
	 * @param onFailure is called on the event loop if a message was dropped, and must end
	 * the stream
	 * @return null if the stream is not open, or its window is unusually small
	 * @throws IllegalStateException if the connection is not built as expected. gRPC can
	 * then go on writing, as after a {@link LinkageError}
	 */
	static @Nullable DirectWriter of(SocketStream stream, Runnable onReady, Consumer<Throwable> onFailure) {
		Channel channel = stream.context().channel();
		if (!channel.isActive() || !stream.stream().isHeadersSent()
				|| stream.http2().encoder().flowController().initialWindowSize() < Http2CodecUtil.DEFAULT_WINDOW_SIZE) {
			return null;
		}
		Connection connection = channel.attr(CONNECTION).get();
		if (connection == null) {
			connection = new Connection(stream);
		}
		DirectWriter writer = new DirectWriter(stream, connection, onReady, onFailure);
		connection.writers.add(writer);
		// the first turn tries the internals of Netty, while the pipeline is unchanged
		writer.socket.takeTurn();
		if (channel.attr(CONNECTION).setIfAbsent(connection) == null) {
			writer.socket.share();
		}
		return writer;
	}

	/** Returns whether the other side reads. */
	boolean isReady() {
		return this.waitingBytes.get() < PeerStream.READY_BYTES;
	}

	/**
	 * Sends a message, or keeps it until the other side reads. Called on the event loop.
	 * @param rest follows the first part of the message; usually empty
	 */
	void send(byte[] message, byte[] rest) {
		if (this.stopped) {
			return;
		}
		boolean first = this.connection.unflushed++ == 0;
		if (first) {
			this.context.executor().execute(this::flush);
		}
		if (first && rest.length == 0 && fits(message)) {
			this.held = message;
		}
		else {
			encodeHeld();
			encode(message, rest);
		}
	}

	private void encodeHeld() {
		byte[] message = this.held;
		if (message != null) {
			encode(message, PeerStream.NO_BYTES);
			this.held = null;
		}
	}

	private void encode(byte[] message, byte[] rest) {
		if (this.stopped) {
			return;
		}
		int bytes = PREFIX_BYTES + message.length + rest.length;
		ByteBuf data;
		try {
			data = this.context.alloc()
				.buffer(bytes)
				.writeByte(0)
				.writeInt(bytes - PREFIX_BYTES)
				.writeBytes(message)
				.writeBytes(rest);
		}
		catch (OutOfMemoryError ex) {
			// no later message may hide the gap
			this.stopped = true;
			this.socket.takeTurn();
			this.context.executor().execute(() -> this.onFailure.accept(ex));
			return;
		}
		this.waitingBytes.addAndGet(bytes);
		// a failed write ends the stream, which gRPC reports
		this.http2.encoder()
			.writeData(this.context, this.stream.id(), data, 0, false, this.context.newPromise())
			.addListener((written) -> onWritten(bytes));
		// no sender may overtake it
		this.socket.takeTurn();
	}

	/**
	 * Follows the tasks that wait, so that their frames share a call of the kernel. A
	 * frame that has stayed alone is written directly, in half the processor time.
	 */
	private void flush() {
		byte[] lone = (this.connection.unflushed == 1) ? this.held : null;
		this.connection.unflushed = 0;
		if (lone != null && this.socket.tryWrite(() -> takeAllowance(lone) ? frame(lone) : null)) {
			this.held = null;
		}
		else {
			encodeHeld();
			this.http2.flush(this.context);
		}
	}

	private void onWritten(int bytes) {
		boolean wasReady = isReady();
		this.waitingBytes.addAndGet(-bytes);
		if (!wasReady && isReady()) {
			this.context.executor().execute(this.onReady);
		}
	}

	/**
	 * Writes a message on the current thread if that needs no waiting. May be called by
	 * any thread.
	 * @param beforeWrite runs if the message will be written, and must not wait
	 * @return whether the message was written
	 */
	boolean trySend(byte[] message, Runnable beforeWrite) {
		return fits(message) && this.socket.tryWrite(() -> {
			if (this.held != null || !takeAllowance(message)) {
				return null;
			}
			beforeWrite.run();
			return frame(message);
		});
	}

	private static boolean fits(byte[] message) {
		return Http2CodecUtil.FRAME_HEADER_LENGTH + PREFIX_BYTES + message.length <= WriteBuffer.MAX_BYTES;
	}

	/** Returns whether a message may be written now. Needs the lock of the socket. */
	private boolean takeAllowance(byte[] message) {
		int length = PREFIX_BYTES + message.length;
		if (!this.idle || length > Math.min(this.allowance, this.connection.allowance)) {
			return false;
		}
		this.allowance -= length;
		this.connection.allowance -= length;
		return true;
	}

	/** See RFC 9113, section 4.1. */
	private ByteBuffer frame(byte[] message) {
		int length = PREFIX_BYTES + message.length;
		return ByteBuffer.allocate(Http2CodecUtil.FRAME_HEADER_LENGTH + length)
			.putInt((length << 8) | Http2FrameTypes.DATA)
			.put((byte) 0)
			.putInt(this.stream.id())
			.put((byte) 0)
			.putInt(message.length)
			.put(message)
			.flip();
	}

	/** Decides whether senders may write, and renews the allowance. */
	private void prepareForSenders() {
		this.idle = !this.stopped && this.waitingBytes.get() == 0 && this.stream.state().localSideOpen()
				&& !this.stream.isResetSent() && !this.connection.windows.hasFlowControlled(this.stream);
		if (this.allowance > 0 && this.connection.hasShrunk(this.stream)) {
			this.connection.add(this.stream, this.allowance);
			this.allowance = 0;
		}
		if (this.idle && !this.connection.hasShrunk(this.stream)) {
			this.allowance = this.connection.renew(this.stream, this.allowance);
		}
	}

	/**
	 * Drops all further messages. Called on the event loop, before gRPC ends the sending
	 * direction.
	 */
	void stop() {
		encodeHeld();
		this.stopped = true;
		this.socket.takeTurn();
		this.connection.writers.remove(this);
	}

	/** What the writers of one connection share. */
	private static final class Connection {

		private final List<DirectWriter> writers = new ArrayList<>();

		private final Http2RemoteFlowController windows;

		private final Http2Stream whole;

		private final SharedSocket socket;

		/** Guarded by the lock of the socket. */
		private int allowance;

		/** The number of frames for which a flush waits for the event loop. */
		private int unflushed;

		private Connection(SocketStream first) {
			this.windows = first.http2().encoder().flowController();
			this.whole = first.http2().connection().connectionStream();
			this.socket = new SharedSocket(first.context(), this::prepareForSenders, first.sockets()::isLate);
			// its interface does not promise that a window can be made smaller
			if (this.windows.getClass() != DefaultHttp2RemoteFlowController.class) {
				throw new IllegalStateException("The flow control is " + this.windows.getClass().getName());
			}
		}

		private void prepareForSenders() {
			this.allowance = renew(this.whole, this.allowance);
			this.writers.forEach(DirectWriter::prepareForSenders);
		}

		/** Returns an allowance after adding to it from a window. */
		private int renew(Http2Stream window, int allowance) {
			int more = Math.min(ALLOWANCE_BYTES - allowance, this.windows.windowSize(window));
			if (more <= ALLOWANCE_BYTES / 4) {
				return allowance;
			}
			add(window, -more);
			return allowance + more;
		}

		/**
		 * Returns whether a setting of the other side has left no room for an allowance.
		 * See RFC 9113, section 6.9.2.
		 */
		private boolean hasShrunk(Http2Stream stream) {
			return this.windows.initialWindowSize() < Http2CodecUtil.DEFAULT_WINDOW_SIZE
					|| this.windows.windowSize(stream) < 0;
		}

		private void add(Http2Stream window, int bytes) {
			try {
				this.windows.incrementWindowSize(window, bytes);
			}
			catch (Http2Exception ex) {
				throw new IllegalStateException("The other side has granted more than the largest window", ex);
			}
		}

	}

}
