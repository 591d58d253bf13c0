package io.clusterboot.internal.transport.grpc;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.clusterboot.BindFailedException;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;

/**
 * Creates the server that other nodes dial, with limits on the resources that they can
 * use.
 *
 * @param loops the event loops of the connections
 * @param tls the TLS context; null for plain text
 * @param unverified limits connections until a handshake is accepted
 * @param sockets receives the accepted sockets
 * @param maxMessageBytes the largest message of any stream
 * @param customizer is applied last
 */
record PortListener(EventLoopGroup loops, @Nullable SslContext tls, UnverifiedConnections unverified, Sockets sockets,
		int maxMessageBytes, Consumer<? super NettyServerBuilder> customizer) {

	private static final Set<String> WILDCARDS = Set.of("*", "0.0.0.0", "::");

	/** Timeout of a connection without a stream, longer than on the dialling side. */
	static final int IDLE_TIMEOUT_SECONDS = 10;

	/** The streams of one node: enough for a link, two conversations and some calls. */
	static final int MAX_STREAMS = 8;

	/**
	 * A proxy of a service mesh may pass the streams of all nodes through one connection.
	 * All may be cancelled at once, so this also limits the resets in a window
	 * (CVE-2023-44487).
	 */
	private static final int MAX_SHARED_STREAMS = UnverifiedConnections.MAX_CONNECTIONS_PER_HOST * MAX_STREAMS;

	private static final int RESETS_WINDOW_SECONDS = 30;

	/**
	 * Starts to listen.
	 * @param host the host to listen on
	 * @param port the port; 0 picks a free one
	 * @param service the service
	 * @return the server, which listens
	 * @throws BindFailedException if the port cannot be bound
	 */
	Server listen(String host, int port, ServerServiceDefinition service) {
		NettyServerBuilder builder = NettyServerBuilder.forAddress(address(host, port))
			.bossEventLoopGroup(this.loops)
			.workerEventLoopGroup(this.loops)
			.channelFactory(this::newServerChannel)
			.directExecutor()
			.flowControlWindow(ChannelFactory.FLOW_CONTROL_WINDOW)
			.maxInboundMessageSize(this.maxMessageBytes)
			.maxInboundMetadataSize(ChannelFactory.HEADER_BYTES)
			.maxConcurrentCallsPerConnection(MAX_STREAMS)
			// Before the handshake, UnverifiedConnections limits the rate of all frames.
			.maxRstFramesPerWindow(MAX_SHARED_STREAMS, RESETS_WINDOW_SECONDS)
			// gRPC forgives a ping only after a write of its own, not after a direct one.
			.permitKeepAliveTime(0, TimeUnit.SECONDS)
			// UnverifiedConnections ends a handshake before, and logs why.
			.handshakeTimeout(2 * this.unverified.timing().longest(UnverifiedConnections.SLOW_START_TIMEOUT),
					TimeUnit.MILLISECONDS)
			.maxConnectionIdle(IDLE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
			.decompressorRegistry(ChannelFactory.NO_COMPRESSION)
			.addStreamTracerFactory(new StreamStatusTracer.Factory())
			.addService(service);
		if (this.tls != null) {
			builder.sslContext(this.tls);
		}
		if (ChannelFactory.HEAP_BUFFERS != null) {
			builder.withChildOption(ChannelOption.ALLOCATOR, ChannelFactory.HEAP_BUFFERS);
		}
		this.customizer.accept(builder);
		try {
			return builder.build().start();
		}
		catch (IOException ex) {
			throw new BindFailedException(host, port, "Cannot listen on " + host + ":" + port + ": " + reason(ex),
					bindException(ex));
		}
	}

	/**
	 * Lets a connection with an accepted handshake carry the streams of many nodes. If
	 * each connection began with that limit, strangers could fill the memory with
	 * streams, which stay open until both sides have closed them. Called on its event
	 * loop.
	 */
	static void allowSharing(Channel connection) {
		ChannelHandlerContext context = connection.pipeline().context(Http2ConnectionHandler.class);
		// A closed connection has no handlers.
		if (context != null) {
			Http2ConnectionHandler http2 = (Http2ConnectionHandler) context.handler();
			// Netty applies the limit when the peer acknowledges it.
			http2.encoder()
				.writeSettings(context, new Http2Settings().maxConcurrentStreams(MAX_SHARED_STREAMS),
						context.newPromise())
				.addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
			http2.flush(context);
		}
	}

	private static InetSocketAddress address(String host, int port) {
		return WILDCARDS.contains(host) ? new InetSocketAddress(port) : new InetSocketAddress(host, port);
	}

	private ServerChannel newServerChannel() {
		ServerChannel channel = new NioServerSocketChannel();
		channel.pipeline().addLast(this.unverified.acceptor(), this.sockets);
		return channel;
	}

	private static Throwable bindException(IOException failure) {
		for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
			if (cause instanceof BindException) {
				return cause;
			}
		}
		return failure;
	}

	private static String reason(IOException failure) {
		return String.valueOf(bindException(failure).getMessage());
	}

}
