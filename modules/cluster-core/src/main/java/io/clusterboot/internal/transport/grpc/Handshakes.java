package io.clusterboot.internal.transport.grpc;

import java.util.concurrent.Executor;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;

/**
 * Computes the TLS handshakes of this JVM on a few threads of their own, so that they do
 * not delay the event loops. The oldest connection goes first, so that handshakes end one
 * after the other instead of all being late. One that waits for its peer holds no thread.
 * <p>
 * The TLS handler of gRPC computes on the event loop of a server, and ends a handshake
 * after 10 s. Neither can be configured, so it is replaced before it has read anything.
 * {@link PeerConnection} and {@link UnverifiedConnections} limit the time instead.
 */
@ChannelHandler.Sharable
final class Handshakes extends ChannelInboundHandlerAdapter {

	/** For the sockets that a node dials. */
	static final Handshakes DIALLED = new Handshakes("cluster-tls-out");

	/** For accepted sockets, a flood of which does not delay the dialled ones. */
	static final Handshakes ACCEPTED = new Handshakes("cluster-tls-in");

	private final AtomicLong connections = new AtomicLong();

	private final Executor threads;

	private Handshakes(String name) {
		int size = Math.max(2, Runtime.getRuntime().availableProcessors() / 2);
		ThreadPoolExecutor threads = new ThreadPoolExecutor(size, size, 1, TimeUnit.SECONDS,
				new PriorityBlockingQueue<>(), EventLoops.threadFactory(name));
		threads.allowCoreThreadTimeOut(true);
		this.threads = threads;
	}

	@Override
	public void channelActive(ChannelHandlerContext context) {
		// gRPC adds its handler during this event, if not before
		context.fireChannelActive();
		SslHandler original = context.pipeline().get(SslHandler.class);
		if (original != null && original.handshakeFuture().cancel(false)) {
			long connection = this.connections.incrementAndGet();
			SslHandler patient = new SslHandler(ReferenceCountUtil.retain(original.engine()),
					(task) -> this.threads.execute(new Step(connection, context.channel(), task)));
			patient.setHandshakeTimeoutMillis(0);
			context.pipeline().replace(original, null, patient);
		}
		context.pipeline().remove(this);
	}

	/** A part of a handshake. A connection has only one at a time. */
	private record Step(long connection, Channel socket, Runnable task) implements Runnable, Comparable<Step> {

		@Override
		public void run() {
			if (this.socket.isOpen()) {
				this.task.run();
			}
		}

		@Override
		public int compareTo(Step other) {
			return Long.compare(this.connection, other.connection);
		}

	}

}
