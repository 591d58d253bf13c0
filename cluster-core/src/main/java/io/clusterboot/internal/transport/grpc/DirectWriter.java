package io.clusterboot.internal.transport.grpc;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the messages of an accepted gRPC stream in place of gRPC, so that a sender can
 * write a small one on its own thread. The bytes are those that gRPC would write: the
 * other side, and a proxy, cannot tell the difference. gRPC still opens, reads and closes
 * the stream.
 * <p>
 * The event loop passes messages to the HTTP/2 encoder of Netty. While that has nothing
 * to write, any thread may write a DATA frame to the {@link SharedSocket}. For these
 * frames the writer takes an allowance from the windows of HTTP/2 in advance, so that the
 * two ways together never exceed them.
 */
final class DirectWriter {

	/**
	 * A receiver renews a window when half of it is used. So a quarter of the smallest
	 * usual window can stay unused, and the encoder still gets that far. It also fits
	 * into one frame for any peer.
	 */
	private static final int ALLOWANCE_BYTES = Http2CodecUtil.DEFAULT_WINDOW_SIZE / 4;

	/** What gRPC puts before a message: whether it is compressed, and its length. */
	private static final int PREFIX_BYTES = 5;

	private final ChannelHandlerContext context;

	private final Http2ConnectionHandler http2;

	private final Http2RemoteFlowController windows;

	private final Http2Stream stream;

	private final SharedSocket socket;

	private final Runnable onReady;

	/** What the encoder was given and the socket has not taken yet. */
	private final AtomicLong waitingBytes = new AtomicLong();

	private boolean stopped;

	/** Guarded by the lock of the socket. */
	private int allowance;

	private DirectWriter(ChannelHandlerContext context, Http2Stream stream, Runnable onReady) {
		this.context = context;
		this.http2 = (Http2ConnectionHandler) context.handler();
		this.windows = this.http2.encoder().flowController();
		this.stream = stream;
		this.onReady = onReady;
		this.socket = new SharedSocket((NioSocketChannel) context.channel(), this::prepareForSenders);
		this.socket.share(context.name());
	}

	/**
	 * Creates the writer of the only stream of a connection, on its event loop. gRPC must
	 * have written its part of the handshake.
	 * @param onReady is called on the event loop when the writer is {@link #isReady
	 * ready} again
	 * @return null if the connection carries or has carried other streams, as that of a
	 * proxy may
	 */
	static @Nullable DirectWriter of(NioSocketChannel channel, Runnable onReady) {
		ChannelHandlerContext context = channel.pipeline().context(Http2ConnectionHandler.class);
		if (context == null || !(context.handler() instanceof Http2ConnectionHandler http2)
				|| channel.pipeline().get(SharedSocket.class) != null || http2.connection().numActiveStreams() != 1
				|| http2.encoder().flowController().initialWindowSize() < Http2CodecUtil.DEFAULT_WINDOW_SIZE) {
			return null;
		}
		Http2Connection connection = http2.connection();
		Http2Stream stream = connection
			.stream((connection.isServer() ? connection.remote() : connection.local()).lastStreamCreated());
		return (stream != null && stream.isHeadersSent()) ? new DirectWriter(context, stream, onReady) : null;
	}

	/** Returns whether the other side reads. */
	boolean isReady() {
		return this.waitingBytes.get() < PeerStream.READY_BYTES;
	}

	/**
	 * Sends a message, or keeps it until the other side reads. Called on the event loop.
	 */
	void send(byte[] message) {
		if (this.stopped) {
			return;
		}
		ByteBuf prefix = Unpooled.buffer(PREFIX_BYTES).writeByte(0).writeInt(message.length);
		int bytes = PREFIX_BYTES + message.length;
		this.waitingBytes.addAndGet(bytes);
		// a failed write ends the stream, which gRPC reports
		this.http2.encoder()
			.writeData(this.context, this.stream.id(), Unpooled.wrappedBuffer(prefix, Unpooled.wrappedBuffer(message)),
					0, false, this.context.newPromise())
			.addListener((written) -> onWritten(bytes));
		this.http2.flush(this.context);
		if (this.waitingBytes.get() > 0) {
			// without a window, the encoder has not touched the socket
			this.socket.takeTurn();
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
		int length = PREFIX_BYTES + message.length;
		return Http2CodecUtil.FRAME_HEADER_LENGTH + length <= WriteBuffer.MAX_BYTES && this.socket.tryWrite(() -> {
			if (length > this.allowance) {
				return null;
			}
			this.allowance -= length;
			beforeWrite.run();
			return frame(message, length);
		});
	}

	/** See RFC 9113, section 4.1. */
	private ByteBuffer frame(byte[] message, int length) {
		return ByteBuffer.allocate(Http2CodecUtil.FRAME_HEADER_LENGTH + length)
			.putInt((length << 8) | Http2FrameTypes.DATA)
			.put((byte) 0)
			.putInt(this.stream.id())
			.put((byte) 0)
			.putInt(message.length)
			.put(message)
			.flip();
	}

	/** Renews the allowance, and returns whether senders may write. */
	private boolean prepareForSenders() {
		if (this.stopped || this.waitingBytes.get() > 0 || !this.stream.state().localSideOpen()
				|| this.stream.isResetSent() || this.http2.connection().numActiveStreams() != 1) {
			return false;
		}
		Http2Stream connection = this.http2.connection().connectionStream();
		int more = Math.min(ALLOWANCE_BYTES - this.allowance,
				Math.min(this.windows.windowSize(this.stream), this.windows.windowSize(connection)));
		if (more > ALLOWANCE_BYTES / 4) {
			try {
				this.windows.incrementWindowSize(this.stream, -more);
				this.windows.incrementWindowSize(connection, -more);
			}
			catch (Http2Exception ex) {
				throw new IllegalStateException("Only a window that grows can overflow", ex);
			}
			this.allowance += more;
		}
		return true;
	}

	/**
	 * Drops all further messages. Called on the event loop, before gRPC ends the sending
	 * direction.
	 */
	void stop() {
		this.stopped = true;
		this.socket.takeTurn();
	}

}
