package io.clusterboot.internal.transport.grpc;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.Limits;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;

/**
 * A gRPC client that can send arbitrary messages to a node.
 */
final class RawClient implements AutoCloseable {

	private final ManagedChannel channel;

	RawClient(NodeAddress address) {
		this.channel = NettyChannelBuilder.forAddress(address.host(), address.port())
			.usePlaintext()
			.disableRetry()
			.build();
	}

	/** Opens a link and sends some messages. */
	RawStream link(byte[]... messages) {
		return stream(Methods.LINK, messages);
	}

	/** Sends a request. */
	RawStream ask(byte[] message) {
		RawStream stream = stream(Methods.CALL, message);
		stream.call.halfClose();
		return stream;
	}

	private RawStream stream(MethodDescriptor<byte[], byte[]> method, byte[]... messages) {
		ClientCall<byte[], byte[]> call = this.channel.newCall(method,
				CallOptions.DEFAULT.withMaxInboundMessageSize(Limits.WELCOME_BYTES));
		RawStream stream = new RawStream(call);
		call.start(stream, new Metadata());
		call.request(100);
		for (byte[] message : messages) {
			stream.send(message);
		}
		return stream;
	}

	@Override
	public void close() {
		this.channel.shutdownNow();
		try {
			if (!this.channel.awaitTermination(10, TimeUnit.SECONDS)) {
				throw new AssertionError("A channel does not end");
			}
		}
		catch (InterruptedException ex) {
			throw new AssertionError(ex);
		}
	}

	/** A gRPC stream. */
	static final class RawStream extends ClientCall.Listener<byte[]> {

		private final ClientCall<byte[], byte[]> call;

		private final BlockingQueue<byte[]> received = new LinkedBlockingQueue<>();

		private final CompletableFuture<Status> end = new CompletableFuture<>();

		private RawStream(ClientCall<byte[], byte[]> call) {
			this.call = call;
		}

		void send(byte[] message) {
			this.call.sendMessage(message);
		}

		void cancel() {
			this.call.cancel("enough", null);
		}

		byte[] next() {
			try {
				byte[] message = this.received.poll(30, TimeUnit.SECONDS);
				if (message == null) {
					throw new AssertionError("No message within 30 s");
				}
				return message;
			}
			catch (InterruptedException ex) {
				throw new AssertionError(ex);
			}
		}

		Status end() {
			return this.end.orTimeout(30, TimeUnit.SECONDS).join();
		}

		@Override
		public void onMessage(byte[] message) {
			this.received.add(message);
		}

		@Override
		public void onClose(Status status, Metadata trailers) {
			this.end.complete(status);
		}

	}

}
