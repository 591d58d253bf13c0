package io.clusterboot.internal.transport.grpc;

import java.net.SocketAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.logging.Printable;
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

	private final Map<Addresses, NioSocketChannel> open = new ConcurrentHashMap<>();

	private final Notices notices = new Notices();

	private final BooleanSupplier late;

	private volatile boolean hidden;

	Sockets(BooleanSupplier late) {
		this.late = late;
	}

	/**
	 * Whether the node is so late that only the event loop may write; see
	 * {@link SharedSocket}.
	 */
	boolean isLate() {
		return this.late.getAsBoolean();
	}

	/** Adds a socket for as long as it is connected. */
	NioSocketChannel add(NioSocketChannel socket) {
		socket.pipeline().addLast(new ChannelInboundHandlerAdapter() {

			@Override
			public void channelActive(ChannelHandlerContext context) {
				Addresses addresses = new Addresses(socket.localAddress(), socket.remoteAddress());
				Sockets.this.open.put(addresses, socket);
				socket.closeFuture().addListener((closed) -> Sockets.this.open.remove(addresses, socket));
				context.fireChannelActive();
				context.pipeline().remove(this);
			}

		});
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

	/** No further stream gets a {@link DirectWriter}. */
	void hide() {
		this.hidden = true;
	}

	boolean isHidden() {
		return this.hidden;
	}

	/**
	 * Takes a step towards a {@link DirectWriter}. If it fails, Netty or gRPC is not as
	 * expected, and the sockets are hidden.
	 * @return null if they are hidden
	 */
	<T> @Nullable T unlessHidden(Supplier<@Nullable T> step) {
		try {
			return isHidden() ? null : step.get();
		}
		catch (LinkageError | RuntimeException ex) {
			hide();
			this.notices.warnOnce("network.direct-writes-off", "",
					"Direct writes are off, because Netty or gRPC is not as expected: " + Printable.clause(ex)
							+ ". gRPC writes the messages instead, which is slower. "
							+ "Use the versions that Spring Boot manages, or set clusterboot.direct-writes=false");
			return null;
		}
	}

	/** See {@link SocketStream#beingRead}. */
	@Nullable SocketStream identifyStream(Attributes stream) {
		NioSocketChannel socket = find(stream);
		return (socket != null) ? unlessHidden(() -> SocketStream.beingRead(socket, this)) : null;
	}

	/** Returns the socket of a stream; null if it is unknown. */
	@Nullable NioSocketChannel find(Attributes stream) {
		return this.open.get(
				new Addresses(stream.get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR), stream.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)));
	}

	private record Addresses(@Nullable SocketAddress local, @Nullable SocketAddress remote) {
	}

}
