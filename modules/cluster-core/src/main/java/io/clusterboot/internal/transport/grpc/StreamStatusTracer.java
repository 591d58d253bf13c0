package io.clusterboot.internal.transport.grpc;

import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;

/**
 * Keeps the status with which an accepted stream ended, as the listener of the stream
 * does not receive it. It also reports bytes before their message is complete.
 */
final class StreamStatusTracer extends ServerStreamTracer {

	private static final Context.Key<StreamStatusTracer> KEY = Context.key("cluster-stream-status");

	private volatile Status status = Status.UNKNOWN;

	private volatile Runnable onBytes = () -> {
	};

	/** Returns the tracer of the stream that grpc is accepting on this thread. */
	static StreamStatusTracer current() {
		return KEY.get();
	}

	/** Returns the status of the ended stream; UNKNOWN before its end. */
	Status status() {
		return this.status;
	}

	void setOnBytes(Runnable onBytes) {
		this.onBytes = onBytes;
	}

	@Override
	public void inboundWireSize(long bytes) {
		this.onBytes.run();
	}

	@Override
	public Context filterContext(Context context) {
		return context.withValue(KEY, this);
	}

	@Override
	public void streamClosed(Status status) {
		this.status = status;
	}

	static final class Factory extends ServerStreamTracer.Factory {

		@Override
		public ServerStreamTracer newServerStreamTracer(String fullMethodName, Metadata headers) {
			return new StreamStatusTracer();
		}

	}

}
