package io.clusterboot.internal.transport.grpc;

import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;

import javax.net.ssl.SSLException;

import io.clusterboot.internal.protocol.Disconnect;
import io.grpc.Status;
import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.ssl.NotSslRecordException;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a stream ended.
 *
 * @param reason the reason; {@link Disconnect#CLOSED} for a graceful end
 * @param detail the reason as text
 */
record StreamEnd(Disconnect reason, String detail) {

	/** How grpc reports a TLS alert where it expected HTTP/2 (RFC 8446, section 5.1). */
	private static final String TLS_ALERT = "received bytes: 1503";

	private static final String TLS_ALERT_FIRST_FRAME = "first 5 bytes: 1503";

	static StreamEnd of(Status status) {
		Throwable root = null;
		for (Throwable cause = status.getCause(); cause != null; cause = cause.getCause()) {
			if (cause instanceof NotSslRecordException) {
				return new StreamEnd(Disconnect.SECURITY, TlsFailures.PEER_USES_PLAIN_TEXT);
			}
			Disconnect reason = ofCause(cause);
			if (reason != null) {
				return new StreamEnd(reason, text(status, cause));
			}
			root = cause;
		}
		String text = status.getDescription() + ((root != null) ? root.getMessage() : "");
		if (text.contains(TLS_ALERT) || text.contains(TLS_ALERT_FIRST_FRAME)) {
			return new StreamEnd(Disconnect.SECURITY, TlsFailures.PEER_USES_TLS);
		}
		return new StreamEnd(ofCode(status), text(status, root));
	}

	private static @Nullable Disconnect ofCause(Throwable cause) {
		if (cause instanceof SSLException) {
			return Disconnect.SECURITY;
		}
		if (cause instanceof ConnectTimeoutException || cause instanceof UnknownHostException
				|| cause instanceof NoRouteToHostException || cause instanceof UnresolvedAddressException) {
			return Disconnect.UNREACHABLE;
		}
		if (cause instanceof ConnectException) {
			return Disconnect.REFUSED;
		}
		// When connecting fails, Netty throws a subclass that names the address, here for
		// ENETUNREACH or for ECONNRESET from a closing listener. Later failures are plain
		// SocketExceptions.
		if (cause instanceof SocketException && cause.getClass() != SocketException.class) {
			String message = cause.getMessage();
			return (message != null && message.contains("reset")) ? Disconnect.RESET : Disconnect.UNREACHABLE;
		}
		return null;
	}

	private static Disconnect ofCode(Status status) {
		return switch (status.getCode()) {
			case OK -> Disconnect.CLOSED;
			case PERMISSION_DENIED, UNAUTHENTICATED -> Disconnect.SECURITY;
			case DEADLINE_EXCEEDED -> Disconnect.UNREACHABLE;
			case INVALID_ARGUMENT, RESOURCE_EXHAUSTED, INTERNAL, UNIMPLEMENTED, OUT_OF_RANGE, DATA_LOSS,
					FAILED_PRECONDITION ->
				Disconnect.PROTOCOL;
			default -> Disconnect.RESET;
		};
	}

	private static String text(Status status, @Nullable Throwable cause) {
		String description = status.getDescription();
		// the message of an unknown host may be only its name
		String message = (cause != null && !(cause instanceof UnknownHostException)) ? cause.getMessage() : null;
		if (message == null) {
			return (description != null) ? DecodingLimits.shortened(description) : status.getCode().toString();
		}
		return DecodingLimits.shortened((cause instanceof SSLException) ? TlsFailures.ofDialled(message) : message);
	}

}
