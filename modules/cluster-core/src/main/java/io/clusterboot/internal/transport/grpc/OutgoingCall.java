package io.clusterboot.internal.transport.grpc;

import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.clusterboot.internal.Limits;
import io.clusterboot.internal.protocol.Disconnect;
import io.clusterboot.internal.protocol.Input;
import io.clusterboot.internal.protocol.Output;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * A request of this node and its one response.
 */
final class OutgoingCall extends ClientCall.Listener<byte[]> {

	/**
	 * The event loop judges a timeout, and only after it has read its sockets. Otherwise
	 * a late loop would hide that the other host has accepted the connection.
	 */
	private static final long CATCH_UP_MS = 20;

	private final long number;

	private final PeerConnection.Handle connection;

	private final Consumer<Input> inputs;

	private byte @Nullable [] response;

	private OutgoingCall(long number, PeerConnection.Handle connection, Consumer<Input> inputs) {
		this.number = number;
		this.connection = connection;
		this.inputs = inputs;
	}

	/**
	 * Sends a request. The call releases the connection and reports the result to the
	 * node.
	 */
	static void start(Output.Call output, PeerConnection.Handle connection, Consumer<Input> inputs) {
		ClientCall<byte[], byte[]> call = connection.newCall(Methods.CALL,
				CallOptions.DEFAULT.withMaxInboundMessageSize(Limits.WELCOME_BYTES)
					.withDeadlineAfter(output.timeoutMillis(), TimeUnit.MILLISECONDS));
		connection.expectAnswer(() -> {
			// The call has its own timeout.
		});
		call.start(new OutgoingCall(output.call(), connection, inputs), new Metadata());
		call.request(2);
		call.sendMessage(CallCodec.encode(output.request(), output.mark()));
		call.halfClose();
	}

	@Override
	public void onMessage(byte[] message) {
		this.response = message;
	}

	@Override
	public void onClose(Status status, Metadata trailers) {
		this.connection.release(status);
		if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
			// the first task follows that which connects
			this.connection.loop().execute(() -> {
				Future<?> unused = this.connection.loop().schedule(this::onTimeout, CATCH_UP_MS, TimeUnit.MILLISECONDS);
			});
		}
		else if (!status.isOk()) {
			StreamEnd failure = StreamEnd.of(status);
			boolean otherSecret = TlsFailures.showsOtherSecret(status.getCause(), this.connection.usesSecret());
			fail(otherSecret ? Disconnect.OTHER_SECRET : failure.reason(), failure.detail());
		}
		else if (this.response == null) {
			fail(Disconnect.PROTOCOL, "a response without content");
		}
		else {
			decode(this.response);
		}
	}

	/** The text of gRPC for a timeout lists its internals, and differs each time. */
	private void onTimeout() {
		if (this.connection.showsLife()) {
			fail(this.connection.isMute() ? Disconnect.MUTE : Disconnect.SLOW,
					"accepts connections, but has not answered in time");
		}
		else {
			fail(Disconnect.UNREACHABLE, "timed out");
		}
	}

	private void decode(byte[] message) {
		try {
			this.inputs.accept(CallCodec.decodeResponse(this.number, message));
		}
		catch (MalformedFrameException ex) {
			fail(Disconnect.PROTOCOL, String.valueOf(ex.getMessage()));
		}
	}

	private void fail(Disconnect reason, String detail) {
		this.inputs.accept(new Input.CallFailed(this.number, reason, detail));
	}

}
