package io.clusterboot.internal.topics.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the rules for the space of logs.
 */
class PublisherTests {

	private final Publisher publisher = new Publisher(new TopicLimits(800, 1200, 100, 200));

	private final List<TopicFrame> sent = new ArrayList<>();

	private final Peer peer = new Peer(1, new NodeId(new NodeAddress("127.0.0.1", 1), 1),
			(to, frame) -> this.sent.add(frame));

	@Test
	void aFullLogWaitsForAQuarterAndThenDisregardsTheSubscriberUntilItHasCaughtUp() {
		subscribe("a");
		publish("a", 8);
		assertThat(this.publisher.positionToAwait("a", 100)).hasValue(200);
		assertThat(this.publisher.disregard("a", 200)).containsExactly(this.peer.id);
		publish("a", 8);
		this.publisher.onFrame(this.peer, new TopicFrame.Ack("a", 1, 200));
		publish("a", 1);
		assertThat(this.publisher.laggingReaders("a")).isOne();
		this.publisher.onFrame(this.peer, new TopicFrame.Ack("a", 1, 1700));
		publish("a", 8);
		assertThat(this.publisher.positionToAwait("a", 100)).hasValue(1900);
	}

	@Test
	void aFirstBurstWaitsForAnInvitedMemberUntilItDeclines() {
		this.publisher.invite(this.peer, "a");
		publish("a", 8);
		assertThat(this.publisher.positionToAwait("a", 100)).hasValue(200);
		assertThat(this.publisher.inviteAgain()).isTrue();
		this.publisher.onFrame(this.peer, new TopicFrame.Cancel("a", TopicFrame.NO_SUBSCRIPTION));
		publish("a", 8);
		assertThat(this.publisher.inviteAgain()).isFalse();
		assertThat(this.sent).containsExactly(new TopicFrame.Invitation("a"), new TopicFrame.Invitation("a"));
	}

	@Test
	void aShortBurstIsSentAtOnceAndNeedsNoFlush() {
		subscribe("a");
		for (int i = 0; i < 10; i++) {
			assertThat(this.publisher.publish("a", new byte[1], false, 0)).isFalse();
		}
		assertThat(sizesOfBatches()).hasSize(10).containsOnly(1);
	}

	@Test
	void aBurstIsASeriesWithoutAPauseWhateverItsRate() {
		for (int i = 0; i < 100; i++) {
			assertThat(this.publisher.publish("a", new byte[1], i % 10 == 0, 0)).isFalse();
		}
		for (int now = 0; now < 100; now++) {
			assertThat(this.publisher.publish("a", new byte[1], now == 0, now)).isEqualTo(now >= 64);
		}
	}

	@Test
	void messagesBeyondTheWindowShareTheNextBatch() {
		subscribe("a");
		for (int i = 0; i < 64; i++) {
			assertThat(this.publisher.publish("a", new byte[1], false, 0)).isFalse();
		}
		assertThat(sizesOfBatches()).hasSize(16).containsOnly(1);
		this.sent.clear();
		this.publisher.onFrame(this.peer, new TopicFrame.Ack("a", 1, 8));
		assertThat(sizesOfBatches()).containsExactly(48);
	}

	@Test
	void aLongBurstWaitsForFullSegmentsAndFlushesUntilItEnds() {
		subscribe("a");
		for (int i = 1; i <= 64; i++) {
			this.publisher.publish("a", new byte[1], false, 0);
			this.publisher.onFrame(this.peer, new TopicFrame.Ack("a", 1, i));
		}
		this.sent.clear();
		for (int i = 0; i < 42; i++) {
			assertThat(this.publisher.publish("a", new byte[1], false, 0)).isTrue();
		}
		assertThat(this.publisher.flush()).isTrue();
		for (int i = 0; i < 10; i++) {
			this.publisher.publish("a", new byte[1], false, 3);
		}
		assertThat(this.publisher.flush()).isFalse();
		this.publisher.publish("a", new byte[1], false, 5);
		assertThat(sizesOfBatches()).containsExactly(36, 6, 10, 1);
	}

	@Test
	void anUnreachableSubscriberIsNotAwaited() {
		subscribe("a");
		publish("a", 8);
		this.peer.reachable = false;
		assertThat(this.publisher.positionToAwait("a", 100)).isEmpty();
	}

	@Test
	void handledMessagesOfOtherTopicsGoFirstAndAQuietTopicNeverWaitsForBusyOnes() {
		List.of("a", "b", "quiet").forEach(this::subscribe);
		publish("unread", 4);
		publish("a", 8);
		publish("b", 3);
		publish("quiet", 1);
		assertThat(this.publisher.retainedBytes("unread")).isZero();
		assertThat(this.publisher.retainedBytes("a")).isEqualTo(800);
		assertThat(this.publisher.positionToAwait("b", 100)).isPresent();
		publish("quiet", 1);
		assertThat(this.publisher.retainedBytes("a")).isEqualTo(700);
	}

	@Test
	void messagesExpireAndPositionsGoOn() {
		publish("a", 2);
		this.publisher.expire(30_000);
		assertThat(this.publisher.retainedBytes("a")).isEqualTo(200);
		this.publisher.expire(31_000);
		assertThat(this.publisher.retainedBytes("a")).isZero();
		this.publisher.onFrame(this.peer, new TopicFrame.Poll("a", 1, 5, 0, 0));
		assertThat(this.sent)
			.containsExactly(new TopicFrame.Status("a", 1, 5, 200, 0, 200, false, this.publisher.version()));
	}

	@Test
	void aMemberCannotRegisterWithoutBound() {
		IntStream.range(0, 2560).forEach((number) -> subscribe("topic " + number));
		assertThat(this.sent).hasSize(512);
	}

	private List<Integer> sizesOfBatches() {
		return this.sent.stream()
			.filter(TopicFrame.Batch.class::isInstance)
			.map((frame) -> ((TopicFrame.Batch) frame).messages().remaining())
			.toList();
	}

	private void subscribe(String topic) {
		this.publisher.onFrame(this.peer, new TopicFrame.Poll(topic, 1, 0, TopicFrame.AT_END, TopicFrame.AT_END));
	}

	private void publish(String topic, int count) {
		for (int i = 0; i < count; i++) {
			assertThat(this.publisher.positionToAwait(topic, 100)).isEmpty();
			this.publisher.publish(topic, new byte[100], false, 0);
		}
	}

}
