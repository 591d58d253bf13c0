package io.clusterboot.internal.transport.grpc;

import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.nio.NioSocketChannel;
import org.jspecify.annotations.Nullable;

/**
 * The open sockets of a node, among which a stream finds its own for a
 * {@link DirectWriter}. gRPC reveals only the addresses of a stream. Thread-safe.
 */
@ChannelHandler.Sharable
final class Sockets extends ChannelInboundHandlerAdapter {

	private final Set<NioSocketChannel> open = ConcurrentHashMap.newKeySet();

	private volatile boolean hidden;

	/** Adds a socket until it is closed. */
	NioSocketChannel add(NioSocketChannel socket) {
		this.open.add(socket);
		socket.closeFuture().addListener((closed) -> this.open.remove(socket));
		return socket;
	}

	/** Adds each socket that the listening one accepts, and prepares its handshake. */
	@Override
	public void channelRead(ChannelHandlerContext context, Object accepted) {
		if (accepted instanceof NioSocketChannel socket) {
			add(socket).pipeline().addLast(Handshakes.ACCEPTED);
		}
		context.fireChannelRead(accepted);
	}

	/** No further stream finds its socket. */
	void hide() {
		this.hidden = true;
	}

	/** See {@link SocketStream#beingRead}. */
	@Nullable SocketStream identifyStream(Attributes stream) {
		NioSocketChannel socket = find(stream);
		return (socket != null) ? SocketStream.beingRead(socket) : null;
	}

	/** Returns the socket of a stream; null if it is unknown or hidden. */
	@Nullable NioSocketChannel find(Attributes stream) {
		return this.open.stream()
			.filter((socket) -> !this.hidden && socket.isActive()
					&& Objects.equals(socket.remoteAddress(), stream.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR))
					&& Objects.equals(socket.localAddress(), stream.get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR)))
			.findAny()
			.orElse(null);
	}

}
