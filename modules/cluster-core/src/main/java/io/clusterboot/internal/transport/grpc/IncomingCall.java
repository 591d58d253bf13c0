package io.clusterboot.internal.transport.grpc;

import java.util.function.Consumer;

import io.clusterboot.internal.Limits;
import io.clusterboot.internal.joining.Rejection;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.protocol.DatabaseMark;
import io.clusterboot.internal.protocol.Disconnect;
import io.clusterboot.internal.protocol.Input;
import org.jspecify.annotations.Nullable;

/**
 * A request of another node and its one response.
 */
final class IncomingCall extends PeerStream {

	private final long number;

	private final Consumer<Input> inputs;

	IncomingCall(Side side, long number, Consumer<Input> inputs, Consumer<PeerStream> atEnd) {
		super(side, atEnd);
		this.number = number;
		this.inputs = inputs;
	}

	/** Responds and ends the call. May be called by any thread. */
	void reply(Response response, @Nullable DatabaseMark mark) {
		byte[] message = encode(response, mark);
		onLoop(() -> {
			if (!hasEnded()) {
				transmit(message);
				close("");
			}
		});
	}

	private static byte[] encode(Response response, @Nullable DatabaseMark mark) {
		byte[] message = CallCodec.encode(response, mark);
		if (message.length <= Limits.WELCOME_BYTES) {
			return message;
		}
		return CallCodec.encode(new Response.Rejected(Rejection.TOO_MANY_MEMBERS,
				"The cluster's state is too large to be sent: " + message.length + " bytes", 0), mark);
	}

	@Override
	void onMessage(byte[] message) throws MalformedFrameException {
		cancelHandshakeTimeout();
		Input.CallReceived call = CallCodec.decodeRequest(this.number, message);
		String problem = findCertificateProblem(call.request().from().self().address().host());
		if (problem == null) {
			this.inputs.accept(call);
		}
		else {
			reply(new Response.Rejected(Rejection.CERTIFICATE, problem, 0), null);
		}
	}

	@Override
	void onHalfClose() {
		// follows the request, and precedes the response
	}

	@Override
	void onHandshakeTimeout() {
		fail(Disconnect.UNREACHABLE, "no request in time");
	}

	@Override
	void onEnd(Disconnect reason, String detail) {
		// A response that comes later is dropped.
	}

}
