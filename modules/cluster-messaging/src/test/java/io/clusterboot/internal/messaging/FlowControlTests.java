package io.clusterboot.internal.messaging;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

import io.clusterboot.internal.transport.Envelope;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests {@link Backlog}, {@link Credits} and {@link Shares} together, with frames and
 * reports that take any time.
 */
class FlowControlTests {

	private static final int WINDOW = 64 * 1024;

	private static final int QUEUE = 8 * WINDOW;

	@ParameterizedTest
	@CsvSource({ "0, 200", "1, 200", "1, 65536", "10, 65536", "100, 200", "100, 4000" })
	@Tag("slow")
	void blockedHandlersDelayNoOtherAndMemoryIsBounded(int blocked, int largestPayload) {
		for (int seed = 0; seed < 5; seed++) {
			Link link = new Link(seed, largestPayload);
			for (int i = 0; i < blocked; i++) {
				link.block("blocked-" + i);
			}
			List<String> working = List.of("a", "b", "c");
			for (int step = 0; step < 2000; step++) {
				link.offer(working.get(link.random.nextInt(working.size())));
				link.step();
			}
			link.settle();
			for (String handler : working) {
				assertThat(link.handled.get(handler)).as("seed %d", seed).isEqualTo(link.accepted.get(handler));
				assertThat(link.offer(handler)).as("seed %d", seed).isTrue();
			}
			link.blocked.clear();
			link.settle();
			assertThat(link.handled).as("seed %d", seed).isEqualTo(link.accepted);
			assertThat(link.backlog.isEmpty()).isTrue();
		}
	}

	@Test
	void memoryIsBoundedHoweverManyHandlersBlock() {
		Link link = new Link(1, WINDOW);
		for (int i = 0; i < 1000; i++) {
			link.block("blocked-" + i);
		}
		assertThat(link.backlog.removeIf((message) -> true).stream().mapToLong((message) -> message.weight).sum())
			.isBetween(4L * QUEUE, 4L * QUEUE + 2 * WINDOW);
	}

	@Test
	void oneHandlerGetsTheLimitAndLeavesHalfOfItToTheNext() {
		Shares shares = Shares.ofQueue(1000);
		assertThat(fill(shares, "first")).isEqualTo(1000);
		assertThat(fill(shares, "second")).isEqualTo(500);
		shares.remove("first", 5000);
		assertThat(shares.total()).isEqualTo(500);
		assertThat(fill(shares, "second")).isEqualTo(500);
	}

	private static int fill(Shares shares, String handler) {
		int added = 0;
		while (shares.tryAdd(handler, 1)) {
			added++;
		}
		return added;
	}

	@Test
	void messagesForDifferentHandlersKeepTheirOrderWhileNoWindowIsFull() {
		Backlog backlog = new Backlog(QUEUE);
		backlog.open(WINDOW, WINDOW);
		List<String> handlers = List.of("a", "b", "a", "c", "b");
		handlers.forEach((handler) -> backlog.offer(message(handler, 0, 10)));
		assertThat(backlog.nextFrame(new ArrayList<>())).extracting(Envelope::handler).isEqualTo(handlers);
	}

	@Test
	void aMessageThatIsFarLargerThanTheWindowDelaysNoOtherHandler() {
		Backlog backlog = new Backlog(20 * WINDOW);
		backlog.open(WINDOW, 20 * WINDOW);
		backlog.offer(message("a", 1, 20 * WINDOW));
		backlog.offer(message("b", 1, 10));
		assertThat(backlog.nextFrame(new ArrayList<>())).extracting(Envelope::handler).containsExactly("a");
		assertThat(backlog.nextFrame(new ArrayList<>())).extracting(Envelope::handler).containsExactly("b");
	}

	@Test
	void aFrameKeepsItsRoomInTheQueueUntilItIsSent() {
		Backlog backlog = new Backlog(WINDOW);
		backlog.offer(message("a", 1, WINDOW));
		assertThat(backlog.nextFrame(new ArrayList<>())).hasSize(1);
		assertThat(backlog.offer(message("a", 2, WINDOW))).isFalse();
		backlog.onSent();
		assertThat(backlog.offer(message("a", 2, WINDOW))).isTrue();
	}

	@Test
	void aNewConversationStartsWithEmptyWindows() {
		Backlog backlog = new Backlog(QUEUE);
		backlog.open(WINDOW, WINDOW);
		backlog.offer(message("a", 1, WINDOW));
		backlog.offer(message("a", 2, WINDOW));
		assertThat(backlog.nextFrame(new ArrayList<>())).hasSize(1);
		assertThat(backlog.nextFrame(new ArrayList<>())).isEmpty();
		backlog.open(WINDOW, WINDOW);
		assertThat(backlog.nextFrame(new ArrayList<>())).extracting(Envelope::correlation).containsExactly(2L);
	}

	private static QueuedMessage message(String handler, long number, int bytes) {
		return new QueuedMessage(new Envelope(Envelope.Kind.TELL, handler, "", number, Map.of(), new byte[bytes]));
	}

	/** A sender, a receiver and the network between them. */
	private static final class Link {

		private final Backlog backlog = new Backlog(QUEUE);

		private final Credits credits = new Credits(WINDOW);

		private final Deque<Envelope> sent = new ArrayDeque<>();

		private final Deque<Envelope> reported = new ArrayDeque<>();

		private final Map<String, Deque<Runnable>> waiting = new TreeMap<>();

		private final Set<String> blocked = new HashSet<>();

		private final Map<String, Long> accepted = new HashMap<>();

		private final Map<String, Long> handled = new HashMap<>();

		private final Random random;

		private final int largestPayload;

		private Link(int seed, int largestPayload) {
			this.random = new Random(seed);
			this.largestPayload = largestPayload;
			this.backlog.open(WINDOW, largestPayload);
		}

		/** Sends to a handler that blocks, until its queue is full. */
		private void block(String handler) {
			this.blocked.add(handler);
			for (int round = 0; round < 2; round++) {
				boolean room = true;
				while (room) {
					room = offer(handler);
				}
				settle();
			}
		}

		private boolean offer(String handler) {
			long number = this.accepted.getOrDefault(handler, 0L) + 1;
			boolean room = this.backlog.offer(message(handler, number, this.random.nextInt(this.largestPayload)));
			if (room) {
				this.accepted.put(handler, number);
			}
			return room;
		}

		private void step() {
			switch (this.random.nextInt(4)) {
				case 0 -> send();
				case 1 -> arrive();
				case 2 -> handle();
				default -> credit();
			}
		}

		private void settle() {
			boolean progress = true;
			while (progress) {
				progress = send() || arrive() || handle() || credit();
			}
		}

		private boolean send() {
			return this.sent.addAll(this.backlog.nextFrame(new ArrayList<>()));
		}

		private boolean arrive() {
			boolean any = !this.sent.isEmpty();
			for (int i = this.random.nextInt(500); i >= 0 && !this.sent.isEmpty(); i--) {
				Envelope message = this.sent.remove();
				if (this.credits.unhandled() >= Shares.ceilingOfWindow(WINDOW, this.largestPayload)) {
					throw new AssertionError("A message has arrived after the receiver stopped reading");
				}
				Credits.Account account = this.credits.onArrived(message.handler(), message.weight());
				this.waiting.computeIfAbsent(message.handler(), (handler) -> new ArrayDeque<>()).add(() -> {
					if (this.handled.merge(message.handler(), 1L, Long::sum) != message.correlation()) {
						throw new AssertionError("Out of order: " + message);
					}
					account.onHandled(message.weight());
				});
				report();
			}
			return any;
		}

		private boolean handle() {
			boolean any = false;
			for (Map.Entry<String, Deque<Runnable>> handler : this.waiting.entrySet()) {
				if (!this.blocked.contains(handler.getKey()) && !handler.getValue().isEmpty()) {
					handler.getValue().remove().run();
					report();
					any = true;
				}
			}
			return any;
		}

		private void report() {
			if (this.credits.isReportDue()) {
				this.reported.addAll(this.credits.report());
			}
		}

		private boolean credit() {
			Envelope credit = this.reported.poll();
			if (credit != null) {
				this.backlog.onCredit(credit.handler(), credit.correlation());
			}
			return credit != null;
		}

	}

}
