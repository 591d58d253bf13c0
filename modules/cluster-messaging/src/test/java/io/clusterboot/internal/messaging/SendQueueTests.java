package io.clusterboot.internal.messaging;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;

import org.junit.jupiter.api.Test;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.transport.Conversation;
import io.clusterboot.internal.transport.Envelope;
import io.clusterboot.messaging.Failover;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests which messages their senders write, and which wait for the event loop. */
class SendQueueTests {

	private static final NodeId PEER = new NodeId(new NodeAddress("peer", 1), 1);

	private final TrafficCounter counter = new TrafficCounter(null);

	private final List<QueuedMessage> tooLarge = new ArrayList<>();

	private final Recorded conversation = new Recorded();

	private long now;

	private final Burst burst = new Burst(() -> this.now);

	private final SendQueue queue = new SendQueue(1 << 20, this.counter, this.tooLarge::add, this.burst);

	@Test
	void senderWritesEachMessageThatComesAlone() {
		open(0);
		for (int i = 1; i <= 4; i++) {
			offerAfterPause(i, 10);
		}
		assertThat(this.conversation.frames).containsExactly("sender 1", "sender 2", "sender 3", "sender 4");
		assertThat(this.counter.snapshot(PEER).sent()).isEqualTo(4);
	}

	@Test
	void restOfABurstSharesOneFrame() {
		open(0);
		for (int i = 1; i <= 5; i++) {
			this.queue.send(message(i, 10));
		}
		this.conversation.runLoop();
		this.queue.send(message(6, 10));
		this.conversation.runLoop();
		offerAfterPause(7, 10);
		assertThat(this.conversation.frames).containsExactly("sender 1", "sender 2", "loop [3, 4, 5]", "loop [6]",
				"sender 7");
	}

	@Test
	void singleAnswerEndsABurstAndAFrameOfSeveralBeginsOne() {
		open(0);
		for (int i = 1; i <= 5; i++) {
			this.queue.send(message(i, 10));
			this.conversation.runLoop();
			this.burst.onReceived((i <= 2) ? 1 : 2);
		}
		assertThat(this.conversation.frames).containsExactly("sender 1", "sender 2", "sender 3", "loop [4]",
				"loop [5]");
	}

	@Test
	void senderWritesAMessageForManyMembersOnlyTwice() {
		List<SendQueue> members = new ArrayList<>();
		for (int i = 0; i < 4; i++) {
			members.add(new SendQueue(1 << 20, this.counter, this.tooLarge::add, this.burst));
			members.get(i).open(this.conversation, 0);
		}
		this.conversation.runLoop();
		for (SendQueue member : members) {
			this.now += 60_000;
			member.send(message(1, 10));
		}
		this.conversation.runLoop();
		assertThat(this.conversation.frames).containsExactly("sender 1", "sender 1", "loop [1]", "loop [1]");
	}

	@Test
	void overtakesNoMessageThatWaitsForTheConnection() {
		open(0);
		this.conversation.ready = false;
		offerAfterPause(1, 10);
		this.conversation.ready = true;
		offerAfterPause(2, 10);
		assertThat(this.conversation.frames).containsExactly("loop [1, 2]");
	}

	@Test
	void overtakesNoFrameThatTheLoopIsAboutToSend() {
		open(0);
		this.conversation.beforeSend = () -> {
			this.conversation.beforeSend = () -> {
			};
			this.now += 1_000_000;
			this.queue.send(message(2, 10));
		};
		this.queue.force(message(1, 10));
		this.conversation.runLoop();
		assertThat(this.conversation.frames).containsExactly("loop [1]", "loop [2]");
	}

	@Test
	void keepsToTheWindowOfItsHandler() {
		open(1000);
		offerAfterPause(1, 1000);
		offerAfterPause(2, 10);
		assertThat(this.conversation.frames).containsExactly("sender 1");
		this.queue.onCredit(List.of(new Envelope(Envelope.Kind.CREDIT, "handler", "", 1064, Map.of(), new byte[0])));
		assertThat(this.conversation.frames).containsExactly("sender 1", "loop [2]");
	}

	@Test
	void refusedWriteUsesNoWindow() {
		open(1000);
		this.conversation.ready = false;
		offerAfterPause(1, 1000);
		this.conversation.ready = true;
		this.queue.drain();
		assertThat(this.conversation.frames).containsExactly("loop [1]");
	}

	@Test
	void writesNoPayloadThatTheOtherSideWouldRefuse() {
		open(0);
		offerAfterPause(1, this.conversation.payloadBytes() + 1);
		assertThat(this.conversation.frames).isEmpty();
		assertThat(this.tooLarge).hasSize(1);
	}

	@Test
	void askCountsAsSentOnlyIfItIsWritten() {
		open(0);
		Ask written = ask(1);
		this.queue.send(written);
		this.conversation.ready = false;
		Ask waiting = ask(2);
		this.queue.send(waiting);
		assertThat(written.wasSent()).isTrue();
		assertThat(waiting.wasSent()).isFalse();
	}

	private void open(int windowBytes) {
		this.queue.open(this.conversation, windowBytes);
		this.conversation.runLoop();
	}

	private void offerAfterPause(int number, int bytes) {
		this.now += 1_000_000;
		this.queue.send(message(number, bytes));
		this.conversation.runLoop();
	}

	private static QueuedMessage message(int number, int bytes) {
		return new QueuedMessage(new Envelope(Envelope.Kind.ASK, "handler", "", number, Map.of(), new byte[bytes]));
	}

	private static Ask ask(int number) {
		return new Ask(PEER, message(number, 1).envelope, "handler", Failover.NONE, 0, (reply, failure) -> {
		});
	}

	private static final class Recorded implements Conversation {

		private final List<String> frames = new ArrayList<>();

		private final Queue<Runnable> tasks = new ArrayDeque<>();

		private boolean ready = true;

		private Runnable beforeSend = () -> {
		};

		private void runLoop() {
			while (!this.tasks.isEmpty()) {
				this.tasks.remove().run();
			}
		}

		@Override
		public boolean trySend(Envelope envelope, Runnable beforeWrite) {
			if (!this.ready) {
				return false;
			}
			beforeWrite.run();
			return this.frames.add("sender " + envelope.correlation());
		}

		@Override
		public void send(List<Envelope> envelopes) {
			this.beforeSend.run();
			this.frames.add("loop " + envelopes.stream().map(Envelope::correlation).toList());
		}

		@Override
		public boolean isReady() {
			return this.ready;
		}

		@Override
		public void execute(Runnable task) {
			this.tasks.add(task);
		}

		@Override
		public int payloadBytes() {
			return 2000;
		}

		@Override
		public int windowBytes() {
			return 0;
		}

		@Override
		public void setReachable(boolean reachable) {
		}

		@Override
		public void next() {
		}

		@Override
		public void stopSending() {
		}

		@Override
		public void close(String reason) {
		}

	}

}
