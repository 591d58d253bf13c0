package io.clusterboot.routing;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

import io.clusterboot.MemberStatus;
import io.clusterboot.internal.messaging.Codecs;
import io.clusterboot.internal.messaging.DefaultMessenger;
import io.clusterboot.internal.messaging.Nodes;
import io.clusterboot.messaging.MessagingSettings;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.routing.FakePeers.Behaviour;
import io.clusterboot.routing.Router.AskRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a router uses other members while a reachable member accepts no connection.
 * The router must not wait for the connect timeout of one minute.
 */
class FailoverTests {

	/** Well below the timeout of a connection. */
	private static final Duration MAX_FAILOVER_TIME = Duration.ofSeconds(45);

	/** The timeout of messages and asks. No test waits that long. */
	private static final Duration MESSAGE_TIMEOUT = Duration.ofMinutes(1);

	private final FakeMembers members = new FakeMembers().up(1, 2);

	private final FakePeers peers = new FakePeers();

	private final ExecutorService executor = Executors.newCachedThreadPool();

	private final Messenger messenger = new DefaultMessenger(this.members, this.peers,
			MessagingSettings.builder()
				.maxPayloadBytes(1024 * 1024)
				.queueBytes(1024 * 1024)
				.windowBytes(1024 * 1024)
				.maxOutstandingAsks(1000)
				.askTimeout(MESSAGE_TIMEOUT)
				.connectTimeout(MESSAGE_TIMEOUT)
				.whenFull(MessagingSettings.WhenFull.FAIL)
				.build(),
			new Codecs(List.of()), this.executor);

	private final Router router = new Router(this.members, this.messenger,
			RouterSettings.builder("quotes", RoutingStrategy.ROUND_ROBIN, "quote")
				.role(FakeMembers.ROLE)
				.awaitMembers(MESSAGE_TIMEOUT)
				.retries(1)
				.build(),
			this.executor);

	@AfterEach
	void close() {
		this.router.close();
		this.messenger.close();
		this.peers.close();
		this.executor.shutdownNow();
	}

	@ParameterizedTest
	@EnumSource(names = { "REFUSES", "STAYS_SILENT" })
	void asksGoToAnotherMemberIfOneAcceptsNoConnection(Behaviour behaviour) {
		this.peers.set(1, behaviour);
		for (int i = 0; i < 20; i++) {
			assertThat(ask("ask " + i)).succeedsWithin(MAX_FAILOVER_TIME);
		}
		assertThat(this.peers.payloads(2)).hasSize(20);
	}

	@ParameterizedTest
	@EnumSource(names = { "REFUSES", "STAYS_SILENT" })
	void messagesGoToAnotherMemberIfOneAcceptsNoConnection(Behaviour behaviour) {
		this.peers.set(1, behaviour);
		List<String> messages = tell(20);
		Nodes.await("all messages are received", () -> this.peers.payloads(2).size() == 20);
		assertThat(this.peers.payloads(2)).containsExactlyInAnyOrderElementsOf(messages);
	}

	@Test
	void aRepeatableAskGoesToAnotherMemberOnceItsMemberIsUnreachable() {
		this.peers.set(1, Behaviour.ACCEPTS_WITHOUT_ANSWERS);
		List<CompletableFuture<byte[]>> answers = List.of(ask("one", true), ask("two", true));
		Nodes.await("both were sent", () -> this.peers.payloads(1).size() + this.peers.payloads(2).size() == 2);
		this.members.reachable(1, false);
		assertThat(answers).allSatisfy((answer) -> assertThat(answer).succeedsWithin(MAX_FAILOVER_TIME));
		assertThat(this.peers.payloads(2)).containsExactlyInAnyOrder("one", "two");
	}

	@Test
	void aRepeatableAskLeavesTheUnreachableMemberOfASingleton() {
		this.members.services().offers().expectSingleton("quote");
		this.members.remove(2);
		this.peers.set(1, Behaviour.ACCEPTS_WITHOUT_ANSWERS);
		CompletableFuture<byte[]> answer = ask("one", true);
		Nodes.await("it was sent", () -> this.peers.payloads(1).size() == 1);
		this.members.reachable(1, false).up(2);
		assertThat(answer).succeedsWithin(MAX_FAILOVER_TIME);
	}

	@Test
	void anAskThatIsNotRepeatableStaysWithItsUnreachableMember() {
		this.peers.set(1, Behaviour.ACCEPTS_WITHOUT_ANSWERS);
		List<CompletableFuture<byte[]>> answers = List.of(ask("one"), ask("two"));
		Nodes.await("both were sent", () -> this.peers.payloads(1).size() + this.peers.payloads(2).size() == 2);
		this.members.reachable(1, false);
		assertThat(ask("three")).succeedsWithin(MAX_FAILOVER_TIME);
		assertThat(answers).filteredOn((answer) -> !answer.isDone()).hasSize(1);
		assertThat(this.peers.payloads(2)).hasSize(2).contains("three");
	}

	@Test
	void aMemberGetsMessagesAgainOnceItAcceptsConnections() {
		this.peers.set(1, Behaviour.REFUSES);
		assertThat(ask("one")).succeedsWithin(MAX_FAILOVER_TIME);
		assertThat(ask("two")).succeedsWithin(MAX_FAILOVER_TIME);
		this.peers.set(1, Behaviour.ACCEPTS);
		Nodes.await("the member gets messages", () -> {
			assertThat(ask("more")).succeedsWithin(MAX_FAILOVER_TIME);
			return !this.peers.payloads(1).isEmpty();
		});
	}

	@Test
	void messagesToTheOnlyMemberWaitForItsConnection() {
		this.members.remove(2);
		this.peers.set(1, Behaviour.REFUSES);
		List<String> messages = tell(20);
		CompletableFuture<byte[]> answer = ask("ask");
		this.peers.set(1, Behaviour.ACCEPTS);
		assertThat(answer).succeedsWithin(MAX_FAILOVER_TIME);
		Nodes.await("all messages are received", () -> this.peers.payloads(1).size() == 21);
		assertThat(this.peers.payloads(1)).contains("ask").containsAll(messages);
	}

	@Test
	void messagesToTheOnlyMemberKeepTheirOrder() {
		this.members.remove(2);
		this.peers.set(1, Behaviour.REFUSES);
		List<String> messages = tell(1000);
		this.peers.set(1, Behaviour.ACCEPTS);
		Nodes.await("all messages are received", () -> this.peers.payloads(1).size() == messages.size());
		assertThat(this.peers.payloads(1)).isEqualTo(messages);
	}

	@Test
	void messagesThatWaitForARemovedMemberGoToTheNextOne() {
		this.members.remove(2);
		this.peers.set(1, Behaviour.REFUSES);
		List<String> messages = tell(1000);
		this.members.up(3).status(1, MemberStatus.DOWN).remove(1);
		Nodes.await("all messages are received", () -> this.peers.payloads(3).size() == messages.size());
	}

	private List<String> tell(int count) {
		return IntStream.range(0, count).mapToObj((i) -> {
			assertThat(this.router.tell("tell " + i, Map.of(), null)).succeedsWithin(MAX_FAILOVER_TIME);
			return "tell " + i;
		}).toList();
	}

	private CompletableFuture<byte[]> ask(String request) {
		return ask(request, false);
	}

	private CompletableFuture<byte[]> ask(String request, boolean idempotent) {
		return this.router.ask(new AskRequest<>(request, Map.of(), null, byte[].class, MESSAGE_TIMEOUT, idempotent));
	}

}
