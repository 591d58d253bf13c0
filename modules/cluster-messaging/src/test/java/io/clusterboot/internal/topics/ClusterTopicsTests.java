package io.clusterboot.internal.topics;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.clusterboot.Member;
import io.clusterboot.MemberEvent;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.messaging.Codecs;
import io.clusterboot.internal.messaging.DefaultMessenger;
import io.clusterboot.internal.messaging.InternalHandlers;
import io.clusterboot.internal.messaging.Nodes;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.internal.topics.protocol.TopicLimits;
import io.clusterboot.internal.topics.protocol.TopicProtocol;
import io.clusterboot.internal.transport.grpc.GrpcTransport;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.MessagingSettings;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import io.clusterboot.testsupport.HeldTimer;
import io.clusterboot.testsupport.Patience;
import io.clusterboot.topics.Topic;
import io.clusterboot.topics.TopicGapEvent;
import io.clusterboot.topics.TopicListener;
import io.clusterboot.topics.TopicSubscription;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests topics between real nodes.
 */
class ClusterTopicsTests {

	private static final Duration PATIENT = Duration.ofSeconds(20);

	private final ExecutorService executor = Executors.newCachedThreadPool();

	private final Nodes nodes = new Nodes(2);

	private final DefaultClusterTopics here = topicsOf(this.nodes.node(0));

	private final DefaultClusterTopics there = topicsOf(this.nodes.node(1));

	private final Semaphore gate = new Semaphore(0);

	private DefaultClusterTopics topicsOf(Nodes.Node node) {
		return new DefaultClusterTopics(node.runtime(), node.messenger(), new Codecs(List.of()),
				MessagingSettings.DEFAULT.maxPayloadBytes(), this.executor, () -> true, () -> null);
	}

	@AfterEach
	void stop() {
		this.gate.release(Integer.MAX_VALUE / 2);
		this.here.close();
		this.there.close();
		this.nodes.close();
		this.executor.shutdownNow();
	}

	@Test
	void allSubscribersReceiveEachMessageOnceAndInOrderIncludingTheLastOnes() throws Exception {
		Topic<String> prices = this.here.topic("prices", String.class);
		prices.publish("before");
		awaitFlag();
		Recorder<String> local = subscribe(prices);
		Recorder<String> remote = subscribe(this.there.topic("prices", String.class));
		List<String> messages = IntStream.range(0, 20_000).mapToObj((number) -> "price " + number).toList();
		messages.forEach(prices::publish);
		assertThat(this.here.finish()).succeedsWithin(Patience.LIMIT);
		assertThatExceptionOfType(UndeliveredException.class).isThrownBy(() -> prices.publish("late"))
			.matches((ex) -> ex.reason() == Reason.STOPPED && !ex.mayBeHandled());
		assertThat(this.nodes.node(0).runtime().leave()).succeedsWithin(Patience.LIMIT);
		Nodes.await("removed", () -> this.nodes.node(1).runtime().state().members().size() == 1);
		this.there.topic("prices", String.class).publish("afterwards");
		assertThat(local.take(messages.size())).isEqualTo(messages);
		assertThat(remote.take(messages.size())).isEqualTo(messages);
		assertThat(remote.take(1)).containsExactly("afterwards");
	}

	@Test
	void aMessageThatIsPublishedRightBeforeTheLeaveArrives() throws Exception {
		Recorder<String> remote = subscribe(this.there.topic("prices", String.class));
		Nodes.await("the other flag is known", () -> hasFlag(0, 1));
		Topic<String> prices = this.here.topic("prices", String.class);
		prices.publish("only");
		assertThat(this.here.finish()).succeedsWithin(Patience.LIMIT);
		assertThat(this.nodes.node(0).runtime().leave()).succeedsWithin(Patience.LIMIT);
		assertThat(remote.take(1)).containsExactly("only");
		assertThat(prices.subscribe(new Recorder<>()).ready()).failsWithin(Patience.LIMIT)
			.withThrowableThat()
			.withMessageContaining("has left");
	}

	@Test
	void anObservedMessageIsNotRepeatedIfTheFailureOfItsListenerCannotBeLogged() {
		TopicObserver observer = new TopicObserver() {

			@Override
			public Map<String, String> publishing(String topic, String type) {
				return Map.of();
			}

			@Override
			public void receiving(String topic, String type, NodeId publisher, Map<String, String> headers,
					Runnable delivery) {
				delivery.run();
			}

		};
		Nodes.Node node = this.nodes.node(0);
		List<String> received = new CopyOnWriteArrayList<>();
		try (DefaultClusterTopics topics = new DefaultClusterTopics(node.runtime(), node.messenger(),
				new Codecs(List.of()), MessagingSettings.DEFAULT.maxPayloadBytes(), this.executor, () -> true,
				() -> observer)) {
			Topic<String> prices = topics.topic("prices", String.class);
			assertThat(prices.subscribe((price) -> {
				received.add(price);
				if (received.size() == 1) {
					throw new UnprintableException();
				}
			}).ready()).succeedsWithin(Patience.LIMIT);
			prices.publish("first");
			prices.publish("second");
			Nodes.await("two deliveries", () -> received.size() >= 2);
			assertThat(received).containsExactly("first", "second");
		}
	}

	@Test
	void theStageAfterTheLastMessagesDelaysNoTimer() throws Exception {
		subscribe(this.here.topic("prices", String.class));
		awaitFlag();
		try (HeldTimer timer = new HeldTimer(this.here.runtime().timer)) {
			timer.assertNotDelayedByCallbackOf(this.here.finish());
		}
	}

	@Test
	void aCallbackThatBlocksOnAFailedReadinessDelaysNoTimer() {
		Topic<String> prices = this.here.topic("prices", String.class);
		TopicSubscription blocked = prices.subscribe((price) -> this.gate.acquireUninterruptibly());
		assertThat(blocked.ready()).succeedsWithin(Patience.LIMIT);
		prices.publish("ACME");
		Nodes.await("the worker of the topic is blocked", this.gate::hasQueuedThreads);
		blocked.close();
		CompletableFuture<Void> ready = prices.subscribe(new Recorder<>()).ready();
		try (HeldTimer timer = new HeldTimer(this.here.runtime().timer)) {
			assertThat(this.nodes.node(0).runtime().leave()).succeedsWithin(Patience.LIMIT);
			timer.assertNotDelayedByCallbackOf(ready);
		}
		assertThat(ready).isCompletedExceptionally();
	}

	@Test
	void aMemberWithoutTopicsHasNoFlagAndReceivesNothing() throws Exception {
		DefaultTopic<String> prices = (DefaultTopic<String>) this.here.topic("prices", String.class);
		Recorder<String> local = subscribe(prices);
		prices.publish("ACME");
		assertThat(local.take(1)).containsExactly("ACME");
		awaitFlag();
		assertThat(this.here.finish()).succeedsWithin(Patience.LIMIT);
		assertThat(this.there.finish()).isCompleted();
		assertThat(this.nodes.node(1).runtime().state().selfMember().orElseThrow().metadata()).isEmpty();
		assertThat(this.nodes.node(1).messenger().traffic()).allMatch((traffic) -> traffic.received() == 0);
	}

	@Test
	@Tag("slow")
	void aSubscriberThatNeverReadsCostsOneWaitAndBoundedMemoryAndDelaysNothingElse() throws Exception {
		Topic<byte[]> bulk = this.here.topic("bulk", byte[].class);
		awaitFlag();
		Recorder<byte[]> blocked = new Recorder<>() {

			@Override
			public void onMessage(byte[] message) {
				ClusterTopicsTests.this.gate.acquireUninterruptibly();
				super.onMessage(message);
			}

		};
		assertThat(this.there.topic("bulk", byte[].class).subscribe(blocked).ready()).succeedsWithin(PATIENT);
		Recorder<String> other = subscribe(this.there.topic("other", String.class));
		this.nodes.node(1).messenger().handle(HandlerRegistration.of("echo", (message) -> "pong", String.class));
		long start = System.nanoTime();
		for (int i = 0; i < 1600; i++) {
			bulk.publish(new byte[50_000]);
		}
		assertThat(Duration.ofNanos(System.nanoTime() - start)).isBetween(Duration.ofSeconds(1), PATIENT);
		assertThat(this.here.statistics().get(0).retainedBytes()).isBetween(8_000_000L, 8L << 20);
		assertThat(this.here.statistics().get(0).laggingMembers()).isOne();
		assertThat(this.nodes.node(1).messenger().totalTraffic().receivedBytes()).isLessThan(400_000);
		this.here.topic("other", String.class).publish("passes");
		assertThat(other.take(1)).containsExactly("passes");
		assertThat(this.nodes.node(0)
			.messenger()
			.<String>call(this.nodes.node(1).id(), "echo", "ping", Map.of(), String.class, PATIENT)).isEqualTo("pong");
		this.gate.release(1600);
		assertThat(blocked.take(7).get(6)).isEqualTo(new TopicGapEvent("bulk", this.nodes.node(0).id()));
		Nodes.await("caught up", () -> this.here.statistics().get(0).laggingMembers() == 0);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void unknownTypesAndMalformedMessagesAreGapsAndFailuresStayWithTheirListener() throws Exception {
		DefaultTopic<String> raw = this.here.toOthers("mixed", new TopicFormat<>() {

			@Override
			public String typeOf(String message) {
				return message.startsWith("java.") ? message : "String";
			}

			@Override
			public byte[] encode(String message) {
				return message.getBytes(StandardCharsets.ISO_8859_1);
			}

			@Override
			public String decode(String type, byte[] payload) {
				return "own";
			}

		});
		awaitFlag();
		Recorder<String> own = subscribe(raw);
		Topic<String> mixed = this.there.topic("mixed", String.class);
		mixed.subscribe((message) -> {
			throw new StackOverflowError("expected");
		});
		Recorder<String> remote = subscribe(mixed);
		this.nodes.node(0)
			.messenger()
			.tell(this.nodes.node(1).id(), InternalHandlers.TOPICS, new byte[] { 'B', 9 }, Map.of());
		List.of("first", "java.lang.Runtime", "\u00ff is not UTF-8", "last").forEach(raw::publish);
		TopicGapEvent gap = new TopicGapEvent("mixed", this.nodes.node(0).id());
		assertThat(remote.take(4)).as("a further gap waits for the end of a pause")
			.containsExactlyInAnyOrder("first", gap, "last", gap)
			.startsWith("first", gap);
		assertThat(this.there.statistics().get(0))
			.extracting(TopicStatistics::received, TopicStatistics::skipped, TopicStatistics::gaps,
					TopicStatistics::failed)
			.containsExactly(2L, 0L, 2L, 2L);
		assertThat(own.seen).isEmpty();
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void refusesBadInputAndCarriesTheLargestMessageInAllTopics() throws Exception {
		for (String name : List.of("", " ", "a\nb", "x".repeat(201), "clusterboot.events", "\ud800")) {
			assertThatIllegalArgumentException().isThrownBy(() -> this.here.topic(name, String.class));
		}
		assertThatIllegalArgumentException().isThrownBy(() -> this.here.topic("dates", Instant.class))
			.withMessageContaining("No codec");
		String longest = "\u20ac".repeat(200);
		Topic<byte[]> large = this.here.topic(longest, byte[].class);
		assertThatIllegalArgumentException().isThrownBy(() -> this.here.topic(longest, String.class));
		assertThatExceptionOfType(UndeliveredException.class).isThrownBy(() -> large.publish(new byte[1 << 20]))
			.matches((ex) -> ex.reason() == Reason.PAYLOAD_TOO_LARGE);
		awaitFlag();
		Recorder<byte[]> remote = subscribe(this.there.topic(longest, byte[].class));
		large.publish(new byte[(1 << 20) - 714]);
		assertThat(remote.take(1).get(0)).isInstanceOf(byte[].class);
		Recorder<String> all = new Recorder<>();
		IntStream.range(1, TopicLimits.TOPICS).forEach((i) -> this.there.topic("t" + i, String.class).subscribe(all));
		assertThat(this.there.ready()).succeedsWithin(Patience.LIMIT);
		IntStream.range(1, TopicLimits.TOPICS).forEach((i) -> this.here.topic("t" + i, String.class).publish("m" + i));
		assertThat(all.take(TopicLimits.TOPICS - 1)).doesNotHaveDuplicates().hasOnlyElementsOfType(String.class);
		assertThatIllegalStateException().isThrownBy(() -> this.here.topic("one too many", String.class))
			.withMessageContaining("256");
	}

	@Test
	void aClosedSubscriptionReceivesNothingAndANewOneStartsAtTheEnd() throws Exception {
		Topic<String> prices = this.here.topic("prices", String.class);
		awaitFlag();
		Recorder<String> closed = new Recorder<>();
		try (TopicSubscription subscription = this.there.topic("prices", String.class).subscribe(closed)) {
			assertThat(subscription.ready()).succeedsWithin(Patience.LIMIT);
		}
		prices.publish("missed");
		Recorder<String> later = subscribe(this.there.topic("prices", String.class));
		prices.publish("seen");
		assertThat(later.take(1)).containsExactly("seen");
		assertThat(closed.seen).isEmpty();
	}

	@Test
	void aNodeWithFullMetadataPublishesAndReceives() throws InterruptedException {
		assertThat(this.nodes.node(0).runtime().putMetadata(Map.of("k", "x".repeat(3071))))
			.succeedsWithin(Patience.LIMIT);
		Topic<String> prices = this.here.topic("prices", String.class);
		Topic<String> remote = this.there.topic("prices", String.class);
		Nodes.await("the flags are known", () -> hasFlag(0, 1) && hasFlag(1, 0));
		Recorder<String> atFull = subscribe(prices);
		Recorder<String> atOther = subscribe(remote);
		prices.publish("from the full node");
		assertThat(atOther.take(1)).containsExactly("from the full node");
		remote.publish("to the full node");
		Nodes.await("it arrives", () -> atFull.seen.contains("to the full node"));
	}

	@Test
	void aNodeThatOpensATopicBeforeItStartsJoinsWithItsFlag() {
		Nodes.Node node = nodeThatHasNotJoined();
		CompletableFuture<Member> firstSeen = new CompletableFuture<>();
		this.nodes.node(0).runtime().subscribe((event) -> {
			if (event instanceof MemberEvent change && change.member().id().equals(node.id())) {
				firstSeen.complete(change.member());
			}
		});
		try (DefaultClusterTopics early = topicsOf(node)) {
			early.topic("prices", String.class);
			node.runtime().join();
			assertThat(firstSeen).succeedsWithin(Patience.LIMIT)
				.matches((member) -> member.metadata().containsKey(TopicProtocol.FLAG));
		}
		finally {
			node.close();
		}
	}

	@Test
	void aTopicOfTheLibraryReportsAGapIfItIsReadyAfterTheApplication() throws Exception {
		Nodes.Node node = nodeThatHasNotJoined();
		try (DefaultClusterTopics early = topicsOf(node)) {
			Recorder<Object> library = new Recorder<>();
			early.toOthers("library", early.formatOf(List.of(String.class))).subscribe(library);
			Recorder<String> own = new Recorder<>();
			early.topic("prices", String.class).subscribe(own);
			early.reportLateReadiness();
			node.runtime().join();
			assertThat(early.ready()).succeedsWithin(Patience.LIMIT);
			early.topic("prices", String.class).publish("first");
			assertThat(library.take(1)).containsExactly(new TopicGapEvent("library", node.id()));
			assertThat(own.take(1)).containsExactly("first");
		}
		finally {
			node.close();
		}
	}

	private Nodes.Node nodeThatHasNotJoined() {
		GrpcTransport transport = new GrpcTransport(null, (server) -> {
		}, (channel) -> {
		}, MessagingSettings.DEFAULT.maxPayloadBytes());
		ClusterRuntime runtime = new ClusterRuntime(Patience.settings()
			.address(new NodeAddress("127.0.0.1", 0))
			.seedNodes(List.of(this.nodes.node(0).id().address()))
			.build(), transport);
		return new Nodes.Node(runtime, new DefaultMessenger(runtime, transport.conversations(), Nodes.patientSettings(),
				new Codecs(List.of()), this.executor));
	}

	private void awaitFlag() {
		Nodes.await("the flag is known", () -> hasFlag(1, 0));
	}

	private boolean hasFlag(int observer, int subject) {
		return this.nodes.node(observer)
			.runtime()
			.state()
			.member(this.nodes.node(subject).id())
			.orElseThrow()
			.metadata()
			.containsKey(TopicProtocol.FLAG);
	}

	private static <T> Recorder<T> subscribe(Topic<T> topic) {
		Recorder<T> recorder = new Recorder<>();
		assertThat(topic.subscribe(recorder).ready()).succeedsWithin(Patience.LIMIT);
		return recorder;
	}

	private static class Recorder<T> implements TopicListener<T> {

		private final BlockingQueue<Object> seen = new LinkedBlockingQueue<>();

		@Override
		public void onMessage(T message) {
			this.seen.add(message);
		}

		@Override
		public void onGap(TopicGapEvent gap) {
			this.seen.add(gap);
		}

		List<Object> take(int count) throws InterruptedException {
			List<Object> taken = new ArrayList<>();
			while (taken.size() < count) {
				taken.add(Objects.requireNonNull(this.seen.poll(Patience.LIMIT.toSeconds(), TimeUnit.SECONDS),
						"in time"));
			}
			return taken;
		}

	}

	private static final class UnprintableException extends RuntimeException {

		@Override
		public String getMessage() {
			throw new IllegalStateException("no message");
		}

	}

}
