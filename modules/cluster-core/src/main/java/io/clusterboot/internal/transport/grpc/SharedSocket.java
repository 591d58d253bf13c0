package io.clusterboot.internal.transport.grpc;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.concurrent.Future;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;

import io.clusterboot.internal.logging.Loggers;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelOutboundHandler;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import org.jspecify.annotations.Nullable;

/**
 * Lets other threads write to the socket of a Netty channel while Netty has nothing to
 * write. That saves them waking the event loop, which costs more than the write itself.
 * <p>
 * TLS records must reach the socket in the order of their encryption. So Netty and the
 * other threads take turns under one lock. Netty encrypts when it flushes, when it closes
 * and, for a change of keys, when it reads. Another thread only tries the lock, and the
 * socket is non-blocking, so that it never waits. Netty writes what the socket did not
 * take, before anything else.
 * <p>
 * While the process is late, only the event loop writes. Another thread that loses its
 * processor under the lock would stop that loop, and with it all its connections.
 */
final class SharedSocket extends ChannelDuplexHandler {

	private final ReentrantLock lock = new ReentrantLock();

	private final BooleanSupplier late;

	private final NioSocketChannel channel;

	private final SocketChannel socket;

	/** The name of the handler above TLS. */
	private final String protocol;

	/** Null for plain text. */
	private final @Nullable SSLEngine engine;

	private final Runnable afterTurn;

	private final BelowTls belowTls = new BelowTls();

	/** Whether other threads may write. */
	private boolean idle;

	/** Whether Netty has written since its last flush. */
	private boolean written = true;

	private boolean closing;

	/** What the socket did not take from another thread. */
	private @Nullable ByteBuf rest;

	/**
	 * Prepares to share a socket whose TLS handshake is complete.
	 * @param protocol the handler above TLS
	 * @param afterTurn lets the protocol decide what other threads may write. The event
	 * loop runs it under the lock, at the end of each of its turns
	 * @throws IllegalStateException if other threads would write past an unknown handler
	 */
	SharedSocket(ChannelHandlerContext protocol, Runnable afterTurn, BooleanSupplier late) {
		this.late = late;
		this.channel = (NioSocketChannel) protocol.channel();
		this.socket = (SocketChannel) this.channel.unsafe().ch();
		this.protocol = protocol.name();
		this.engine = findEngine(protocol);
		this.afterTurn = afterTurn;
	}

	/** Any other handler may change the bytes, as TLS of another kind would. */
	private static @Nullable SSLEngine findEngine(ChannelHandlerContext protocol) {
		SSLEngine engine = null;
		for (ChannelHandler handler : protocol.pipeline().toMap().values()) {
			if (handler.equals(protocol.handler())) {
				break;
			}
			if (engine == null && handler.getClass() == SslHandler.class) {
				engine = ((SslHandler) handler).engine();
			}
			else if (handler instanceof ChannelOutboundHandler
					&& !(handler instanceof UnverifiedConnections.Connection)) {
				throw new IllegalStateException("The socket has the handler " + handler.getClass().getName());
			}
		}
		return engine;
	}

	/**
	 * Starts to share the socket, in a task of its own, because the event loop may be
	 * within a read that has not taken the lock.
	 */
	void share() {
		this.channel.eventLoop().execute(() -> {
			if (this.channel.isActive()) {
				this.channel.pipeline().addFirst(this.belowTls).addBefore(this.protocol, null, this);
				WriteBuffer.provide();
				takeTurn();
			}
		});
	}

	/**
	 * Writes on the current thread if the socket is idle. May be called by any thread.
	 * @param frame is called under the lock if the socket is idle, and must not wait. It
	 * returns a whole frame of the protocol, of up to {@link WriteBuffer#MAX_BYTES}, or
	 * null
	 * @return whether the frame was taken. It is lost if the connection fails
	 */
	boolean tryWrite(Supplier<@Nullable ByteBuffer> frame) {
		if ((this.late.getAsBoolean() && !this.channel.eventLoop().inEventLoop()) || this.lock.isHeldByCurrentThread()
				|| !this.lock.tryLock()) {
			return false;
		}
		try (WriteBuffer buffer = (this.idle && this.socket.isOpen()) ? WriteBuffer.borrow() : null) {
			ByteBuffer plain = (buffer != null) ? frame.get() : null;
			if (buffer != null && plain != null) {
				write(buffer.fill(plain, this.engine));
			}
			return plain != null;
		}
		catch (SSLException ex) {
			Loggers.NETWORK.debug("TLS has ended during a write, so the connection is closed: {}", ex.toString());
			this.idle = false;
			this.channel.eventLoop().execute(() -> {
				Future<?> unused = this.channel.close();
			});
			return true;
		}
		finally {
			this.lock.unlock();
		}
	}

	private void write(ByteBuffer bytes) {
		try {
			this.socket.write(bytes);
		}
		catch (IOException ex) {
			Loggers.NETWORK.debug("A write has failed, and the event loop repeats it: {}", ex.toString());
		}
		if (bytes.hasRemaining()) {
			this.idle = false;
			this.rest = Unpooled.copiedBuffer(bytes);
			this.channel.eventLoop().execute(this::takeTurn);
		}
	}

	/**
	 * Waits for a write that is in progress, and asks the protocol again whether it
	 * allows further ones. Called on the event loop.
	 */
	void takeTurn() {
		beginTurn();
		endTurn();
	}

	private void beginTurn() {
		this.lock.lock();
		ByteBuf unwritten = this.rest;
		if (unwritten != null) {
			this.rest = null;
			this.belowTls.write(unwritten);
		}
	}

	private void endTurn() {
		try {
			ChannelOutboundBuffer waiting = this.channel.unsafe().outboundBuffer();
			this.idle = waiting != null && waiting.totalPendingWriteBytes() == 0 && !this.closing
					&& this.belowTls.context != null && (this.engine == null
							|| this.engine.getHandshakeStatus() == SSLEngineResult.HandshakeStatus.NOT_HANDSHAKING);
			this.afterTurn.run();
		}
		finally {
			this.lock.unlock();
		}
	}

	/** Other threads may write while the protocol handles what was decrypted. */
	@Override
	public void channelRead(ChannelHandlerContext context, Object message) {
		if (!this.lock.isHeldByCurrentThread()) {
			context.fireChannelRead(message);
			return;
		}
		endTurn();
		try {
			context.fireChannelRead(message);
		}
		finally {
			beginTurn();
		}
	}

	@Override
	public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
		this.written = true;
		beginTurn();
		try {
			Future<?> unused = context.write(message, promise);
		}
		finally {
			// it waits for the flush, which decides again
			this.idle = false;
			this.lock.unlock();
		}
	}

	/** gRPC flushes twice after each read, mostly with nothing to write. */
	@Override
	public void flush(ChannelHandlerContext context) {
		if (!this.written) {
			return;
		}
		this.written = false;
		beginTurn();
		try {
			context.flush();
		}
		finally {
			endTurn();
		}
	}

	@Override
	public void close(ChannelHandlerContext context, ChannelPromise promise) {
		beginTurn();
		this.closing = true;
		endTurn();
		Future<?> unused = context.close(promise);
	}

	/** The handler next to the socket. */
	private final class BelowTls extends ChannelInboundHandlerAdapter {

		private @Nullable ChannelHandlerContext context;

		@Override
		public void handlerAdded(ChannelHandlerContext context) {
			this.context = context;
		}

		@Override
		public void channelRead(ChannelHandlerContext context, Object message) {
			beginTurn();
			try {
				context.fireChannelRead(message);
			}
			finally {
				endTurn();
			}
		}

		private void write(ByteBuf bytes) {
			if (this.context != null) {
				Future<?> unused = this.context.writeAndFlush(bytes);
			}
		}

	}

}
