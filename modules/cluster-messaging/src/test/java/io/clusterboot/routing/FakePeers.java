package io.clusterboot.routing;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import io.clusterboot.NodeAddress;
import io.clusterboot.internal.transport.Conversation;
import io.clusterboot.internal.transport.ConversationHello;
import io.clusterboot.internal.transport.Conversations;
import io.clusterboot.internal.transport.Envelope;

/**
 * {@link Conversations} with members that accept or refuse connections, as set by a test.
 * They answer each ask with an empty payload.
 */
final class FakePeers implements Conversations, AutoCloseable {

	/** The messages that each member received, by its number. */
	private final Map<Integer, Queue<Envelope>> received = new ConcurrentHashMap<>();

	private final Map<Integer, Behaviour> behaviours = new ConcurrentHashMap<>();

	private final Map<Integer, Conversation.Listener> unanswered = new ConcurrentHashMap<>();

	private final ExecutorService loop = Executors.newSingleThreadExecutor();

	/**
	 * Sets how a member handles connections. If it accepts them, this includes pending
	 * ones.
	 */
	void set(int number, Behaviour behaviour) {
		this.behaviours.put(number, behaviour);
		if (behaviour == Behaviour.ACCEPTS) {
			Conversation.Listener waiting = this.unanswered.remove(number);
			if (waiting != null) {
				this.loop.execute(waiting::onOpened);
			}
		}
	}

	List<String> payloads(int number) {
		return this.received.getOrDefault(number, new ConcurrentLinkedQueue<>())
			.stream()
			.map((envelope) -> new String(envelope.payload()))
			.toList();
	}

	@Override
	public void serve(Acceptor acceptor) {
	}

	@Override
	public Conversation dial(NodeAddress address, ConversationHello hello, Conversation.Listener listener) {
		int number = FakeMembers.number(hello.to());
		Behaviour behaviour = this.behaviours.getOrDefault(number, Behaviour.ACCEPTS);
		if (behaviour == Behaviour.ACCEPTS || behaviour == Behaviour.ACCEPTS_WITHOUT_ANSWERS) {
			this.loop.execute(listener::onOpened);
		}
		else if (behaviour == Behaviour.REFUSES) {
			this.loop.execute(() -> listener.onClosed("connection refused"));
		}
		else {
			this.unanswered.put(number, listener);
		}
		return new FakeConversation(number, listener);
	}

	@Override
	public boolean isEventLoopThread() {
		return false;
	}

	@Override
	public void close() {
		this.loop.shutdownNow();
	}

	/** How a member handles a connection. */
	enum Behaviour {

		ACCEPTS, REFUSES, STAYS_SILENT,

		/** Accepts the connection, but sends no answers, like a frozen process. */
		ACCEPTS_WITHOUT_ANSWERS

	}

	private final class FakeConversation implements Conversation {

		private final int number;

		private final Listener listener;

		private FakeConversation(int number, Listener listener) {
			this.number = number;
			this.listener = listener;
		}

		@Override
		public int payloadBytes() {
			return Integer.MAX_VALUE;
		}

		@Override
		public int windowBytes() {
			return 0;
		}

		@Override
		public void setReachable(boolean reachable) {
		}

		@Override
		public boolean isReady() {
			return true;
		}

		@Override
		public void send(List<Envelope> envelopes) {
			List<Envelope> answers = new ArrayList<>();
			for (Envelope envelope : envelopes) {
				FakePeers.this.received.computeIfAbsent(this.number, (unknown) -> new ConcurrentLinkedQueue<>())
					.add(envelope);
				if (envelope.kind() == Envelope.Kind.ASK) {
					answers
						.add(new Envelope(Envelope.Kind.REPLY, "", "", envelope.correlation(), Map.of(), new byte[0]));
				}
			}
			if (FakePeers.this.behaviours.get(this.number) != Behaviour.ACCEPTS_WITHOUT_ANSWERS) {
				execute(() -> this.listener.onMessages(answers));
			}
		}

		@Override
		public void next() {
		}

		@Override
		public void execute(Runnable task) {
			FakePeers.this.loop.execute(task);
		}

		@Override
		public void stopSending() {
		}

		@Override
		public void close(String reason) {
		}

	}

}
