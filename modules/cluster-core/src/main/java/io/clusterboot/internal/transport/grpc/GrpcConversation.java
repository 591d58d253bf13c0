package io.clusterboot.internal.transport.grpc;

import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.logging.Notices;
import io.clusterboot.internal.protocol.Disconnect;
import io.clusterboot.internal.time.PeerWait;
import io.clusterboot.internal.time.Timing;
import io.clusterboot.internal.transport.Conversation;
import io.clusterboot.internal.transport.ConversationHello;
import io.clusterboot.internal.transport.Conversations;
import io.clusterboot.internal.transport.Envelope;
import io.clusterboot.internal.v1.Wire;
import org.jspecify.annotations.Nullable;

/**
 * The stream between two members that carries application messages. The dialling side
 * starts with a {@code ConversationHello}, which the other side accepts or rejects. The
 * accepting side then sends heartbeats, which keep the connection open in firewalls, and
 * without which the {@link SilenceWatch} of the dialling side ends the conversation.
 * <p>
 * While nothing is {@link Unanswered}, a conversation rests: the watch does not tick, and
 * heartbeats are rare.
 */
final class GrpcConversation extends PeerStream implements Conversation, Conversations.PendingConversation {

	/** Timeout to connect and to be accepted. */
	static final PeerWait OPEN_TIMEOUT = PeerWait.HANDSHAKE;

	/**
	 * The interval of heartbeats at rest. Proxies often close a connection after 30 s.
	 */
	static final long REST_MS = 20_000;

	/** An answer to no ask, as asks count from 1. */
	private static final List<Envelope> HEARTBEAT = List
		.of(new Envelope(Envelope.Kind.REPLY, "", "", 0, Map.of(), new byte[0]));

	private static final Notices notices = new Notices();

	/** The weight of the largest message that {@link #trySend} encodes. */
	private static final int DIRECT_WEIGHT = 8 * 1024;

	private final int ownPayloadBytes;

	private final Conversations.@Nullable Acceptor acceptor;

	private final MessageBatchEncoder encoder = new MessageBatchEncoder();

	private final MessageBatchDecoder decoder = new MessageBatchDecoder();

	private volatile int payloadBytes = Integer.MAX_VALUE;

	private volatile int windowBytes;

	private volatile boolean reachable = true;

	/** Whether the next frame was requested. Otherwise its arrival is not noticed. */
	private volatile boolean reading;

	private final Unanswered unanswered = new Unanswered();

	/** Null until the conversation is open. */
	private volatile @Nullable RestingTimer timer;

	private final Timing timing;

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
	GrpcConversation(Side side, Timing timing, int ownPayloadBytes, Conversations.@Nullable Acceptor acceptor,
			@Nullable Listener listener, Consumer<PeerStream> atEnd) {
		super(side, atEnd);
		this.ownPayloadBytes = ownPayloadBytes;
		this.timing = timing;
		this.acceptor = acceptor;
		this.listener = listener;
	}

	/**
	 * Sends the first message of the dialling side. May be called by any thread.
	 */
	void introduce(ConversationHello hello) {
		this.dialled = hello.to().address();
		byte[] message = Wire.MessageBatch.newBuilder()
			.setHello(Wire.ConversationHello.newBuilder()
				.setClusterId(ValueCodec.write(hello.clusterId()))
				.setFrom(ValueCodec.write(hello.from()))
				.setTo(ValueCodec.write(hello.to()))
				.setPayloadBytes(this.ownPayloadBytes))
			.build()
			.toByteArray();
		onLoop(() -> transmit(message));
	}

	@Override
	public Conversation accept(Listener listener, int windowBytes) {
		this.windowBytes = windowBytes;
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
			startHeartbeats();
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
		if (hasEnded()) {
			return;
		}
		beforeWrite(envelopes);
		Envelope last = envelopes.get(envelopes.size() - 1);
		if (last.size() > WriteBuffer.MAX_BYTES && writesDirectly()) {
			transmit(this.encoder.writeHead(envelopes), last.payload());
		}
		else {
			transmit(this.encoder.write(envelopes));
		}
	}

	private void beforeWrite(List<Envelope> envelopes) {
		if (this.acceptor != null) {
			this.unanswered.onAnswers(envelopes);
		}
		else {
			this.unanswered.onRequests(envelopes);
			wake();
		}
	}

	private void wake() {
		RestingTimer timer = this.timer;
		if (timer != null) {
			timer.wake();
		}
	}

	@Override
	public boolean trySend(Envelope envelope, Runnable beforeWrite) {
		List<Envelope> frame = List.of(envelope);
		return writesDirectly() && envelope.weight() <= DIRECT_WEIGHT
				&& tryTransmit(new MessageBatchEncoder().write(frame), () -> {
					beforeWrite(frame);
					beforeWrite.run();
				});
	}

	@Override
	void beforeEnd() {
		RestingTimer timer = this.timer;
		if (timer != null) {
			timer.stop();
		}
	}

	private void startHeartbeats() {
		setOnBytes(() -> {
			this.unanswered.expectFrame();
			wake();
		});
		start(new RestingTimer(loop(), SilenceWatch.HEARTBEAT_TICKS * SilenceWatch.TICK_MS, this::owesHeartbeats,
				() -> {
					if (owesHeartbeats()) {
						sendHeartbeat();
					}
				}, () -> RestingTimer.untilMultiple(loop(), REST_MS), this::sendHeartbeat));
	}

	private boolean owesHeartbeats() {
		return isAwake() || !this.reading;
	}

	private boolean isAwake() {
		return !this.unanswered.isEmpty();
	}

	private void sendHeartbeat() {
		if (isReady()) {
			send(HEARTBEAT);
		}
	}

	/** Each frame begins the rest anew, so it ends only if a heartbeat is overdue. */
	private void startWatch(SilenceWatch watch) {
		this.receivedAtLastTick = receivedBytes();
		start(new RestingTimer(loop(), SilenceWatch.TICK_MS, this::isAwake, () -> onTick(watch),
				() -> REST_MS + SilenceWatch.TICK_MS, this.unanswered::expectFrame));
	}

	private void start(RestingTimer timer) {
		this.timer = timer;
		timer.start();
	}

	private void onTick(SilenceWatch watch) {
		long received = receivedBytes();
		if (watch.onTick(received != this.receivedAtLastTick, this.reachable)) {
			endSilent(watch.limitSeconds());
		}
		this.receivedAtLastTick = received;
	}

	private void endSilent(long seconds) {
		String reason = "nothing arrived for " + seconds + " s although the member is reachable";
		String advice = "If this repeats, look for a firewall that drops connections, or for pauses of that member";
		notices.warn("network.silent-connection", "Closed a silent connection for messages to " + this.dialled + ": "
				+ reason + ". The next message opens a new one. " + this.timing.lateness().explainOr(advice));
		fail(Disconnect.UNREACHABLE, reason);
	}

	@Override
	public void next() {
		this.reading = true;
		request(1);
	}

	@Override
	public void execute(Runnable task) {
		post(task);
	}

	@Override
	void onMessage(byte[] message) throws MalformedFrameException {
		if (isAccepted() && this.listener != null) {
			seekWriter();
			onBatch(this.decoder.read(message), this.listener);
			return;
		}
		Wire.MessageBatch first = DecodingLimits.parse(Wire.MessageBatch.parser(), message, "Not a frame of messages");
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
		if (this.windowBytes == 0) {
			throw new MalformedFrameException("The conversation must have a window");
		}
		seekWriter();
		accept();
		startWatch(new SilenceWatch(this.timing));
	}

	private void onBatch(List<Envelope> batch, Listener listener) {
		this.reading = false;
		if (this.acceptor != null) {
			this.unanswered.onRequests(batch);
		}
		else {
			this.unanswered.onAnswers(batch);
			// heartbeats are not for the listener
			batch.removeIf((answer) -> answer.correlation() == 0);
		}
		wake();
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
			fail(Disconnect.UNREACHABLE, (this.acceptor != null) ? "no hello in time"
					: "not accepted within " + handshakeTimeoutMs() + " ms");
		}
	}

	@Override
	void onEnd(Disconnect reason, String detail) {
		if (this.listener != null) {
			this.listener.onClosed(detail);
		}
	}

}
