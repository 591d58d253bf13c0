package io.clusterboot.internal.transport.grpc;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

import io.clusterboot.ClusterId;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.protocol.Disconnect;
import io.clusterboot.internal.time.Timings;
import io.clusterboot.internal.transport.Conversation;
import io.clusterboot.internal.transport.ConversationHello;
import io.clusterboot.internal.transport.Envelope;
import io.clusterboot.internal.transport.Envelope.Kind;
import io.grpc.Attributes;
import io.netty.channel.EventLoop;
import io.netty.channel.embedded.EmbeddedChannel;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the heartbeats and the timers of a conversation, with a controlled clock.
 */
class RestingConversationTests {

	private final EmbeddedChannel time = new EmbeddedChannel();

	private final End dialling = new End();

	private final End accepting = new End();

	private boolean dropped;

	private int wakeUps;

	@Test
	void idleConversationCostsOneHeartbeatInTwentySeconds() {
		open();
		this.dialling.send(Kind.TELL, 0);
		this.dialling.send(Kind.ASK, 1);
		pass(1);
		this.accepting.send(Kind.REPLY, 1);
		pass(10);
		int frames = this.accepting.frames;
		this.wakeUps = 0;
		pass(200);
		assertThat(this.accepting.frames - frames).isEqualTo(10);
		assertThat(this.wakeUps).isEqualTo(10);
		assertThat(this.dialling.closed).isNull();
	}

	@Test
	void messageIsConfirmedAndItsLossIsNoticedWithinTenSeconds() {
		open();
		for (int i = 0; i < 30; i++) {
			this.dialling.send(Kind.TELL, 0);
			pass(13);
		}
		this.dropped = true;
		this.dialling.send(Kind.TELL, 0);
		assertThat(secondsUntilADropIsNoticed()).isBetween(7, 10);
	}

	@Test
	void openAskKeepsBothSidesAwake() {
		open();
		this.dialling.send(Kind.ASK, 1);
		pass(100);
		assertThat(secondsUntilADropIsNoticed()).isBetween(6, 10);
	}

	@Test
	void dropAtRestIsNoticedWithinThirtySeconds() {
		open();
		pass(50);
		int frames = this.accepting.frames;
		while (this.accepting.frames == frames) {
			pass(1);
		}
		assertThat(secondsUntilADropIsNoticed()).isBetween(20, 30);
	}

	@Test
	void memberThatDoesNotReadKeepsItsConversation() {
		open();
		this.accepting.reads = false;
		for (int i = 0; i < 10; i++) {
			this.dialling.send(Kind.TELL, 0);
			pass(30);
		}
		assertThat(this.dialling.closed).isNull();
	}

	@Test
	void largeMessageMayTakeLong() {
		open();
		pass(10);
		this.dialling.send(Kind.TELL, 0);
		this.accepting.arrived.clear();
		for (int i = 0; i < 100; i++) {
			this.accepting.onBytes.run();
			pass(1);
		}
		assertThat(this.dialling.closed).isNull();
	}

	private void open() {
		this.time.freezeTime();
		// Timers fall on multiples of their interval, so each run needs the same phase.
		long period = TimeUnit.MILLISECONDS.toNanos(GrpcConversation.REST_MS);
		this.time.advanceTimeBy(period - Math.floorMod(loop().ticker().nanoTime(), period), TimeUnit.NANOSECONDS);
		this.dialling.other = this.accepting;
		this.accepting.other = this.dialling;
		this.dialling.stream = new GrpcConversation(this.dialling, Timings.usual(), 0, null, this.dialling, (ended) -> {
		});
		this.accepting.stream = new GrpcConversation(this.accepting, Timings.usual(), 0,
				(hello, pending) -> pending.accept(this.accepting, 1024).next(), null, (ended) -> {
				});
		this.dialling.stream.started(1000);
		this.accepting.stream.started(1000);
		NodeId node = new NodeId(new NodeAddress("127.0.0.1", 1), 1);
		this.dialling.stream.introduce(new ConversationHello(new ClusterId(1, 1), node, node));
		deliver();
	}

	private int secondsUntilADropIsNoticed() {
		assertThat(this.dialling.closed).isNull();
		this.dropped = true;
		int seconds = 0;
		while (this.dialling.closed == null && seconds < 100) {
			pass(1);
			seconds++;
		}
		return seconds;
	}

	private void pass(int seconds) {
		for (int i = 0; i < 10 * seconds; i++) {
			deliver();
			long next = this.time.runScheduledPendingTasks();
			this.time.advanceTimeBy(100, TimeUnit.MILLISECONDS);
			this.wakeUps += (next >= 0 && next <= TimeUnit.MILLISECONDS.toNanos(100)) ? 1 : 0;
			deliver();
		}
	}

	private void deliver() {
		do {
			this.time.runPendingTasks();
		}
		while (this.accepting.read() || this.dialling.read());
	}

	private EventLoop loop() {
		return this.time.eventLoop();
	}

	/** The network and the listener of one side. */
	private final class End implements PeerStream.Side, Conversation.Listener {

		private final Queue<byte[]> arrived = new ArrayDeque<>();

		private GrpcConversation stream;

		private End other;

		private Runnable onBytes = () -> {
		};

		private int requested = 1;

		private boolean reads = true;

		private int frames;

		private long bytes;

		private String closed;

		private void send(Kind kind, long correlation) {
			this.stream.send(List.of(new Envelope(kind, "handler", "type", correlation, Map.of(), new byte[1])));
		}

		private boolean read() {
			if (this.requested == 0 || this.arrived.isEmpty()) {
				return false;
			}
			this.requested--;
			this.bytes++;
			this.onBytes.run();
			this.stream.receive(this.arrived.remove());
			return true;
		}

		@Override
		public void send(byte[] message) {
			this.frames++;
			if (!RestingConversationTests.this.dropped) {
				this.other.arrived.add(message);
			}
		}

		@Override
		public void request(int count) {
			this.requested += count;
		}

		@Override
		public void setOnBytes(Runnable onBytes) {
			this.onBytes = onBytes;
		}

		@Override
		public long receivedBytes() {
			return this.bytes;
		}

		@Override
		public EventLoop loop() {
			return RestingConversationTests.this.loop();
		}

		@Override
		public Attributes attributes() {
			return Attributes.EMPTY;
		}

		@Override
		public @Nullable SocketStream socketStream() {
			return null;
		}

		@Override
		public boolean isReady() {
			return true;
		}

		@Override
		public void close(String reason) {
			this.closed = reason;
		}

		@Override
		public void abort(Disconnect reason, String detail) {
			this.closed = detail;
		}

		@Override
		public void onOpened() {
			this.stream.next();
		}

		@Override
		public void onReady() {
		}

		@Override
		public void onMessages(List<Envelope> envelopes) {
			if (this.reads) {
				this.stream.next();
			}
		}

		@Override
		public void onSendingStopped() {
		}

		@Override
		public void onClosed(String detail) {
			this.closed = detail;
		}

	}

}
