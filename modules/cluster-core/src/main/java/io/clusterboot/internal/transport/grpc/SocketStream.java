package io.clusterboot.internal.transport.grpc;

import java.util.ArrayList;
import java.util.List;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AttributeKey;
import org.jspecify.annotations.Nullable;

/**
 * The stream of HTTP/2 that carries a stream of gRPC, which gRPC does not reveal.
 *
 * @param context the place of the HTTP/2 handler in the pipeline of the socket
 * @param stream the stream
 * @param sockets the sockets of the node
 */
record SocketStream(ChannelHandlerContext context, Http2Stream stream, Sockets sockets) {

	private static final AttributeKey<Http2Connection.PropertyKey> SEEN = AttributeKey.valueOf(SocketStream.class,
			"seen");

	/**
	 * Returns the stream whose headers gRPC is reading on the current thread. This is
	 * called for each stream of a socket, so it is the only one with headers that no
	 * earlier call has seen.
	 * @return null if the stream is not certain
	 * @throws IllegalStateException if gRPC reads in another way
	 */
	static @Nullable SocketStream beingRead(NioSocketChannel socket, Sockets sockets) {
		ChannelHandlerContext context = socket.pipeline().context(Http2ConnectionHandler.class);
		if (context == null || !socket.eventLoop().inEventLoop()) {
			throw new IllegalStateException("Netty's handler of HTTP/2 does not read the headers");
		}
		Http2Connection connection = ((Http2ConnectionHandler) context.handler()).connection();
		if (socket.attr(SEEN).get() == null) {
			socket.attr(SEEN).set(connection.newKey());
		}
		Http2Connection.PropertyKey seen = socket.attr(SEEN).get();
		List<Http2Stream> unseen = new ArrayList<>();
		try {
			connection.forEachActiveStream((stream) -> {
				if (stream.isHeadersReceived() && stream.setProperty(seen, true) == null) {
					unseen.add(stream);
				}
				return true;
			});
		}
		catch (Http2Exception ex) {
			throw new IllegalStateException("Only the visitor can fail", ex);
		}
		return (unseen.size() == 1) ? new SocketStream(context, unseen.get(0), sockets) : null;
	}

	Http2ConnectionHandler http2() {
		return (Http2ConnectionHandler) this.context.handler();
	}

}
