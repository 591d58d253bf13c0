package io.clusterboot.internal.messaging;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.messaging.HandlerFailedException;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.MessageTraffic;
import io.clusterboot.messaging.MessageUndeliveredEvent;
import io.clusterboot.messaging.MessagingSettings;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link DefaultMessenger} between real nodes.
 */
class MessengerTests {

	private static final Duration SOON = Patience.LIMIT;

	@Test
	void messagesReachTheirHandlerInOrder() {
		try (Nodes nodes = new Nodes(2)) {
			Queue<String> told = new ConcurrentLinkedQueue<>();
			nodes.node(1).messenger().handle(HandlerRegistration.of("log", (message) -> {
				told.add((String) message.payload());
				return null;
			}, String.class));
			for (int i = 0; i < 10_000; i++) {
				nodes.node(0).messenger().tell(nodes.node(1).id(), "log", "message " + i, Map.of());
			}
			Nodes.await("all messages are handled", () -> told.size() == 10_000);
			int i = 0;
			for (String message : told) {
				assertThat(message).isEqualTo("message " + i++);
			}
		}
	}

	@Test
	void anAskReturnsTheAnswerOfTheHandler() throws Exception {
		try (Nodes nodes = new Nodes(2)) {
			nodes.node(1)
				.messenger()
				.handle(HandlerRegistration.of("greet",
						(message) -> "Hello " + message.payload() + " of " + message.headers().get("city"),
						String.class));
			CompletableFuture<String> answer = nodes.node(0)
				.messenger()
				.ask(nodes.node(1).id(), "greet", "Ada", Map.of("city", "London"), String.class, SOON);
			assertThat(answer).succeedsWithin(SOON).isEqualTo("Hello Ada of London");
			String called = nodes.node(0)
				.messenger()
				.call(nodes.node(1).id(), "greet", "Bob", Map.of("city", "Rome"), String.class, SOON);
			assertThat(called).isEqualTo("Hello Bob of Rome");
		}
	}

	@Test
	void aNodeCanAskItself() {
		try (Nodes nodes = new Nodes(1)) {
			Nodes.Node node = nodes.node(0);
			node.messenger().handle(HandlerRegistration.of("echo", IncomingMessage::payload, byte[].class));
			byte[] payload = { 1, 2, 3 };
			assertThat(node.messenger().ask(node.id(), "echo", payload, Map.of(), byte[].class, SOON))
				.succeedsWithin(SOON)
				.isEqualTo(payload);
		}
	}

	@Test
	void anAskFailsWithTheExceptionOfTheHandler() {
		try (Nodes nodes = new Nodes(2)) {
			nodes.node(1).messenger().handle(HandlerRegistration.of("fail", (message) -> {
				throw new IllegalStateException("out of stock");
			}, String.class));
			assertThat(nodes.node(0).messenger().ask(nodes.node(1).id(), "fail", "x", Map.of(), String.class, SOON))
				.failsWithin(SOON)
				.withThrowableOfType(ExecutionException.class)
				.havingCause()
				.isInstanceOf(HandlerFailedException.class)
				.withMessage("Handler 'fail' at %s failed with IllegalStateException: out of stock",
						nodes.node(1).id().address());
		}
	}

	@Test
	void anAskFailsWithAnErrorOfTheHandler() {
		try (Nodes nodes = new Nodes(2)) {
			nodes.node(1).messenger().handle(HandlerRegistration.of("fail", (message) -> {
				throw new OutOfMemoryError("expected in this test");
			}, String.class));
			assertThat(nodes.node(0).messenger().ask(nodes.node(1).id(), "fail", "x", Map.of(), String.class, SOON))
				.failsWithin(SOON)
				.withThrowableOfType(ExecutionException.class)
				.havingCause()
				.withMessageContaining("OutOfMemoryError");
		}
	}

	@Test
	void callbacksOfAnswersCanWaitForOtherAnswers() {
		try (Nodes nodes = new Nodes(2)) {
			Messenger messenger = nodes.node(0).messenger();
			NodeId other = nodes.node(1).id();
			nodes.node(1).messenger().handle(HandlerRegistration.of("echo", IncomingMessage::payload, String.class));
			List<CompletableFuture<String>> answers = IntStream.range(0, 100)
				.mapToObj((i) -> messenger.<String>ask(other, "echo", "first", Map.of(), String.class, SOON)
					.thenApply((first) -> messenger.<String>ask(other, "echo", "second", Map.of(), String.class, SOON)
						.join()))
				.toList();
			assertThat(answers).allSatisfy((answer) -> assertThat(answer).succeedsWithin(SOON).isEqualTo("second"));
		}
	}

	@Test
	void messagesToTheOwnNodeAreLimited() {
		MessagingSettings settings = MessagingSettings.builder().maxPayloadBytes(10_000).queueBytes(100_000).build();
		CountDownLatch free = new CountDownLatch(1);
		try (Nodes nodes = new Nodes(1, settings)) {
			Messenger messenger = nodes.node(0).messenger();
			NodeId self = nodes.node(0).id();
			messenger.handle(HandlerRegistration.of("slow", (message) -> {
				free.await();
				return null;
			}, byte[].class));
			for (int i = 0; i < 9; i++) {
				messenger.tell(self, "slow", new byte[10_000], Map.of());
			}
			assertThatExceptionOfType(UndeliveredException.class).isThrownBy(() -> {
				messenger.tell(self, "slow", new byte[10_000], Map.of());
				messenger.tell(self, "slow", new byte[10_000], Map.of());
			}).satisfies((failure) -> assertThat(failure.reason()).isEqualTo(Reason.QUEUE_FULL));
			assertThat(reason(messenger.ask(self, "slow", new byte[10_000], Map.of(), String.class, SOON)))
				.isEqualTo(Reason.QUEUE_FULL);
			free.countDown();
			assertThat(messenger.ask(self, "slow", new byte[1], Map.of(), String.class, SOON)).succeedsWithin(SOON);
		}
		finally {
			free.countDown();
		}
	}

	@Test
	void anUndeliverableAskFailsWithAReason() {
		try (Nodes nodes = new Nodes(2)) {
			Messenger messenger = nodes.node(0).messenger();
			NodeId other = nodes.node(1).id();
			nodes.node(1).messenger().handle(HandlerRegistration.of("text", IncomingMessage::payload, String.class));
			NodeId unknown = new NodeId(new NodeAddress("127.0.0.1", 1), 1);
			assertThat(reason(messenger.ask(other, "none", "x", Map.of(), String.class, SOON)))
				.isEqualTo(Reason.NO_HANDLER);
			assertThat(reason(messenger.ask(other, "text", new byte[0], Map.of(), String.class, SOON)))
				.isEqualTo(Reason.UNKNOWN_TYPE);
			assertThat(reason(messenger.ask(unknown, "text", "x", Map.of(), String.class, SOON)))
				.isEqualTo(Reason.NO_SUCH_MEMBER);
			assertThat(reason(messenger.ask(other, "text", new byte[2_000_000], Map.of(), String.class, SOON)))
				.isEqualTo(Reason.PAYLOAD_TOO_LARGE);
		}
	}

	@Test
	void anUndeliveredExceptionOfAHandlerIsReportedAsAFailureOfTheHandler() {
		try (Nodes nodes = new Nodes(2)) {
			nodes.node(1).messenger().handle(HandlerRegistration.of("nested", (message) -> {
				throw new UndeliveredException(Reason.NO_HANDLER, "of another one");
			}, String.class));
			assertThat(nodes.node(0).messenger().ask(nodes.node(1).id(), "nested", "x", Map.of(), String.class, SOON))
				.failsWithin(SOON)
				.withThrowableOfType(ExecutionException.class)
				.havingCause()
				.isInstanceOf(HandlerFailedException.class)
				.withMessageEndingWith("of another one");
		}
	}

	@Test
	void anAskFailsIfItsAnswerCannotBeSent() {
		try (Nodes nodes = new Nodes(2)) {
			Messenger messenger = nodes.node(1).messenger();
			messenger.handle(HandlerRegistration.of("large", (message) -> new byte[2_000_000], String.class));
			messenger.handle(HandlerRegistration.of("odd", (message) -> new Object(), String.class));
			for (String handler : List.of("large", "odd")) {
				assertThat(reason(
						nodes.node(0).messenger().ask(nodes.node(1).id(), handler, "x", Map.of(), byte[].class, SOON)))
					.isEqualTo(Reason.ANSWER_LOST);
			}
		}
	}

	@Test
	void aPayloadTooLargeForTheReceiverDoesNotAffectOtherMessages() {
		MessagingSettings larger = MessagingSettings.builder()
			.maxPayloadBytes(4 * 1024 * 1024)
			.queueBytes(8 * 1024 * 1024)
			.windowBytes(1024 * 1024)
			.maxOutstandingAsks(100)
			.askTimeout(SOON)
			.connectTimeout(Duration.ofMinutes(1))
			.whenFull(MessagingSettings.WhenFull.FAIL)
			.build();
		byte[] large = new byte[2_000_000];
		try (Nodes nodes = new Nodes(1)) {
			Nodes.Node other = nodes.add(larger);
			nodes.awaitUp(2);
			Nodes.Node plain = nodes.node(0);
			plain.messenger().handle(HandlerRegistration.of("length", (message) -> {
				return String.valueOf(((byte[]) message.payload()).length);
			}, byte[].class));
			other.messenger().handle(HandlerRegistration.of("large", (message) -> large, String.class));
			Queue<MessageUndeliveredEvent> lost = new ConcurrentLinkedQueue<>();
			other.messenger().onUndelivered(lost::add);
			CompletableFuture<String> before = other.messenger()
				.ask(plain.id(), "length", new byte[10], Map.of(), String.class, SOON);
			CompletableFuture<String> tooLarge = other.messenger()
				.ask(plain.id(), "length", large, Map.of(), String.class, SOON);
			other.messenger().tell(plain.id(), "length", large, Map.of());
			CompletableFuture<String> after = other.messenger()
				.ask(plain.id(), "length", new byte[20], Map.of(), String.class, SOON);
			assertThat(before).succeedsWithin(SOON).isEqualTo("10");
			assertThat(after).succeedsWithin(SOON).isEqualTo("20");
			assertThat(reason(tooLarge)).isEqualTo(Reason.PAYLOAD_TOO_LARGE);
			Nodes.await("the loss is published", () -> lost.size() == 1);
			assertThat(lost.peek().reason()).isEqualTo(Reason.PAYLOAD_TOO_LARGE);
			assertThat(reason(plain.messenger().ask(other.id(), "large", "x", Map.of(), byte[].class, SOON)))
				.isEqualTo(Reason.ANSWER_LOST);
		}
	}

	@Test
	void anExpiredAskIsNotSent() throws InterruptedException {
		CountDownLatch later = new CountDownLatch(1);
		MessagingSettings small = MessagingSettings.builder()
			.maxPayloadBytes(64 * 1024)
			.queueBytes(1024 * 1024)
			.windowBytes(64 * 1024)
			.maxOutstandingAsks(1000)
			.askTimeout(SOON)
			.connectTimeout(Duration.ofMinutes(1))
			.whenFull(MessagingSettings.WhenFull.FAIL)
			.build();
		try (Nodes nodes = new Nodes(2, small)) {
			Queue<Object> handled = new ConcurrentLinkedQueue<>();
			nodes.node(1).messenger().handle(HandlerRegistration.of("slow", (message) -> {
				later.await();
				handled.add(message.payload());
				return null;
			}, byte[].class, String.class));
			Messenger messenger = nodes.node(0).messenger();
			NodeId to = nodes.node(1).id();
			int told = 0;
			boolean full = false;
			while (!full) {
				try {
					messenger.tell(to, "slow", new byte[20_000], Map.of());
					told++;
				}
				catch (UndeliveredException ex) {
					full = true;
				}
			}
			CompletableFuture<String> answer = messenger.ask(to, "slow", "late", Map.of(), String.class,
					Duration.ofMillis(50));
			assertThat(reason(answer)).isEqualTo(Reason.TIMEOUT);
			later.countDown();
			int all = told;
			Nodes.await("all accepted messages are handled", () -> handled.size() >= all);
			assertThat(handled).hasSize(all).doesNotContain("late");
		}
	}

	@Test
	void anAskToACrashedMemberFailsOnceTheMemberIsUnreachable() {
		try (Nodes nodes = new Nodes(3)) {
			NodeId crashed = nodes.node(1).id();
			nodes.node(1).close();
			assertThat(reason(
					nodes.node(0).messenger().ask(crashed, "none", "x", Map.of(), String.class, Duration.ofMinutes(1))))
				.isEqualTo(Reason.NOT_CONNECTED);
		}
	}

	@Test
	void anAskWithoutAnAnswerFailsAfterItsTimeout() {
		CountDownLatch never = new CountDownLatch(1);
		try (Nodes nodes = new Nodes(2)) {
			nodes.node(1).messenger().handle(HandlerRegistration.of("sleep", (message) -> {
				never.await();
				return null;
			}, String.class));
			assertThat(reason(nodes.node(0)
				.messenger()
				.ask(nodes.node(1).id(), "sleep", "x", Map.of(), String.class, Duration.ofMillis(100))))
				.isEqualTo(Reason.TIMEOUT);
			never.countDown();
		}
	}

	@Test
	void pendingAsksFailWhenTheirMemberStops() {
		CountDownLatch never = new CountDownLatch(1);
		try (Nodes nodes = new Nodes(3)) {
			nodes.node(1).messenger().handle(HandlerRegistration.of("sleep", (message) -> {
				never.await();
				return null;
			}, String.class));
			NodeId other = nodes.node(1).id();
			CompletableFuture<String> answer = nodes.node(0)
				.messenger()
				.ask(other, "sleep", "x", Map.of(), String.class, Duration.ofMinutes(10));
			assertThat(nodes.node(1).runtime().leave()).succeedsWithin(SOON);
			nodes.node(1).close();
			assertThat(reason(answer)).isIn(Reason.MEMBER_GONE, Reason.CONNECTION_LOST);
			never.countDown();
			assertThatExceptionOfType(UndeliveredException.class)
				.isThrownBy(() -> nodes.node(0).messenger().tell(other, "sleep", "x", Map.of()));
		}
	}

	@Test
	void sendingFailsIfTheQueueForASlowReceiverIsFull() {
		CountDownLatch later = new CountDownLatch(1);
		MessagingSettings small = MessagingSettings.builder()
			.maxPayloadBytes(64 * 1024)
			.queueBytes(256 * 1024)
			.windowBytes(64 * 1024)
			.maxOutstandingAsks(100)
			.askTimeout(SOON)
			.connectTimeout(Duration.ofMinutes(1))
			.whenFull(MessagingSettings.WhenFull.FAIL)
			.build();
		try (Nodes nodes = new Nodes(2, small)) {
			Queue<Integer> handled = new ConcurrentLinkedQueue<>();
			nodes.node(1).messenger().handle(HandlerRegistration.of("slow", (message) -> {
				later.await();
				handled.add(((byte[]) message.payload()).length);
				return null;
			}, byte[].class));
			nodes.node(1)
				.messenger()
				.handle(HandlerRegistration.of("clusterboot.test", IncomingMessage::payload, String.class));
			int sent = 0;
			Reason failure = null;
			while (failure == null && sent < 10_000) {
				try {
					nodes.node(0).messenger().tell(nodes.node(1).id(), "slow", new byte[10_000], Map.of());
					sent++;
				}
				catch (UndeliveredException ex) {
					failure = ex.reason();
				}
			}
			assertThat(failure).isEqualTo(Reason.QUEUE_FULL);
			assertThat(sent).isLessThan(1000);
			assertThat(nodes.node(0)
				.messenger()
				.ask(nodes.node(1).id(), "clusterboot.test", "urgent", Map.of(), String.class, SOON))
				.as("messages of the library have their own queue")
				.succeedsWithin(SOON)
				.isEqualTo("urgent");
			later.countDown();
			int all = sent;
			Nodes.await("all accepted messages are handled", () -> handled.size() == all);
		}
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aBlockingSenderWaitsForRoomInTheQueueAndLosesNoMessage() {
		CountDownLatch later = new CountDownLatch(1);
		Queue<Integer> handled = new ConcurrentLinkedQueue<>();
		try (Nodes nodes = new Nodes(2, blocking(SOON))) {
			nodes.node(1).messenger().handle(HandlerRegistration.of("slow", (message) -> {
				later.await();
				handled.add(((byte[]) message.payload()).length);
				return null;
			}, byte[].class));
			Thread sender = new Thread(() -> {
				for (int i = 0; i < 1000; i++) {
					nodes.node(0).messenger().tell(nodes.node(1).id(), "slow", new byte[10_000], Map.of());
				}
			});
			sender.start();
			Nodes.await("the sender waits", () -> sender.getState() == Thread.State.TIMED_WAITING);
			later.countDown();
			Nodes.await("all messages are handled", () -> handled.size() == 1000);
		}
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aBlockingSenderFailsAfterTheTimeoutIfTheQueueStaysFull() {
		CountDownLatch never = new CountDownLatch(1);
		try (Nodes nodes = new Nodes(2, blocking(Duration.ofMillis(300)))) {
			nodes.node(1).messenger().handle(HandlerRegistration.of("slow", (message) -> {
				never.await();
				return null;
			}, byte[].class));
			assertThatExceptionOfType(UndeliveredException.class).isThrownBy(() -> {
				for (int i = 0; i < 10_000; i++) {
					nodes.node(0).messenger().tell(nodes.node(1).id(), "slow", new byte[10_000], Map.of());
				}
			}).satisfies((failure) -> assertThat(failure.reason()).isEqualTo(Reason.QUEUE_FULL));
			never.countDown();
		}
	}

	private static MessagingSettings blocking(Duration timeout) {
		return MessagingSettings.builder()
			.maxPayloadBytes(64 * 1024)
			.queueBytes(256 * 1024)
			.windowBytes(64 * 1024)
			.maxOutstandingAsks(100)
			.askTimeout(timeout)
			.connectTimeout(Duration.ofMinutes(1))
			.whenFull(MessagingSettings.WhenFull.BLOCK)
			.build();
	}

	@Test
	void countsMessagesAndAnswersOnBothNodes() {
		try (Nodes nodes = new Nodes(2)) {
			Nodes.Node asker = nodes.node(0);
			Nodes.Node other = nodes.node(1);
			other.messenger().handle(HandlerRegistration.of("text", (message) -> "four", String.class));
			assertThat(asker.messenger().traffic()).isEmpty();
			for (int i = 0; i < 3; i++) {
				assertThat(asker.messenger().ask(other.id(), "text", "ask", Map.of(), String.class, SOON))
					.succeedsWithin(SOON)
					.isEqualTo("four");
			}
			for (int i = 0; i < 1000; i++) {
				asker.messenger().tell(other.id(), "text", "telling", Map.of());
			}
			Nodes.await("all messages are received", () -> received(other) == 1003);
			assertThat(asker.messenger().traffic())
				.containsExactly(new MessageTraffic(other.id(), 1003, 3 * 3 + 1000 * 7, 3, 3 * 4));
			assertThat(other.messenger().traffic())
				.containsExactly(new MessageTraffic(asker.id(), 3, 3 * 4, 1003, 3 * 3 + 1000 * 7));
		}
	}

	@Test
	void doesNotCountMessagesOfANodeToItself() {
		try (Nodes nodes = new Nodes(1)) {
			Nodes.Node node = nodes.node(0);
			node.messenger().handle(HandlerRegistration.of("echo", IncomingMessage::payload, String.class));
			node.messenger().tell(node.id(), "echo", "x", Map.of());
			assertThat(node.messenger().ask(node.id(), "echo", "x", Map.of(), String.class, SOON)).succeedsWithin(SOON)
				.isEqualTo("x");
			assertThat(node.messenger().traffic()).isEmpty();
		}
	}

	@Test
	void removesTheCountersOfARemovedMember() {
		try (Nodes nodes = new Nodes(3)) {
			Messenger staying = nodes.node(0).messenger();
			nodes.node(1).messenger().handle(HandlerRegistration.of("echo", IncomingMessage::payload, String.class));
			nodes.node(2).messenger().handle(HandlerRegistration.of("echo", IncomingMessage::payload, String.class));
			NodeId leaving = nodes.node(1).id();
			NodeId other = nodes.node(2).id();
			assertThat(staying.ask(leaving, "echo", "x", Map.of(), String.class, SOON)).succeedsWithin(SOON);
			assertThat(staying.ask(other, "echo", "x", Map.of(), String.class, SOON)).succeedsWithin(SOON);
			assertThat(staying.traffic()).extracting(MessageTraffic::peer).containsExactlyInAnyOrder(leaving, other);
			assertThat(nodes.node(1).runtime().leave()).succeedsWithin(SOON);
			Nodes.await("only the other member has counters",
					() -> staying.traffic().stream().map(MessageTraffic::peer).toList().equals(List.of(other)));
			Nodes.await("the member that left has no counters", () -> nodes.node(1).messenger().traffic().isEmpty());
		}
	}

	private static long received(Nodes.Node node) {
		return node.messenger().traffic().stream().mapToLong(MessageTraffic::received).sum();
	}

	private static Reason reason(CompletableFuture<?> answer) {
		List<Reason> reasons = new java.util.ArrayList<>();
		assertThat(answer).failsWithin(SOON).withThrowableOfType(ExecutionException.class).satisfies((failure) -> {
			assertThat(failure.getCause()).isInstanceOf(UndeliveredException.class);
			reasons.add(((UndeliveredException) failure.getCause()).reason());
		});
		return reasons.get(0);
	}

}
