package io.clusterboot.internal.transport.grpc;

import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import io.clusterboot.internal.Validity;
import io.clusterboot.internal.time.Pacing;
import io.clusterboot.internal.time.PeerWait;
import io.grpc.Attributes;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientStreamTracer;
import io.grpc.ConnectivityState;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import org.jspecify.annotations.Nullable;

/**
 * A connection that this node dialled, and its streams. The failure of one stream does
 * not affect it. If it fails itself, is silent or is full, it is <em>retired</em>: it
 * takes no further streams, and closes after the last one. Thread-safe.
 */
final class PeerConnection {

	/** How long it stays open without a stream, less than the other side allows. */
	private static final long IDLE_MS = PortListener.IDLE_TIMEOUT_SECONDS * 1000L - Pacing.LINGER.ms();

	/**
	 * The other side answers a new stream on its event loop. If nothing at all arrives
	 * for this time, a firewall may have dropped the connection.
	 */
	private static final PeerWait ANSWER_TIMEOUT = PeerWait.NEWS;

	/**
	 * A host name may come to lead elsewhere. After this time, only a stream that is
	 * still open shows that the connection leads to the right node.
	 */
	private static final long NAME_VALID_NANOS = TimeUnit.MILLISECONDS.toNanos(Pacing.REST.ms());

	/** For this time after a sign of life, a peer that does not answer is slow. */
	private static final PeerWait RECENT = PeerWait.LINK;

	private final Route route;

	private final EventLoop loop;

	private final ChannelFactory factory;

	private final ManagedChannel channel;

	private final Consumer<PeerConnection> atEnd;

	private final SignsOfLife signs = new SignsOfLife();

	/** Whether the other side has answered a stream. */
	private volatile boolean answered;

	private volatile long answeredNanos;

	private final long createdNanos = System.nanoTime();

	private @Nullable Silence silence;

	private int streams;

	private boolean attempting;

	private boolean retired;

	private @Nullable Future<?> idleTimeout;

	/**
	 * Creates a connection that is not open yet.
	 * @param atEnd is called on the event loop when the connection closes
	 */
	PeerConnection(Route route, EventLoop loop, ChannelFactory factory, Consumer<PeerConnection> atEnd) {
		this.route = route;
		this.loop = loop;
		this.factory = factory;
		this.channel = factory.create(route, loop, this.signs);
		this.atEnd = atEnd;
	}

	/**
	 * Opens the connection with a link that ends before its first frame, which every
	 * version closes without a log line. The attempt thereby outlives the request that
	 * began it, and the other side gets the stream that it demands of a new connection.
	 * @param onTimeout is called on the event loop if that link gets no answer
	 * @return the first use
	 */
	synchronized Handle openShared(long timeoutMs, Runnable onTimeout) {
		Handle attempt = use();
		this.attempting = true;
		this.loop.execute(() -> {
			ClientCall<byte[], byte[]> call = attempt.newCall(Methods.LINK,
					CallOptions.DEFAULT.withExecutor(EventLoops.inlineExecutor(this.loop))
						.withDeadlineAfter(timeoutMs, TimeUnit.MILLISECONDS));
			call.start(new ClientCall.Listener<>() {

				@Override
				public void onClose(Status status, Metadata trailers) {
					if (status.getCode() == Status.Code.DEADLINE_EXCEEDED && !PeerConnection.this.answered) {
						onTimeout.run();
					}
					endAttempt(attempt, status);
				}

			}, new Metadata());
			call.request(Integer.MAX_VALUE);
			call.halfClose();
		});
		return use();
	}

	private synchronized void endAttempt(Handle attempt, Status status) {
		this.attempting = false;
		this.retired |= !this.answered;
		attempt.release(status);
	}

	/** Returns the only use, at whose end the connection closes. */
	synchronized Handle openForOneStream() {
		this.retired = true;
		return use();
	}

	/** Returns a further use; null if the connection is retired. */
	synchronized @Nullable Handle tryUse() {
		if (!takesStream(System.nanoTime())) {
			retire();
		}
		return this.retired ? null : use();
	}

	private boolean takesStream(long now) {
		ConnectivityState state = this.channel.getState(false);
		if (!this.answered) {
			return state != ConnectivityState.TRANSIENT_FAILURE;
		}
		return state == ConnectivityState.READY && this.streams < PortListener.MAX_STREAMS
				&& (this.streams > 0 || !this.route.isByName() || now - this.answeredNanos < NAME_VALID_NANOS);
	}

	private Handle use() {
		this.streams++;
		if (this.idleTimeout != null) {
			this.idleTimeout.cancel(false);
		}
		return new Handle();
	}

	private void onAnswer() {
		if (!this.answered) {
			this.answeredNanos = System.nanoTime();
			this.answered = true;
		}
	}

	/** All streams that begin in the same silence wait as long as the first one. */
	private synchronized long silenceLeftNanos(long lastSignNanos) {
		long now = System.nanoTime();
		if (this.silence == null || this.silence.afterNanos() != lastSignNanos) {
			this.silence = new Silence(lastSignNanos,
					now + TimeUnit.MILLISECONDS.toNanos(this.factory.timing().of(ANSWER_TIMEOUT)));
		}
		return this.silence.untilNanos() - now;
	}

	boolean isAnswered() {
		return this.answered;
	}

	/** Returns whether not one byte has arrived, although the connection is that old. */
	boolean isMuteAfter(long millis) {
		return !this.signs.hasRead && System.nanoTime() - this.createdNanos >= TimeUnit.MILLISECONDS.toNanos(millis);
	}

	synchronized void retire() {
		if (!this.retired) {
			this.retired = true;
			closeIfUnused();
		}
	}

	private synchronized void retireIfUnused() {
		if (this.streams == 0) {
			retire();
		}
	}

	private void closeIfUnused() {
		if (this.streams > 0 || this.channel.isShutdown()) {
			return;
		}
		if (this.retired) {
			// without the lock, as this calls the listeners of streams
			this.loop.execute(() -> {
				this.atEnd.accept(this);
				this.channel.shutdownNow();
			});
		}
		else {
			this.idleTimeout = this.loop.schedule(this::retireIfUnused, IDLE_MS, TimeUnit.MILLISECONDS);
		}
	}

	/** Closes the connection after its streams, other than that of the attempt. */
	ManagedChannel shutdown() {
		boolean unused;
		synchronized (this) {
			unused = this.attempting && this.streams == 1;
		}
		return unused ? this.channel.shutdownNow() : this.channel.shutdown();
	}

	/** The wait for the sign of life that follows another one. */
	private record Silence(long afterNanos, long untilNanos) {
	}

	/** Notes when the other host has accepted the connection or sent bytes. */
	@ChannelHandler.Sharable
	private static final class SignsOfLife extends ChannelInboundHandlerAdapter {

		private volatile long lastNanos = System.nanoTime() + Validity.NEVER;

		private volatile boolean hasRead;

		@Override
		public void channelActive(ChannelHandlerContext context) {
			this.lastNanos = System.nanoTime();
			context.fireChannelActive();
		}

		@Override
		public void channelRead(ChannelHandlerContext context, Object bytes) {
			this.lastNanos = System.nanoTime();
			this.hasRead = true;
			context.fireChannelRead(bytes);
		}

	}

	/** One use of the connection, for one stream. */
	final class Handle {

		private final AtomicLong receivedBytes = new AtomicLong();

		private volatile @Nullable SocketStream socketStream;

		private boolean released;

		private Handle() {
		}

		/** Returns the event loop of the connection. */
		EventLoop loop() {
			return PeerConnection.this.loop;
		}

		boolean usesSecret() {
			return PeerConnection.this.factory.usesSecret();
		}

		/**
		 * Creates a call outside the context of the current thread. That thread may serve
		 * another call of gRPC, whose end or deadline would cancel this one.
		 */
		ClientCall<byte[], byte[]> newCall(MethodDescriptor<byte[], byte[]> method, CallOptions options) {
			Context previous = Context.ROOT.attach();
			try {
				return PeerConnection.this.channel.newCall(method,
						options.withOption(DialledAddress.KEY, PeerConnection.this.route.address())
							.withStreamTracerFactory(new ClientStreamTracer.Factory() {

								@Override
								public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info,
										Metadata headers) {
									return new Tracer();
								}

							}));
			}
			finally {
				Context.ROOT.detach(previous);
			}
		}

		/**
		 * Retires a connection that has worked if nothing arrives on it from now on. Call
		 * this before the answer to the stream can arrive.
		 * @param onSilence is then called on the event loop
		 */
		void expectAnswer(Runnable onSilence) {
			long before = PeerConnection.this.signs.lastNanos;
			if (PeerConnection.this.answered) {
				Future<?> unused = loop().schedule(() -> {
					if (PeerConnection.this.signs.lastNanos == before) {
						retireConnection();
						onSilence.run();
					}
				}, silenceLeftNanos(before), TimeUnit.NANOSECONDS);
			}
		}

		/**
		 * Returns whether the host has recently accepted the connection or sent bytes.
		 */
		boolean showsLife() {
			return System.nanoTime() - PeerConnection.this.signs.lastNanos < TimeUnit.MILLISECONDS
				.toNanos(PeerConnection.this.factory.timing().of(RECENT));
		}

		/** Returns whether not one byte has arrived in the time of a handshake. */
		boolean isMute() {
			return isMuteAfter(PeerConnection.this.factory.timing().of(PeerWait.HANDSHAKE));
		}

		/** Returns how many bytes have arrived, also of an incomplete message. */
		long receivedBytes() {
			return this.receivedBytes.get();
		}

		/** Returns the stream of HTTP/2; null if it is unknown. */
		@Nullable SocketStream socketStream() {
			return this.socketStream;
		}

		/** Lets later streams use a new connection. */
		void retireConnection() {
			retire();
		}

		/**
		 * Ends the use. Only the first call counts.
		 * @param status how the stream has ended
		 */
		void release(Status status) {
			boolean gaveUp = status.getCode() == Status.Code.CANCELLED
					|| status.getCode() == Status.Code.DEADLINE_EXCEEDED;
			synchronized (PeerConnection.this) {
				if (!this.released) {
					this.released = true;
					PeerConnection.this.streams--;
					PeerConnection.this.retired |= !PeerConnection.this.answered && !gaveUp;
					closeIfUnused();
				}
			}
		}

		/** Is called by gRPC while it reads the frames of the stream. */
		private final class Tracer extends ClientStreamTracer {

			private volatile Attributes connection = Attributes.EMPTY;

			@Override
			public void streamCreated(Attributes connection, Metadata headers) {
				this.connection = connection;
			}

			@Override
			public void inboundHeaders() {
				onAnswer();
				Handle.this.socketStream = PeerConnection.this.factory.sockets().identifyStream(this.connection);
			}

			@Override
			public void inboundWireSize(long bytes) {
				Handle.this.receivedBytes.addAndGet(bytes);
			}

			@Override
			public void inboundTrailers(Metadata trailers) {
				onAnswer();
			}

		}

	}

}
