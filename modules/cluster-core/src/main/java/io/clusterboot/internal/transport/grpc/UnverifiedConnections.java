package io.clusterboot.internal.transport.grpc;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import javax.net.ssl.SSLSession;

import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.time.PeerWait;
import io.clusterboot.internal.time.Timing;
import io.clusterboot.internal.transport.NodeMonitor;
import io.grpc.Grpc;
import io.grpc.ServerCall;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.Http2Error;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * Limits what a peer can do before its handshake is accepted: the number of its
 * connections and streams, the time to open a stream and to complete the handshake, and
 * the bytes that it sends. So any kind of flood over HTTP/2 is slow and ends soon.
 * Thread-safe.
 */
final class UnverifiedConnections {

	/** Enough for a thousand nodes that start at once. */
	static final int MAX_CONNECTIONS = 2048;

	/** Prevents a single host from blocking all others. */
	static final int MAX_CONNECTIONS_PER_HOST = 512;

	/** Maximum number of streams with a pending handshake. */
	private static final int MAX_STREAMS = 2048;

	/** Timeout from the connection to its first stream, including TLS. */
	private static final PeerWait FIRST_STREAM_TIMEOUT = PeerWait.HANDSHAKE;

	/**
	 * The same for a connection that has begun TLS, or that this process may have kept
	 * waiting. It applies while less than a quarter of the allowed connections is open,
	 * so a flood does not get it.
	 */
	static final PeerWait SLOW_START_TIMEOUT = PeerWait.SLOW_CONNECTION;

	/**
	 * Timeout of a connection from the start of its last stream. Longer than that of the
	 * stream itself.
	 */
	private static final PeerWait HANDSHAKE_TIMEOUT = PeerWait.CONNECTION;

	/** Bytes that may arrive at once. TLS, HTTP/2 and a join need less than 20 KiB. */
	private static final int BURST_BYTES = 64 * 1024;

	/** Rate of further bytes. The rest waits in the socket of the sender. */
	private static final int BYTES_PER_SECOND = 64 * 1024;

	/** Maximum total number of bytes beyond this rate. */
	private static final int MAX_EXCESS_BYTES = 512 * 1024;

	/** The frame with which HTTP/2 ends a connection (RFC 9113, section 6.8). */
	private static final int GOAWAY = 7;

	/** The frame header, the last stream id and the error code. */
	private static final int GOAWAY_BYTES = 9 + 4 + 4;

	private final @Nullable ReloadableTls tls;

	private final NodeMonitor monitor;

	private final Supplier<Timing> timing;

	private final Notices notices;

	private final Semaphore streams = new Semaphore(MAX_STREAMS);

	private final Map<SocketAddress, Connection> connections = new HashMap<>();

	private final Map<String, Integer> countByHost = new HashMap<>();

	/**
	 * Creates the limits of one server.
	 * @param tls the TLS of the server; null for plain text
	 * @param notices the log for refusals
	 * @param monitor is notified of rejected nodes
	 */
	UnverifiedConnections(@Nullable ReloadableTls tls, Notices notices, NodeMonitor monitor, Supplier<Timing> timing) {
		this.timing = timing;
		this.tls = tls;
		this.monitor = monitor;
		this.notices = notices;
	}

	Timing timing() {
		return this.timing.get();
	}

	/** Returns whether peers need a certificate. */
	boolean isSecure() {
		return this.tls != null;
	}

	boolean usesSecret() {
		return this.tls != null && this.tls.usesSecret();
	}

	/** Describes why the peer of a session is not the node at a host; null if it is. */
	@Nullable String findPeerProblem(@Nullable SSLSession session, String host) {
		return (this.tls != null) ? this.tls.findPeerProblem(session, host) : null;
	}

	/** Logs that TLS keeps a node out of the cluster, and notifies the monitor. */
	void reportTls(Refusal kind, @Nullable SocketAddress remote, String reason) {
		report(kind, remote, reason);
		if (remote != null) {
			this.monitor.onRejected(host(remote), "tls", reason);
		}
	}

	/** Logs a refusal. */
	void report(Refusal kind, @Nullable SocketAddress remote, String reason) {
		this.notices.log(Level.WARN, kind.notice(), kind.topic() + " from " + remote + ": " + reason);
	}

	/** Adds to the reason of a timeout that this process was late, if it was. */
	String withLateness(String reason) {
		String lateness = timing().lateness().explainOr("");
		return lateness.isEmpty() ? reason : reason + ". " + lateness;
	}

	/** Returns a handler for the listening socket, which receives each new connection. */
	ChannelHandler acceptor() {
		return new ChannelInboundHandlerAdapter() {

			@Override
			public void channelRead(ChannelHandlerContext context, Object accepted) {
				if (accepted instanceof Channel connection && !add(connection)) {
					connection.unsafe().closeForcibly();
				}
				else {
					context.fireChannelRead(accepted);
				}
			}

		};
	}

	private boolean add(Channel channel) {
		SocketAddress remote = channel.remoteAddress();
		if (remote == null) {
			// already closed
			return false;
		}
		Connection connection = new Connection(channel, host(remote));
		if (!add(remote, connection)) {
			report(Refusal.CONNECTION, remote, "too many connections without a handshake are open");
			return false;
		}
		channel.pipeline().addLast(connection, new ProtocolDetector(this));
		channel.closeFuture().addListener((closed) -> remove(remote, connection));
		return true;
	}

	private synchronized boolean add(SocketAddress remote, Connection connection) {
		int ofHost = this.countByHost.getOrDefault(connection.host, 0);
		if (this.connections.size() >= MAX_CONNECTIONS || ofHost >= MAX_CONNECTIONS_PER_HOST) {
			return false;
		}
		Connection before = this.connections.put(remote, connection);
		if (before == null) {
			this.countByHost.put(connection.host, ofHost + 1);
		}
		return true;
	}

	private synchronized boolean isCrowded(String host) {
		return this.connections.size() >= MAX_CONNECTIONS / 4
				|| this.countByHost.getOrDefault(host, 0) >= MAX_CONNECTIONS_PER_HOST / 4;
	}

	/** A handshake was accepted: removes all limits of the connection. */
	void remove(@Nullable SocketAddress remote) {
		Connection connection = find(remote);
		if (remote != null && connection != null) {
			connection.verified = true;
			remove(remote, connection);
			PortListener.allowSharing(connection.channel);
		}
	}

	private synchronized void remove(SocketAddress remote, Connection connection) {
		// keeps a later connection with the same port
		if (this.connections.remove(remote, connection)) {
			this.countByHost.computeIfPresent(connection.host, (host, count) -> (count > 1) ? count - 1 : null);
		}
	}

	private synchronized @Nullable Connection find(@Nullable SocketAddress remote) {
		return this.connections.get(remote);
	}

	/**
	 * Counts a new stream of another node as pending, until {@link #removeStream}.
	 * @return false if too many streams are pending
	 */
	boolean addStream(ServerCall<?, ?> stream) {
		Connection connection = find(stream.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
		if (connection != null) {
			connection.lastStreamAt = System.nanoTime();
			connection.hasStream = true;
		}
		return this.streams.tryAcquire();
	}

	/** The handshake of a stream was accepted, or the stream has ended. */
	void removeStream() {
		this.streams.release();
	}

	/** Returns the number of connections. */
	synchronized int count() {
		return this.connections.size();
	}

	private static String host(SocketAddress remote) {
		if (remote instanceof InetSocketAddress inet && inet.getAddress() != null) {
			return inet.getAddress().getHostAddress();
		}
		return remote.toString();
	}

	/** Enforces the limits of a connection, from its first byte on. */
	final class Connection extends ChannelDuplexHandler {

		private final Channel channel;

		private final String host;

		private volatile boolean hasStream;

		private volatile long lastStreamAt;

		private volatile boolean verified;

		private long credit = BURST_BYTES;

		private long creditedAt = System.nanoTime();

		private long excess;

		private boolean paused;

		private boolean hasSent;

		private long waitedMs;

		private Connection(Channel channel, String host) {
			this.channel = channel;
			this.host = host;
		}

		@Override
		public void channelActive(ChannelHandlerContext context) {
			checkLater(context, Long.MAX_VALUE);
			context.fireChannelActive();
		}

		/** A flood gets no more than the base time. */
		private void checkLater(ChannelHandlerContext context, long left) {
			long millis = Math.min(left, FIRST_STREAM_TIMEOUT.baseMs());
			this.waitedMs += millis;
			context.executor().schedule(() -> checkProgress(context), millis, TimeUnit.MILLISECONDS);
		}

		private void checkProgress(ChannelHandlerContext context) {
			if (this.verified || !context.channel().isOpen()) {
				return;
			}
			long timeout = isCrowded(this.host) ? HANDSHAKE_TIMEOUT.baseMs() : timing().of(HANDSHAKE_TIMEOUT);
			long left = timeout - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - this.lastStreamAt);
			if (!this.hasStream) {
				awaitFirstStream(context);
			}
			else if (left <= 0) {
				close(context, withLateness("it did not complete a handshake within " + timeout + " ms"));
			}
			else {
				checkLater(context, left);
			}
		}

		private void awaitFirstStream(ChannelHandlerContext context) {
			boolean slow = this.hasSent && (isSecure() || timing().lateness().isLate());
			long left = timing().of(slow ? SLOW_START_TIMEOUT : FIRST_STREAM_TIMEOUT) - this.waitedMs;
			if (left > 0 && !isCrowded(this.host)) {
				checkLater(context, left);
			}
			else {
				String advice = "If it is a member of this cluster, check its processor limit and its garbage collection";
				close(context, "it opened no stream within " + this.waitedMs + " ms. "
						+ timing().lateness().explainOr(advice));
			}
		}

		@Override
		public void channelRead(ChannelHandlerContext context, Object message) {
			this.hasSent = true;
			int bytes = (message instanceof ByteBuf buffer) ? buffer.readableBytes() : 0;
			context.fireChannelRead(message);
			if (this.verified) {
				context.pipeline().remove(this);
			}
			else {
				limitRate(context, bytes);
			}
		}

		private void limitRate(ChannelHandlerContext context, int bytes) {
			long now = System.nanoTime();
			long earned = (long) (BYTES_PER_SECOND * ((now - this.creditedAt) / 1e9));
			this.credit = Math.min(BURST_BYTES, this.credit + earned) - bytes;
			this.creditedAt = now;
			if (this.credit >= 0) {
				return;
			}
			this.excess += Math.min(bytes, -this.credit);
			if (this.excess > MAX_EXCESS_BYTES) {
				close(context, "it sent too much without a handshake");
				return;
			}
			this.paused = true;
			context.channel().config().setAutoRead(false);
			context.executor().schedule(() -> {
				this.paused = false;
				context.channel().config().setAutoRead(true);
			}, -this.credit * 1000 / BYTES_PER_SECOND, TimeUnit.MILLISECONDS);
		}

		@Override
		public void read(ChannelHandlerContext context) {
			// The following decoders request data even during a pause.
			if (!this.paused) {
				context.read();
			}
		}

		/**
		 * Logs that HTTP/2 closes the connection, which grpc does not. With TLS, only
		 * encrypted records pass this handler.
		 */
		@Override
		public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
			if (!this.verified && !isSecure() && message instanceof ByteBuf frame && isGoAway(frame)) {
				long code = frame.getUnsignedInt(frame.readerIndex() + GOAWAY_BYTES - Integer.BYTES);
				// a broken connection is reported as an internal error
				if (code != Http2Error.NO_ERROR.code() && code != Http2Error.INTERNAL_ERROR.code()) {
					report(Refusal.CONNECTION, context.channel().remoteAddress(),
							"it violated HTTP/2, error " + Http2Error.valueOf(code));
				}
			}
			context.write(message, promise);
		}

		/** The payload of another frame may be a buffer of its own. */
		private static boolean isGoAway(ByteBuf frame) {
			int type = frame.readerIndex() + 3;
			// no flags and no stream follow the type
			return frame.readableBytes() >= GOAWAY_BYTES && frame.getByte(type) == GOAWAY
					&& frame.getByte(type + 1) == 0 && frame.getInt(type + 2) == 0;
		}

		private void close(ChannelHandlerContext context, String reason) {
			report(Refusal.CONNECTION, context.channel().remoteAddress(), reason);
			context.close();
		}

	}

}
