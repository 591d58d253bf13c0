package io.clusterboot.internal.transport.grpc;

import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.secret.QuickKeys;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import io.netty.handler.ssl.SslHandler;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

import static io.clusterboot.internal.transport.grpc.Talk.message;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that gRPC goes on writing if Netty is not as expected. Only the dialling side has
 * such a socket.
 */
@Tag("slow")
@Tag("patient")
class DirectWriteFallbackTests {

	private static final TlsMaterial TLS = TlsMaterial.of(new QuickKeys().accepting());

	private static final int WINDOW = 1024 * 1024;

	private final Logger logger = (Logger) LoggerFactory.getLogger(Loggers.NETWORK.getName());

	private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

	@BeforeEach
	void collectLines() {
		this.lines.start();
		this.logger.addAppender(this.lines);
	}

	@AfterEach
	void stopCollecting() {
		this.logger.detachAppender(this.lines);
	}

	@ParameterizedTest
	@ValueSource(strings = { "<init>", "endTurn" })
	void missingMethodOfNetty(String caller) throws Exception {
		assertFallsBack(TLS, "NoSuchMethodError: unsafe", () -> new NioSocketChannel() {

			@Override
			public NioUnsafe unsafe() {
				if (StackWalker.getInstance()
					.walk((frames) -> frames.anyMatch((frame) -> frame.getMethodName().equals(caller)
							&& frame.getClassName().equals(SharedSocket.class.getName())))) {
					throw new NoSuchMethodError("unsafe");
				}
				return super.unsafe();
			}

		});
	}

	@Test
	void unknownHandlerThatWouldMissBytes() throws Exception {
		assertFallsBack(null, "handler io.netty.channel.ChannelOutboundHandlerAdapter",
				() -> socketWith(new ChannelOutboundHandlerAdapter()));
	}

	@Test
	void otherHandlerOfTls() throws Exception {
		assertFallsBack(TLS, "OtherTls", () -> socketWith(new ChannelInboundHandlerAdapter() {

			@Override
			public void channelActive(ChannelHandlerContext context) {
				context.fireChannelActive();
				SslHandler original = context.pipeline().get(SslHandler.class);
				original.handshakeFuture().cancel(false);
				context.pipeline().replace(original, null, new OtherTls(original));
			}

		}));
	}

	@Test
	void otherFlowControl() throws Exception {
		assertFallsBack(null, "The flow control is", () -> socketWith(new ChannelInboundHandlerAdapter() {

			@Override
			public void channelRead(ChannelHandlerContext context, Object bytes) {
				Http2Connection http2 = context.pipeline().get(Http2ConnectionHandler.class).connection();
				Http2RemoteFlowController original = http2.remote().flowController();
				http2.remote()
					.flowController((Http2RemoteFlowController) Proxy.newProxyInstance(getClass().getClassLoader(),
							new Class<?>[] { Http2RemoteFlowController.class },
							(proxy, method, arguments) -> method.invoke(original, arguments)));
				context.fireChannelRead(bytes);
				context.pipeline().remove(this);
			}

		}));
	}

	private static NioSocketChannel socketWith(ChannelHandler handler) {
		NioSocketChannel socket = new NioSocketChannel();
		socket.pipeline().addLast(handler);
		return socket;
	}

	private void assertFallsBack(@Nullable TlsMaterial tls, String reason, Supplier<NioSocketChannel> socket)
			throws InterruptedException {
		AtomicReference<Sockets> sockets = new AtomicReference<>();
		try (Talk first = new Talk(tls, (server) -> {
		}, (channel) -> channel.channelFactory(() -> sockets.get().add(socket.get()), InetSocketAddress.class))) {
			sockets.set(first.dialling.transport.sockets);
			assertOnlyGrpcWrites(first.open(WINDOW));
			assertOnlyGrpcWrites(new Talk(first).open(WINDOW));
		}
		assertThat(this.lines.list).extracting(ILoggingEvent::getFormattedMessage)
			.filteredOn((line) -> line.startsWith("Direct writes are off"))
			.singleElement()
			.asString()
			.contains(reason);
	}

	private static void assertOnlyGrpcWrites(Talk talk) throws InterruptedException {
		for (int number = 2; number < 30; number++) {
			talk.dialling.send(message(number, 5000));
			talk.accepting.expect(message(number, 5000));
			talk.accepting.sendDirectly(message(number, 1));
			talk.dialling.expect(message(number, 1));
		}
		assertThat(talk.dialling.direct).hasValue(0);
	}

	private static final class OtherTls extends SslHandler {

		OtherTls(SslHandler original) {
			super(original.engine());
		}

	}

}
