package io.clusterboot.internal.transport.grpc;

import java.util.function.Consumer;

import io.clusterboot.internal.Limits;
import io.clusterboot.internal.joining.Rejection;
import io.clusterboot.internal.joining.Request;
import io.clusterboot.internal.joining.Response;
import io.clusterboot.internal.protocol.Disconnect;
import io.clusterboot.internal.protocol.Input;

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
	void reply(Response response) {
		byte[] message = encode(response);
		onLoop(() -> {
			if (!hasEnded()) {
				transmit(message);
				close("");
			}
		});
	}

	private static byte[] encode(Response response) {
		byte[] message = CallCodec.encode(response);
		if (message.length <= Limits.WELCOME_BYTES) {
			return message;
		}
		return CallCodec.encode(new Response.Rejected(Rejection.TOO_MANY_MEMBERS,
				"The cluster's state is too large to be sent: " + message.length + " bytes", 0));
	}

	@Override
	void onMessage(byte[] message) throws MalformedFrameException {
		cancelHandshakeTimeout();
		Request request = CallCodec.decodeRequest(message);
		String problem = findCertificateProblem(request.from().self().address().host());
		if (problem == null) {
			this.inputs.accept(new Input.CallReceived(this.number, request));
		}
		else {
			reply(new Response.Rejected(Rejection.CERTIFICATE, problem, 0));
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
