package io.clusterboot.internal.messaging;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

import io.clusterboot.NodeId;
import io.clusterboot.internal.transport.Conversation;
import io.clusterboot.internal.transport.ConversationHello;
import io.clusterboot.internal.transport.Envelope;
import io.clusterboot.messaging.MessagingSettings;
import io.clusterboot.messaging.UndeliveredException.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Another member that sends messages to this node. Stops reading while too many bytes
 * wait for handlers, and sends the replies in the same conversation.
 */
final class InboundPeer implements Conversation.Listener, Handlers.Origin {

	final ConversationHello hello;

	private final StreamAcceptor acceptor;

	private final MessagingSettings settings;

	private final Handlers handlers;

	private final TrafficCounter counter;

	private final SendQueue replies;

	private final AtomicLong unhandledBytes = new AtomicLong();

	/** Whether the next frame was requested. */
	private final AtomicBoolean reading = new AtomicBoolean(true);

	private volatile @Nullable Conversation conversation;

	/** Whether the peer sends no further messages and waits for the replies. */
	private volatile boolean finishing;

	private volatile boolean internal;

	InboundPeer(ConversationHello hello, StreamAcceptor acceptor, MessagingSettings settings, Handlers handlers,
			TrafficCounter counter) {
		this.hello = hello;
		this.acceptor = acceptor;
		this.settings = settings;
		this.handlers = handlers;
		this.counter = new TrafficCounter(counter);
		this.replies = new SendQueue(settings.queueBytes(), this.counter, this::onTooLarge);
	}

	NodeId id() {
		return this.hello.from();
	}

	/** Whether it carries messages to {@link InternalHandlers}. */
	boolean isInternal() {
		return this.internal;
	}

	void begin(Conversation opened) {
		this.conversation = opened;
		this.replies.open(opened);
		opened.next();
	}

	void end(String reason) {
		Conversation open = this.conversation;
		this.replies.closed();
		if (open != null) {
			open.close(reason);
		}
	}

	@Override
	public void onOpened() {
		// only for the side that dialled
	}

	@Override
	public void onReady() {
		this.replies.drain();
	}

	@Override
	public void onMessages(List<Envelope> messages) {
		if (!messages.isEmpty() && InternalHandlers.contains(messages.get(0).handler())) {
			this.internal = true;
			this.counter.detach();
		}
		this.counter.onReceived(messages);
		this.reading.set(false);
		long bytes = 0;
		for (Envelope message : messages) {
			bytes += message.weight();
		}
		this.unhandledBytes.addAndGet(bytes);
		long now = System.nanoTime();
		for (Envelope message : messages) {
			this.handlers.deliver(id(), message, this, now);
		}
		readMore();
	}

	private void readMore() {
		if (this.unhandledBytes.get() < this.settings.windowBytes() && this.reading.compareAndSet(false, true)) {
			Conversation open = this.conversation;
			if (open != null) {
				open.next();
			}
		}
	}

	@Override
	public void reply(Envelope reply) {
		if (reply.kind() == Envelope.Kind.FAILURE) {
			this.replies.force(new QueuedMessage(reply));
		}
		else if (!this.replies.offer(new QueuedMessage(reply))) {
			replaceByFailure(reply,
					"the queue for answers is full, its limit is " + this.settings.queueBytes() + " bytes");
		}
	}

	private void onTooLarge(QueuedMessage reply) {
		replaceByFailure(reply.envelope, String.valueOf(MessageLimits.tooLargeFor(id(), reply.envelope).getMessage()));
	}

	private void replaceByFailure(Envelope reply, String detail) {
		this.replies.force(new QueuedMessage(new Envelope(Envelope.Kind.FAILURE, "", Reason.ANSWER_LOST.name(),
				reply.correlation(), Map.of(), detail.getBytes(StandardCharsets.UTF_8))));
	}

	@Override
	public void onDone(Envelope message) {
		this.unhandledBytes.addAndGet(-message.weight());
		readMore();
		endIfFinished();
	}

	@Override
	public void onSendingStopped() {
		this.finishing = true;
		endIfFinished();
	}

	/**
	 * Closes the conversation after the last reply. This confirms to the peer that all
	 * its messages were handled.
	 */
	private void endIfFinished() {
		if (this.finishing && this.unhandledBytes.get() == 0) {
			this.replies.finish((open) -> {
				open.close("");
				this.acceptor.onEnded(this);
			});
		}
	}

	@Override
	public void onClosed(String detail) {
		this.replies.closed();
		this.replies.clear();
		this.acceptor.onEnded(this);
	}

}
