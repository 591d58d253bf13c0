package io.clusterboot.benchmarks.events;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests {@link Publisher} and {@link Subscriber} with a system in memory, whose last
 * subscriber can suffer faults.
 */
class PublisherTests {

	private static final Load LOAD = new Load(2, 300, 5000);

	private final Scoreboard scoreboard = new Scoreboard(
			ByteBuffer.allocateDirect(Scoreboard.bytes(LOAD.timedMessages())));

	private final BufferingClient client = new BufferingClient();

	private final Publisher publisher = new Publisher(this.client, this.scoreboard, Duration.ofMillis(50));

	PublisherTests() {
		for (int i = 0; i < Scoreboard.SUBSCRIBERS; i++) {
			this.client.subscribe(new Subscriber(this.scoreboard, i)::onMessage);
		}
	}

	@Test
	void leadsTheSubscribersByNoMoreThanTheWindow() {
		Round round = this.publisher.measure(new Load(20, 300, 100));
		assertThat(round.valid()).isTrue();
		assertThat(round.perSecond()).isPositive();
		assertThat(this.client.mostBuffered).isBetween(Publisher.BURST_MESSAGES, 300);
	}

	@Test
	void timeEndsAtTheLastListener() {
		this.scoreboard.setArrival(0, 3, 10);
		this.scoreboard.setArrival(2, 3, 30);
		this.scoreboard.setArrival(3, 3, 20);
		assertThat(this.scoreboard.lastArrivalMicros(3)).isEqualTo(30);
	}

	@Test
	void lossInvalidatesOnlyItsRound() {
		assertInvalidatesOneRound((batch) -> (batch.size() > 1) ? batch.subList(1, batch.size()) : batch);
	}

	@Test
	void lossOfTheLastMessageInvalidatesOnlyItsRound() {
		assertInvalidatesOneRound((batch) -> batch.stream()
			.filter((message) -> !Messages.isTimed(message)
					|| Messages.index(Messages.sequence(message)) < LOAD.timedMessages() - 1)
			.toList());
	}

	@Test
	void reorderingInvalidatesOnlyItsRound() {
		assertInvalidatesOneRound((batch) -> IntStream.range(0, batch.size())
			.mapToObj((i) -> batch.get((i == 2 || i == 3) ? 5 - i : i))
			.toList());
	}

	@Test
	void duplicateInvalidatesOnlyItsRound() {
		assertInvalidatesOneRound((batch) -> (batch.size() == 1) ? List.of(batch.get(0), batch.get(0)) : batch);
	}

	private void assertInvalidatesOneRound(UnaryOperator<List<byte[]>> fault) {
		this.client.fault = fault;
		assertThat(this.publisher.measure(LOAD)).isEqualTo(Round.INVALID);
		this.client.fault = UnaryOperator.identity();
		assertThat(this.publisher.measure(LOAD).valid()).isTrue();
	}

	/** Delivers only when it is flushed. */
	private static final class BufferingClient implements EventClient {

		private final List<Consumer<byte[]>> listeners = new ArrayList<>();

		private final List<byte[]> buffer = new ArrayList<>();

		private UnaryOperator<List<byte[]>> fault = UnaryOperator.identity();

		private int mostBuffered;

		@Override
		public void publish(byte[] message) {
			this.buffer.add(message);
			this.mostBuffered = Math.max(this.mostBuffered, this.buffer.size());
		}

		@Override
		public void flush() {
			int last = this.listeners.size() - 1;
			this.listeners.subList(0, last).forEach(this.buffer::forEach);
			this.fault.apply(this.buffer).forEach(this.listeners.get(last));
			this.buffer.clear();
		}

		@Override
		public void subscribe(Consumer<byte[]> listener) {
			this.listeners.add(listener);
		}

	}

}
