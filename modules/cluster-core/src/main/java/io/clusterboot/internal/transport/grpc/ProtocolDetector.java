package io.clusterboot.internal.transport.grpc;

import java.nio.charset.StandardCharsets;
import java.util.List;

import javax.net.ssl.SSLException;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;

/**
 * Checks the first bytes of an accepted connection, and closes it unless they come from a
 * node with the same TLS setting. Logs the reason in one line, before the connection
 * costs processor time or causes a stack trace.
 */
final class ProtocolDetector extends ByteToMessageDecoder {

	/** How HTTP/2 starts (RFC 9113, section 3.4). */
	private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

	/** How TLS starts: a handshake record (RFC 8446, section 5.1). */
	private static final byte TLS_HANDSHAKE = 0x16;

	/**
	 * The TLS alert "protocol_version", by which a dialling node without TLS detects that
	 * this one uses TLS.
	 */
	private static final byte[] TLS_ALERT = { 0x15, 0x03, 0x03, 0x00, 0x02, 0x02, 0x46 };

	private final UnverifiedConnections connections;

	private final boolean secure;

	/** Creates the detector of one connection. */
	ProtocolDetector(UnverifiedConnections connections) {
		this.connections = connections;
		this.secure = connections.isSecure();
	}

	@Override
	protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
		if (this.secure) {
			decodeSecure(context, in);
		}
		else {
			decodePlain(context, in);
		}
	}

	private void decodeSecure(ChannelHandlerContext context, ByteBuf in) {
		if (in.getByte(in.readerIndex()) != TLS_HANDSHAKE) {
			context.writeAndFlush(Unpooled.wrappedBuffer(TLS_ALERT)).addListener(ChannelFutureListener.CLOSE);
			reject(context, in);
			return;
		}
		SslHandler handler = context.pipeline().get(SslHandler.class);
		if (handler != null) {
			handler.handshakeFuture().addListener((handshake) -> {
				Throwable failure = handshake.cause();
				if (failure instanceof SSLException
						&& TlsFailures.isAboutIdentity(String.valueOf(failure.getMessage()))) {
					this.connections.reportTls(Refusal.CONNECTION, context.channel().remoteAddress(),
							"the TLS handshake failed: " + TlsFailures.ofAccepted(String.valueOf(failure.getMessage()),
									this.connections.usesSecret()));
				}
				else if (failure != null && !TlsFailures.isAbandoned(failure)) {
					report(context, "the TLS handshake failed: " + failure.getMessage());
				}
			});
		}
		context.pipeline().remove(this);
	}

	private void decodePlain(ChannelHandlerContext context, ByteBuf in) {
		int length = Math.min(in.readableBytes(), PREFACE.length);
		for (int i = 0; i < length; i++) {
			if (in.getByte(in.readerIndex() + i) != PREFACE[i]) {
				reject(context, in);
				context.close();
				return;
			}
		}
		if (length == PREFACE.length) {
			context.pipeline().remove(this);
		}
	}

	private void reject(ChannelHandlerContext context, ByteBuf in) {
		String reason = describe(in);
		if (reason.endsWith(TlsFailures.SAME_TLS)) {
			this.connections.reportTls(Refusal.CONNECTION, context.channel().remoteAddress(), reason);
		}
		else {
			report(context, reason);
		}
		in.skipBytes(in.readableBytes());
	}

	private String describe(ByteBuf in) {
		String start = in.toString(in.readerIndex(), Math.min(in.readableBytes(), PREFACE.length),
				StandardCharsets.ISO_8859_1);
		if (start.charAt(0) == TLS_HANDSHAKE) {
			return TlsFailures.PEER_USES_TLS;
		}
		if (this.secure && start.startsWith("PRI * HTTP/2")) {
			return TlsFailures.PEER_USES_PLAIN_TEXT;
		}
		if (start.matches("(?s)[A-Z]{3,7} .*")) {
			return "it sent an HTTP/1 request, but this is the cluster port and not the port of the application";
		}
		return "it does not use the protocol of the cluster";
	}

	private void report(ChannelHandlerContext context, String reason) {
		this.connections.report(Refusal.CONNECTION, context.channel().remoteAddress(), reason);
	}

}
