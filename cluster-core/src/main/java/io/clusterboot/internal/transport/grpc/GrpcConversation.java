package io.clusterboot.internal.transport.grpc;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import com.google.protobuf.InvalidProtocolBufferException;
import io.clusterboot.NodeAddress;
import io.clusterboot.internal.logging.Lateness;
import io.clusterboot.internal.logging.Loggers;
import io.clusterboot.internal.logging.RateLimitedLog;
import io.clusterboot.internal.protocol.Disconnect;
import io.clusterboot.internal.transport.Conversation;
import io.clusterboot.internal.transport.ConversationHello;
import io.clusterboot.internal.transport.Conversations;
import io.clusterboot.internal.transport.Envelope;
import io.clusterboot.internal.v1.Wire;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * The stream between two members that carries application messages. The dialling side
 * starts with a {@code ConversationHello}, which the other side accepts or rejects. The
 * accepting side then sends heartbeats, which keep the connection open in firewalls, and
 * without which the {@link SilenceWatch} of the dialling side ends the conversation.
 */
final class GrpcConversation extends PeerStream implements Conversation, Conversations.PendingConversation {

	/** Timeout to connect and to be accepted. */
	static final long OPEN_TIMEOUT_MS = 5000;

	/** An answer to no ask, which every version ignores. Asks count from 1. */
	private static final List<Envelope> HEARTBEAT = signal(Envelope.Kind.REPLY);

	/** An ask for no handler, which every version rejects at once. */
	private static final List<Envelope> PROBE = signal(Envelope.Kind.ASK);

	private static final RateLimitedLog log = new RateLimitedLog(Loggers.NETWORK);

	/** The weight of the largest message that {@link #trySend} encodes. */
	private static final int DIRECT_WEIGHT = 8 * 1024;

	private final int ownPayloadBytes;

	private final Conversations.@Nullable Acceptor acceptor;

	private final MessageBatchEncoder encoder = new MessageBatchEncoder();

	private final MessageBatchDecoder decoder = new MessageBatchDecoder();

	private volatile int payloadBytes = Integer.MAX_VALUE;

	private volatile int windowBytes;

	private volatile boolean reachable = true;

	/** Whether the side that dialled has flow control. */
	private volatile boolean flowControl;

	/** Null until the conversation is open, and on the accepting side. */
	private @Nullable SilenceWatch watch;

	private volatile Duration toleratedPause = Duration.ZERO;

	private long receivedAtLastTick;

	/** Null on the accepting side. */
	private volatile @Nullable NodeAddress dialled;

	private boolean introduced;

	private @Nullable Listener listener;

	/**
	 * Creates a conversation.
	 * @param side this node's side
	 * @param ownPayloadBytes the largest payload that this node accepts
	 * @param acceptor accepts or rejects the other node; null if this node dialled
	 * @param listener handles the events; null until the acceptor accepts the other node
	 * @param atEnd is called once the conversation has ended
	 */
	GrpcConversation(Side side, int ownPayloadBytes, Conversations.@Nullable Acceptor acceptor,
			@Nullable Listener listener, Consumer<PeerStream> atEnd) {
		super(side, atEnd);
		this.ownPayloadBytes = ownPayloadBytes;
		this.acceptor = acceptor;
		this.listener = listener;
	}

	private static List<Envelope> signal(Envelope.Kind kind) {
		return List.of(new Envelope(kind, "", "", 0, Map.of(), new byte[0]));
	}

	/**
	 * Sends the first message of the dialling side. May be called by any thread.
	 * @param toleratedPause see {@link SilenceWatch}
	 */
	void introduce(ConversationHello hello, Duration toleratedPause) {
		this.toleratedPause = toleratedPause;
		this.dialled = hello.to().address();
		byte[] message = Wire.MessageBatch.newBuilder()
			.setHello(Wire.ConversationHello.newBuilder()
				.setClusterId(ValueCodec.write(hello.clusterId()))
				.setFrom(ValueCodec.write(hello.from()))
				.setTo(ValueCodec.write(hello.to()))
				.setPayloadBytes(this.ownPayloadBytes)
				.setFlowControl(true))
			.build()
			.toByteArray();
		onLoop(() -> transmit(message));
	}

	@Override
	public Conversation accept(Listener listener, int windowBytes) {
		this.windowBytes = this.flowControl ? windowBytes : 0;
		onLoop(() -> {
			if (hasEnded()) {
				listener.onClosed("the other side has closed the stream");
				return;
			}
			accept();
			this.listener = listener;
			transmit(Wire.MessageBatch.newBuilder()
				.setAccepted(Wire.ConversationAccepted.newBuilder()
					.setPayloadBytes(this.ownPayloadBytes)
					.setWindowBytes(this.windowBytes))
				.build()
				.toByteArray());
			if (windowBytes > 0) {
				repeat(this::sendHeartbeat, SilenceWatch.HEARTBEAT_TICKS);
			}
		});
		return this;
	}

	@Override
	public void reject(String reason) {
		close(reason);
	}

	@Override
	public boolean isEnded() {
		return hasEnded();
	}

	@Override
	public int payloadBytes() {
		return this.payloadBytes;
	}

	@Override
	public int windowBytes() {
		return this.windowBytes;
	}

	@Override
	public void setReachable(boolean reachable) {
		this.reachable = reachable;
	}

	@Override
	public boolean isReady() {
		return isAccepted() && super.isReady();
	}

	@Override
	public void send(List<Envelope> envelopes) {
		if (!hasEnded()) {
			if (this.watch != null) {
				take(this.watch.beforeMessages(), this.watch);
			}
			write(envelopes);
		}
	}

	private void write(List<Envelope> envelopes) {
		transmit(this.encoder.write(envelopes));
	}

	@Override
	public boolean trySend(Envelope envelope, Runnable beforeWrite) {
		return writesDirectly() && envelope.weight() <= DIRECT_WEIGHT
				&& tryTransmit(new MessageBatchEncoder().write(List.of(envelope)), beforeWrite);
	}

	/**
	 * Without a window, the other side is of the first release, whose
	 * {@link SilenceWatch} must see each frame.
	 */
	private void seekWriterIfAllowed() {
		if (this.windowBytes > 0) {
			seekWriter();
		}
	}

	@Override
	public void stopSending() {
		onLoop(() -> {
			if (this.watch != null) {
				this.watch.onSendingStopped();
			}
			super.stopSending();
		});
	}

	/** Runs a task in intervals, until the conversation has ended. */
	private void repeat(Runnable task, int ticks) {
		Future<?> unused = loop().schedule(() -> {
			if (!hasEnded()) {
				task.run();
				repeat(task, ticks);
			}
		}, ticks * SilenceWatch.TICK_MS, TimeUnit.MILLISECONDS);
	}

	private void sendHeartbeat() {
		if (isReady()) {
			send(HEARTBEAT);
		}
	}

	private void onTick(SilenceWatch watch) {
		long received = receivedBytes();
		take(watch.onTick(received != this.receivedAtLastTick, this.reachable), watch);
		this.receivedAtLastTick = received;
	}

	private void take(SilenceWatch.Step step, SilenceWatch watch) {
		switch (step) {
			case PROBE -> write(PROBE);
			case END -> endSilent(watch.limitSeconds());
			case NONE -> {
			}
		}
	}

	private void endSilent(long seconds) {
		String reason = "nothing arrived for " + seconds + " s although the member is reachable";
		log.log(Level.WARN, "silent",
				"Closed a silent connection for messages to " + this.dialled + ": " + reason
						+ ". The next message opens a new one. "
						+ Lateness.PROCESS.explainOr("If this repeats, look for a firewall that drops connections"));
		fail(Disconnect.UNREACHABLE, reason);
	}

	@Override
	public void next() {
		request(1);
	}

	@Override
	public void execute(Runnable task) {
		loop().execute(task);
	}

	@Override
	void onMessage(byte[] message) throws MalformedFrameException {
		if (isAccepted() && this.listener != null) {
			seekWriterIfAllowed();
			onBatch(this.decoder.read(message), this.listener);
			return;
		}
		Wire.MessageBatch first = parse(message);
		if (this.acceptor != null) {
			onIntroduction(first, this.acceptor);
		}
		else if (first.hasAccepted() && this.listener != null) {
			onAccepted(first.getAccepted());
			this.listener.onOpened();
		}
		else {
			throw new MalformedFrameException("The first frame must accept the conversation");
		}
	}

	private void onAccepted(Wire.ConversationAccepted accepted) throws MalformedFrameException {
		limitPayloads(accepted.getPayloadBytes());
		this.windowBytes = DecodingLimits.atMost(accepted.getWindowBytes(), Integer.MAX_VALUE, "The window");
		SilenceWatch watch = new SilenceWatch(this.windowBytes > 0, this.toleratedPause);
		this.watch = watch;
		seekWriterIfAllowed();
		accept();
		this.receivedAtLastTick = receivedBytes();
		repeat(() -> onTick(watch), 1);
	}

	private void onBatch(List<Envelope> batch, Listener listener) {
		// the answer to a probe may share its frame with other answers
		if (this.watch != null && batch.removeIf((answer) -> answer.correlation() == 0)) {
			this.watch.onHeartbeat();
		}
		if (batch.isEmpty()) {
			next();
		}
		else {
			listener.onMessages(batch);
		}
	}

	private void onIntroduction(Wire.MessageBatch first, Conversations.Acceptor acceptor)
			throws MalformedFrameException {
		if (!first.hasHello()) {
			throw new MalformedFrameException("The first frame must be a ConversationHello");
		}
		Wire.ConversationHello wire = first.getHello();
		limitPayloads(wire.getPayloadBytes());
		this.flowControl = wire.getFlowControl();
		ConversationHello hello = new ConversationHello(ValueCodec.read(wire.getClusterId()),
				ValueCodec.read(wire.getFrom()), ValueCodec.read(wire.getTo()));
		this.introduced = true;
		String problem = findCertificateProblem(hello.from().address().host());
		if (problem == null) {
			acceptor.onConversation(hello, this);
		}
		else {
			reject(problem);
		}
	}

	/** Stores the largest payload that the other side accepts; 0 for no limit. */
	private void limitPayloads(int bytes) {
		if (bytes > 0) {
			this.payloadBytes = bytes;
		}
	}

	private static Wire.MessageBatch parse(byte[] message) throws MalformedFrameException {
		try {
			return Wire.MessageBatch.parseFrom(message);
		}
		catch (InvalidProtocolBufferException ex) {
			throw new MalformedFrameException("Not a frame of messages", ex);
		}
	}

	@Override
	void onReady() {
		if (isAccepted() && !hasEnded() && this.listener != null) {
			this.listener.onReady();
		}
	}

	@Override
	void onHalfClose() {
		if (this.listener != null) {
			this.listener.onSendingStopped();
		}
		else {
			super.onHalfClose();
		}
	}

	@Override
	void onHandshakeTimeout() {
		if (this.introduced) {
			close("not accepted in time: the dialling node is not a known member");
		}
		else {
			fail(Disconnect.UNREACHABLE,
					(this.acceptor != null) ? "no hello in time" : "not accepted within " + OPEN_TIMEOUT_MS + " ms");
		}
	}

	@Override
	void onEnd(Disconnect reason, String detail) {
		if (this.listener != null) {
			this.listener.onClosed(detail);
		}
	}

}
