package io.clusterboot.internal.transport.grpc;

import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.logging.Printable;
import io.clusterboot.internal.protocol.Disconnect;
import io.grpc.Attributes;
import io.netty.channel.EventLoop;
import org.jspecify.annotations.Nullable;

/**
 * A gRPC stream to another node, on the side that dialled it or on the side that accepted
 * it. The first message of each direction is a handshake. It must be small and arrive in
 * time, and later messages are read only after the stream is {@link #accept accepted}.
 *
 * <p>
 * A stream belongs to one event loop. Everything runs there except where a comment names
 * other threads, so there are no locks, and no handler is called after the end.
 */
abstract class PeerStream {

	/**
	 * A stream is ready for further messages until this number of bytes is waiting. It is
	 * large enough to keep the network busy.
	 */
	static final int READY_BYTES = 256 * 1024;

	static final byte[] NO_BYTES = {};

	private static final Notices notices = new Notices();

	private final Side side;

	private final EventLoop loop;

	private final Consumer<PeerStream> atEnd;

	private @Nullable Future<?> handshakeTimeout;

	private long handshakeTimeoutMs;

	/** Null as long as gRPC writes. */
	private volatile @Nullable DirectWriter writer;

	private long writtenByGrpc;

	private boolean sendingStopped;

	private boolean accepted;

	private volatile boolean ended;

	/**
	 * Creates a stream, which its side starts.
	 * @param side this node's side
	 * @param atEnd is called once, before {@link #onEnd}
	 */
	PeerStream(Side side, Consumer<PeerStream> atEnd) {
		this.side = side;
		this.loop = side.loop();
		this.atEnd = atEnd;
	}

	/** Handles the next message. The first one is the handshake of the other side. */
	abstract void onMessage(byte[] message) throws MalformedFrameException;

	/** Ends the stream, as it was not accepted in time. */
	abstract void onHandshakeTimeout();

	/** The other side or the network ended the stream, or {@link #fail} did. */
	abstract void onEnd(Disconnect reason, String detail);

	/** The other node has accepted the stream, but not its handshake. */
	void onHeaders() {
	}

	/** The other side reads again. */
	void onReady() {
	}

	/** This side is about to end the stream, or has learned of its end. */
	void beforeEnd() {
	}

	/** The dialling side has stopped sending. */
	void onHalfClose() {
		endByPeer("the other side closed the stream");
	}

	/** Called by the side when it has started the stream. */
	final void started(long handshakeTimeoutMs) {
		this.handshakeTimeoutMs = handshakeTimeoutMs;
		this.handshakeTimeout = this.loop.schedule(this::onHandshakeTimeout, handshakeTimeoutMs, TimeUnit.MILLISECONDS);
	}

	final long handshakeTimeoutMs() {
		return this.handshakeTimeoutMs;
	}

	final void cancelHandshakeTimeout() {
		if (this.handshakeTimeout != null) {
			this.handshakeTimeout.cancel(false);
		}
	}

	/** The handshake is complete: larger messages may follow. */
	final void accept() {
		this.accepted = true;
		cancelHandshakeTimeout();
		this.side.accepted();
	}

	final boolean isAccepted() {
		return this.accepted;
	}

	/** Called by the side with each received message. */
	final void receive(byte[] message) {
		if (this.ended) {
			return;
		}
		try {
			if (!this.accepted) {
				DecodingLimits.firstMessage(message);
			}
			onMessage(message);
		}
		catch (MalformedFrameException ex) {
			fail(Disconnect.PROTOCOL, String.valueOf(ex.getMessage()));
		}
	}

	/**
	 * Checks that the certificate of the dialling node names the host that the node
	 * claims.
	 * @return the problem as text for that node; null if there is none
	 */
	final @Nullable String findCertificateProblem(String host) {
		return this.side.findCertificateProblem(host);
	}

	/** Returns whether the other side reads. May be called by any thread. */
	public boolean isReady() {
		DirectWriter writer = this.writer;
		return this.side.isReady() && (writer == null || writer.isReady());
	}

	final void transmit(byte[] message) {
		DirectWriter writer = this.writer;
		if (writer != null) {
			writer.send(message, NO_BYTES);
		}
		else {
			this.writtenByGrpc++;
			this.side.send(message);
		}
	}

	/**
	 * Sends a message in two parts, without joining them. Needs {@link #writesDirectly}.
	 */
	final void transmit(byte[] head, byte[] rest) {
		Objects.requireNonNull(this.writer).send(head, rest);
	}

	/** See {@link DirectWriter#trySend}. May be called by any thread. */
	final boolean tryTransmit(byte[] message, Runnable beforeWrite) {
		DirectWriter writer = this.writer;
		return writer != null && writer.trySend(message, beforeWrite);
	}

	/** Returns whether a {@link DirectWriter} writes. May be called by any thread. */
	final boolean writesDirectly() {
		return this.writer != null;
	}

	/**
	 * Lets a {@link DirectWriter} take the writing over, unless a message still waits in
	 * gRPC. The task that empties the queue of gRPC runs before the one of this method.
	 */
	final void seekWriter() {
		SocketStream stream = (this.writer == null) ? this.side.socketStream() : null;
		if (stream != null && !stream.sockets().isHidden()) {
			long written = this.writtenByGrpc;
			this.loop.execute(() -> {
				if (this.writer == null && !this.sendingStopped && written == this.writtenByGrpc) {
					this.writer = stream.sockets()
						.unlessHidden(() -> DirectWriter.of(stream, this::onWriterReady, this::onWriterFailed));
				}
			});
		}
	}

	private void onWriterReady() {
		if (!this.ended) {
			onReady();
		}
	}

	private void onWriterFailed(Throwable failure) {
		notices.warn("network.no-direct-memory", "A message was lost for lack of direct memory: "
				+ Printable.clause(failure.getMessage())
				+ ". Its stream is closed, and the next message opens a new one. Raise -XX:MaxDirectMemorySize");
		fail(Disconnect.RESET, "a message could not be written: " + failure);
	}

	private void stopWriter() {
		this.sendingStopped = true;
		DirectWriter writer = this.writer;
		if (writer != null) {
			writer.stop();
		}
	}

	final Attributes attributes() {
		return this.side.attributes();
	}

	/** See {@link Side#setOnBytes}. */
	final void setOnBytes(Runnable onBytes) {
		this.side.setOnBytes(onBytes);
	}

	/** See {@link Side#receivedBytes}. */
	final long receivedBytes() {
		return this.side.receivedBytes();
	}

	/**
	 * Requests further messages. May be called by any thread once the stream has started.
	 */
	final void request(int count) {
		this.side.request(count);
	}

	/**
	 * Ends the sending direction of a dialled stream after all sent messages. May be
	 * called by any thread.
	 */
	public void stopSending() {
		onLoop(() -> {
			if (!this.ended) {
				stopWriter();
				this.side.stopSending();
			}
		});
	}

	/**
	 * Ends the stream gracefully after all sent messages, without a call of
	 * {@link #onEnd}. May be called by any thread.
	 */
	public void close(String reason) {
		onLoop(() -> {
			if (end()) {
				this.side.close(DecodingLimits.shortened(reason));
			}
		});
	}

	/** Ends the stream at once after a failure. */
	final void fail(Disconnect reason, String detail) {
		if (end()) {
			this.side.abort(reason, DecodingLimits.shortened(detail));
			onEnd(reason, detail);
		}
	}

	/** Ends the stream after the other side has closed it gracefully. */
	final void endByPeer(String reason) {
		if (end()) {
			this.side.close("");
			onEnd(Disconnect.CLOSED, reason);
		}
	}

	/** Called by the side when the stream has ended for any reason. */
	final void gone(StreamEnd failure) {
		if (end()) {
			onEnd(failure.reason(), failure.detail());
		}
	}

	/**
	 * Returns whether the stream has ended for this side. May be called by any thread.
	 */
	final boolean hasEnded() {
		return this.ended;
	}

	final EventLoop loop() {
		return this.loop;
	}

	/**
	 * Runs a task at once if this is the event loop, else soon; always after the start of
	 * the stream. May be called by any thread.
	 */
	final void onLoop(Runnable task) {
		if (this.loop.inEventLoop() && this.handshakeTimeout != null) {
			task.run();
		}
		else {
			post(task);
		}
	}

	/**
	 * Runs a task soon. After the end of the event loop, the stream has ended too, and
	 * the task has nothing to do. May be called by any thread.
	 */
	final void post(Runnable task) {
		try {
			this.loop.execute(task);
		}
		catch (RejectedExecutionException ex) {
			if (!this.loop.isShuttingDown()) {
				throw ex;
			}
		}
	}

	private boolean end() {
		if (this.ended) {
			return false;
		}
		this.ended = true;
		cancelHandshakeTimeout();
		stopWriter();
		beforeEnd();
		this.atEnd.accept(this);
		return true;
	}

	/** What differs between the node that dialled and the one that accepted. */
	interface Side {

		EventLoop loop();

		/** Returns what gRPC knows about the connection, such as its addresses. */
		Attributes attributes();

		/** Returns the stream of HTTP/2; null if it is unknown or hidden. */
		@Nullable SocketStream socketStream();

		boolean isReady();

		void request(int count);

		void send(byte[] message);

		/** Ends the stream gracefully after all sent messages. */
		void close(String reason);

		/** Ends the stream at once. */
		void abort(Disconnect reason, String detail);

		/** Ends the sending direction only. Only the dialling side can do that. */
		default void stopSending() {
			throw new IllegalStateException("The accepting side can only close the stream");
		}

		/**
		 * Returns how many bytes have arrived, including those of an incomplete message.
		 * Only the dialling side counts them.
		 */
		default long receivedBytes() {
			throw new IllegalStateException("The accepting side does not count bytes");
		}

		/**
		 * Sets what runs when bytes arrive, also of an incomplete message. Only the
		 * accepting side reports them.
		 */
		default void setOnBytes(Runnable onBytes) {
			throw new IllegalStateException("The dialling side does not report bytes");
		}

		/** The handshake is complete. */
		default void accepted() {
		}

		/**
		 * See {@link PeerStream#findCertificateProblem}. On the dialling side, TLS itself
		 * checks the certificate.
		 */
		default @Nullable String findCertificateProblem(String host) {
			return null;
		}

	}

}
