package io.clusterboot.routing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

import io.clusterboot.Member;
import io.clusterboot.NodeId;
import io.clusterboot.internal.messaging.Nodes;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.UndeliveredException.Reason;
import io.clusterboot.routing.Router.AskRequest;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests routers and worker pools with real nodes.
 */
class RouterOverGrpcTests {

	private static final Duration SOON = Patience.LIMIT;

	private final ExecutorService executor = Executors.newFixedThreadPool(2);

	@AfterEach
	void stop() {
		this.executor.shutdownNow();
	}

	private Router router(Nodes nodes, RouterSettings settings) {
		Nodes.Node sender = nodes.node(0);
		return new Router(sender.runtime(), sender.messenger(), settings, this.executor);
	}

	private static AskRequest<String> request(String payload) {
		return new AskRequest<>(payload, Map.of(), null, String.class, SOON, false);
	}

	@Test
	@Tag("slow")
	void noMessageIsLostWhenAMemberLeaves() {
		Set<String> handled = ConcurrentHashMap.newKeySet();
		Map<NodeId, Integer> counts = new ConcurrentHashMap<>();
		RouterSettings settings = RouterSettings.builder("log", RoutingStrategy.ROUND_ROBIN, "log")
			.locality(Locality.REMOTE)
			.build();
		try (Nodes nodes = new Nodes(4); Router router = router(nodes, settings)) {
			for (int i = 1; i < 4; i++) {
				Nodes.Node node = nodes.node(i);
				node.messenger().handle(HandlerRegistration.of("log", (message) -> {
					handled.add((String) message.payload());
					counts.merge(node.id(), 1, Integer::sum);
					return null;
				}, String.class));
			}
			NodeId leaver = nodes.node(3).id();
			List<CompletableFuture<Void>> told = new ArrayList<>();
			send(router, told, 3000);
			CompletableFuture<Void> left = nodes.node(3).runtime().leave();
			while (!left.isDone()) {
				send(router, told, 10);
				Nodes.await("the handlers keep up", () -> handled.size() > told.size() - 1000);
			}
			nodes.node(3).close();
			Nodes.await("the router removes the member",
					() -> router.routees().stream().map(Member::id).noneMatch(leaver::equals));
			send(router, told, 1000);
			assertThat(told).allMatch((one) -> one.isDone() && !one.isCompletedExceptionally());
			Nodes.await("all messages are handled", () -> handled.size() == told.size());
			assertThat(counts).hasSize(3);
			assertThat(counts.values()).allMatch((count) -> count >= 1000);
			assertThat(nodes.node(0).messenger().undeliveredCount(Reason.MEMBER_GONE)).isZero();
		}
	}

	private static void send(Router router, List<CompletableFuture<Void>> told, int count) {
		for (int i = 0; i < count; i++) {
			told.add(router.tell("message " + told.size(), Map.of(), null));
		}
	}

	@Test
	void theWorkersOfALeavingMemberStartOnOtherMembers() {
		RouterSettings settings = RouterSettings.builder("pool", RoutingStrategy.ROUND_ROBIN, "pool")
			.pool(new PoolSettings(4, 6))
			.build();
		List<WorkerPool> pools = new ArrayList<>();
		try (Nodes nodes = new Nodes(3); Router router = router(nodes, settings)) {
			for (int i = 0; i < 3; i++) {
				Nodes.Node node = nodes.node(i);
				pools.add(new WorkerPool(node.runtime(), node.messenger()::handle, settings,
						(number) -> (message) -> number + " at " + node.id(), this.executor, String.class));
			}
			assertThat(answers(router)).hasSize(6)
				.containsExactlyInAnyOrderElementsOf(expected(nodes, pools, List.of(0, 1, 2)));
			Nodes.await("left", () -> nodes.node(2).runtime().leave().isDone());
			nodes.node(2).close();
			Nodes.await("the others have all workers",
					() -> pools.get(0).workers().size() == 3 && pools.get(1).workers().size() == 3);
			assertThat(answers(router)).hasSize(6)
				.containsExactlyInAnyOrderElementsOf(expected(nodes, pools, List.of(0, 1)));
		}
		pools.forEach(WorkerPool::close);
	}

	private static List<String> expected(Nodes nodes, List<WorkerPool> pools, List<Integer> members) {
		return members.stream()
			.flatMap((i) -> pools.get(i).workers().stream().map((number) -> number + " at " + nodes.node(i).id()))
			.toList();
	}

	private static Set<String> answers(Router router) {
		Set<String> answers = ConcurrentHashMap.newKeySet();
		IntStream.range(0, 12).forEach((i) -> {
			CompletableFuture<String> answer = router.ask(request("hello"));
			assertThat(answer).succeedsWithin(SOON);
			answers.add(answer.join());
		});
		return answers;
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aMemberWithoutThePoolGetsNoWorkerAndNoMessage() {
		RouterSettings settings = RouterSettings.builder("pool", RoutingStrategy.ROUND_ROBIN, "pool")
			.pool(new PoolSettings(4, 4))
			.build();
		Set<Object> handled = ConcurrentHashMap.newKeySet();
		try (Nodes nodes = new Nodes(2).announcing(); Router router = router(nodes, settings)) {
			Nodes.Node host = nodes.node(1);
			try (WorkerPool pool = new WorkerPool(host.runtime(), host.messenger()::handle, settings,
					(number) -> (message) -> String.valueOf(handled.add(message.payload())), this.executor,
					String.class)) {
				send(router, new ArrayList<>(), 100);
				Nodes.await("all messages are handled", () -> handled.size() == 100);
				Nodes.await("the host has all workers", () -> pool.workers().size() == 4);
				assertThat(router.routees()).extracting(Member::id).containsExactly(host.id());
			}
		}
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aBroadcastReachesAHandlerAsSoonAsItIsRegistered() {
		Set<String> handled = ConcurrentHashMap.newKeySet();
		try (Nodes nodes = new Nodes(3).announcing()) {
			Nodes.await("the offers are known",
					() -> nodes.node(0).runtime().services().offers().of(nodes.node(2).id()) != null);
			for (int room = 0; room < 20; room++) {
				String name = "room-" + room;
				try (Router router = router(nodes,
						RouterSettings.builder(name, RoutingStrategy.BROADCAST, name).build())) {
					for (Nodes.Node node : List.of(nodes.node(0), nodes.node(1))) {

						node.messenger()
							.handle(HandlerRegistration.of(name,
									(message) -> String.valueOf(handled.add(name + node.id())), String.class));
					}
					assertThat(router.tell("hello", Map.of(), null)).succeedsWithin(SOON);
					Nodes.await("both have the message", () -> handled.size() == 2);
					assertThat(router.gather(request("who")).join().failures()).isEmpty();
					handled.clear();
				}
			}
			assertThat(nodes.node(2).messenger().undeliveredCount(Reason.NO_HANDLER)).isZero();
		}
	}

	@Test
	void aMessageForWhichNoMemberHasTheHandlerIsCountedAndLogged() {
		RouterSettings settings = RouterSettings.builder("typo", RoutingStrategy.ROUND_ROBIN, "typo")
			.awaitMembers(Duration.ZERO)
			.build();
		try (Nodes nodes = new Nodes(1).announcing(); Router router = router(nodes, settings)) {
			Nodes.Node node = nodes.node(0);
			assertThat(RouterFixture.reason(router.tell("routed", Map.of(), null))).isEqualTo(Reason.NO_HANDLER);
			node.messenger().tell(node.id(), "typo", "direct", Map.of());
			assertThat(node.messenger().undeliveredCount(Reason.NO_HANDLER)).isEqualTo(2);
			assertThat(node.runtime().services().notices().count("messaging.message-lost")).isEqualTo(2);
		}
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void messagesWaitForTheFirstMember() {
		RouterSettings settings = RouterSettings.builder("early", RoutingStrategy.ROUND_ROBIN, "early")
			.locality(Locality.REMOTE)
			.awaitMembers(Duration.ofMinutes(1))
			.build();
		try (Nodes nodes = new Nodes(1); Router router = router(nodes, settings)) {
			Set<Object> handled = ConcurrentHashMap.newKeySet();
			List<CompletableFuture<Void>> told = new ArrayList<>();
			send(router, told, 100);
			assertThat(told).noneMatch(CompletableFuture::isDone);
			nodes.add().messenger().handle(HandlerRegistration.of("early", (message) -> {
				handled.add(message.payload());
				return null;
			}, String.class));
			assertThat(told).allSatisfy((one) -> assertThat(one).succeedsWithin(SOON));
			Nodes.await("all messages are handled", () -> handled.size() == 100);
		}
	}

}
