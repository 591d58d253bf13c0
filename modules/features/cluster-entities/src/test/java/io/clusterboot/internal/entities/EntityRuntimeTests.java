package io.clusterboot.internal.entities;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

import io.clusterboot.NodeId;
import io.clusterboot.entities.EntityCycleException;
import io.clusterboot.entities.EntityTimer;
import io.clusterboot.internal.entities.EntityNodes.Node;
import io.clusterboot.internal.entities.protocol.MailboxLimits;
import io.clusterboot.internal.entities.v1.EntityRequest;
import io.clusterboot.internal.entities.v1.EntityResponse;
import io.clusterboot.internal.feature.ShutdownStage;
import io.clusterboot.internal.health.KeyDelay;
import io.clusterboot.internal.messaging.Arguments;
import io.clusterboot.internal.messaging.InternalHandlers;
import io.clusterboot.messaging.HandlerFailedException;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

/** Tests entities with threads, messages and locks. */
@Timeout(2 * Patience.SECONDS)
@SuppressWarnings("FutureReturnValueIgnored") // the host awaits the futures of scripts
class EntityRuntimeTests {

	private final EntityNodes nodes = new EntityNodes();

	@AfterEach
	void stop() {
		this.nodes.close();
	}

	@Test
	void eachIdHasOneInstanceThatRunsOneCallAtATime() {
		List<Node> hosts = List.of(this.nodes.startHost(), this.nodes.startHost());
		List<CompletableFuture<String>> calls = IntStream.range(0, 2100)
			.parallel()
			.mapToObj((i) -> hosts.get(i % 2).send("id-" + i % 21, (probe) -> {
				int before = probe.count;
				LockSupport.parkNanos(1000);
				probe.count = before + 1;
				return probe.context.id() + " " + probe.count;
			}))
			.toList();
		assertThat(calls.stream().map(CompletableFuture::join).distinct().count()).isEqualTo(2100);
		assertThat(this.nodes.events).hasSize(21).doesNotHaveDuplicates();
		assertThat(hosts.get(0).ownership.ownership().owners().join()).as("shards are not listed as locks").isEmpty();
		assertThat(
				EntityRuntime.statisticsOf(hosts.get(1).cluster.self(), hosts.get(0).messenger, Patience.LIMIT).join())
			.containsExactly(hosts.get(1).statistics());
	}

	@Test
	@Tag("slow")
	void downTakesTheLockAndTheShardOfADeadlockedEntity() throws Exception {
		Node leader = this.nodes.startHost();
		Node sick = this.nodes.startHost();
		String id = IntStream.range(0, 100)
			.mapToObj(String::valueOf)
			.filter((next) -> leader.call(next, (probe) -> probe.node == sick).equals("true"))
			.findFirst()
			.orElseThrow();
		Semaphore deadlock = new Semaphore(0);
		CompletableFuture<Long> token = new CompletableFuture<>();
		leader.send(id, (probe) -> {
			try (ClusterLock lock = sick.ownership.locks().acquire("stock", Duration.ofSeconds(10))) {
				token.complete(lock.token());
				deadlock.acquireUninterruptibly();
				return "";
			}
		});
		long before = token.get();
		try {
			leader.cluster.down(sick.cluster.self().address()).get();
			try (ClusterLock lock = leader.ownership.locks().acquire("stock", Duration.ofSeconds(20))) {
				assertThat(lock.token()).isGreaterThan(before);
			}
			assertThat(sick.call(id, (probe) -> probe.node == leader)).isEqualTo("true");
			assertThatThrownBy(() -> sick.ownership.locks().acquire("stock", Duration.ZERO))
				.hasMessageContaining("has not ended since the command down");
		}
		finally {
			deadlock.release();
		}
		sick.ownership.locks().acquire("stock", Duration.ofSeconds(10)).close();
	}

	@Test
	void aCallFailsAtOnceOnlyIfKeysCertainlyWaitForLonger() {
		Node host = this.nodes.startHost();
		host.cluster.setKeyDelay(new KeyDelay(host.cluster.self(), host.cluster.now(), 0, 2L * Patience.MILLIS, true));
		assertThatThrownBy(() -> host.call("a", (probe) -> ""))
			.hasMessageContaining("was not called: the leases of former owners end in");
		host.cluster.setKeyDelay(new KeyDelay(host.cluster.self(), host.cluster.now(), 0, 2L * Patience.MILLIS, false));
		assertThat(host.call("a", (probe) -> "uncertain")).isEqualTo("uncertain");
		host.cluster.setKeyDelay(new KeyDelay(host.cluster.self(), host.cluster.now(), 0, 2000, true));
		assertThat(host.call("a", (probe) -> "short")).isEqualTo("short");
	}

	@Test
	void onlyAnUndeclaredExceptionDiscardsTheInstance() {
		Node host = this.nodes.startHost();
		assertThatThrownBy(() -> host.call("a", (probe) -> {
			probe.count++;
			throw new IOException("declared");
		})).isInstanceOf(HandlerFailedException.class).hasMessageContaining("IOException: declared");
		assertUndelivered(host.entities.call(
				new EntityCall(new EntityKey(EntityNodes.TYPE, "a"), "run", new Arguments(List.of()), CallChain.NONE)),
				Reason.MALFORMED, false);
		assertUndelivered(host.entities.call(
				new EntityCall(new EntityKey(EntityNodes.TYPE, "a"), "walk", new Arguments(List.of()), CallChain.NONE)),
				Reason.NO_HANDLER, false);
		assertUndelivered(host.send("a", (probe) -> "x".repeat(2 << 20)), Reason.ANSWER_LOST, true);
		assertThat(host.call("a", (probe) -> probe.count)).isEqualTo("1");
		assertThatThrownBy(() -> host.call("a", (probe) -> CompletableFuture.failedFuture(new StackOverflowError())))
			.hasMessageContaining("StackOverflowError");
		assertThat(host.call("a", (probe) -> probe.count)).isEqualTo("0");
		assertThat(this.nodes.events).containsExactly("activate a", "destroy a", "activate a");
	}

	@Test
	void anExceptionWithoutAReadableMessageEndsItsCall() {
		Node host = this.nodes.startHost();
		RuntimeException unreadable = new RuntimeException() {
			@Override
			public String getMessage() {
				throw new IllegalStateException();
			}
		};
		assertThatThrownBy(() -> host.call("a", (probe) -> CompletableFuture.failedFuture(unreadable)))
			.isInstanceOf(HandlerFailedException.class);
		assertThat(host.call("a", (probe) -> "served")).isEqualTo("served");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aBlockedEntityWithMoreThanAWindowOfCallsDelaysNoOther() {
		Node host = this.nodes.startHost();
		Node caller = this.nodes.startCaller();
		CompletableFuture<String> gate = new CompletableFuture<>();
		List<CompletableFuture<String>> blocked = IntStream.range(0, 50)
			.mapToObj((i) -> caller.send("blocked", 100_000, CallChain.NONE, (probe) -> gate))
			.toList();
		assertThat(caller.call("other", (probe) -> "served")).isEqualTo("served");
		EntityNodes.await(() -> host.statistics().queued() == 49);
		gate.complete("open");
		assertThat(blocked).map(CompletableFuture::join).containsOnly("open");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aNodeThatHasLeftGetsTheAnswersToItsCalls() {
		Node host = this.nodes.startHost();
		Node caller = this.nodes.startCaller();
		CompletableFuture<String> gate = new CompletableFuture<>();
		CompletableFuture<String> call = caller.send("a", (probe) -> gate);
		EntityNodes.await(() -> host.statistics().activations() == 1);
		caller.cluster.leave().join();
		assertThat(caller.messenger.drain(Duration.ofMillis(500)).join()).isFalse();
		gate.complete("late");
		assertThat(call.join()).isEqualTo("late");
	}

	@Test
	void aCycleFailsAtOnceAndNamesItsChain() {
		Node host = this.nodes.startHost();
		assertThatThrownBy(() -> host.call("a", (a) -> host.call("b", (b) -> host.call("a", (again) -> ""))))
			.isInstanceOf(EntityCycleException.class)
			.hasMessageContaining("Probe 'a' -> Probe 'b' -> Probe 'a'");
		assertThat(descend(host, 16)).isEqualTo("bottom");
		assertThatThrownBy(() -> descend(host, 17)).isInstanceOf(EntityCycleException.class)
			.hasMessageContaining("More than 16");
	}

	private static String descend(Node node, int levels) {
		return (levels == 0) ? "bottom" : node.call("level-" + levels, (probe) -> descend(node, levels - 1));
	}

	@Test
	void aCallWithoutAWaitingCallerMayCallBack() {
		Node host = this.nodes.startHost();
		List<CompletableFuture<String>> sent = new CopyOnWriteArrayList<>();
		host.call("a", (a) -> sent.add(host.send("b", (b) -> host.call("a", (again) -> "called back"))));
		assertThat(sent.get(0).join()).isEqualTo("called back");
	}

	@Test
	void timersRunAsCallsAndEndWithTheInstance() {
		Node host = this.nodes.startHost();
		host.call("a", (probe) -> {
			EntityTimer cancelled = probe.context.schedule(Duration.ZERO, () -> this.nodes.events.add("cancelled"));
			probe.context.schedule(Duration.ZERO, () -> {
				this.nodes.events.add("timer");
				probe.context.passivateAfterCall();
			});
			probe.context.schedule(Duration.ZERO, () -> this.nodes.events.add("orphan"));
			EntityNodes.await(() -> host.statistics().queued() == 3);
			cancelled.cancel();
			return this.nodes.events.add("call");
		});
		host.call("a", (probe) -> null);
		assertThat(this.nodes.events).containsExactly("activate a", "call", "timer", "passivate a", "destroy a",
				"activate a");
		assertThatThrownBy(() -> host.call("a", (probe) -> IntStream.range(0, 1001)
			.mapToObj((i) -> probe.context.schedule(Duration.ofSeconds(Long.MAX_VALUE), () -> {
			}))
			.toList())).hasMessageContaining("1000 timers");
	}

	@Test
	@Tag("slow")
	void aShutdownUnderLoadFailsNoCallAndRaisesTheTokens() {
		Node caller = this.nodes.startCaller();
		Node first = this.nodes.startHost();
		long token = Long.parseLong(caller.call("id-0", (probe) -> probe.context.token()));
		IntStream.range(0, 300).forEach((i) -> caller.call("id-" + i, (probe) -> null));
		Node second = this.nodes.startHost();
		CompletableFuture<Void> stopped = CompletableFuture.runAsync(first::stop);
		for (int i = 0; !stopped.isDone(); i++) {
			assertThat(caller.call("id-" + i % 300, (probe) -> probe.node.call("total", (total) -> "counted")))
				.isEqualTo("counted");
		}
		stopped.join();
		assertThat(first.statistics().passivations()).isEqualTo(first.statistics().activations());
		EntityNodes.await(() -> second.statistics().shards() >= first.statistics().shardsMoved());
		assertThat(Long.parseLong(caller.call("id-0", (probe) -> probe.context.token()))).isGreaterThan(token);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aShutdownInterruptsAndCancelsCallsAfterItsTimeout() {
		this.nodes.shutdownTimeout = Duration.ofMillis(300);
		Node caller = this.nodes.startCaller();
		Node host = this.nodes.startHost();
		CompletableFuture<String> never = new CompletableFuture<>();
		CompletableFuture<String> blocking = caller.send("a",
				(probe) -> this.nodes.events.add("runs") ? new CompletableFuture<>().get() : null);
		CompletableFuture<String> pending = caller.send("b", (probe) -> never);
		EntityNodes.await(() -> this.nodes.events.contains("runs") && never.getNumberOfDependents() > 0);
		host.shutdown.stop(ShutdownStage.ENTITIES).join();
		assertUndelivered(blocking, Reason.STOPPED, true);
		assertUndelivered(pending, Reason.STOPPED, true);
		EntityNodes.await(() -> never.isCancelled() && host.statistics().entities() == 0);
		assertThat(this.nodes.events).contains("destroy a", "destroy b").doesNotContain("passivate a", "passivate b");
	}

	@Test
	@Tag("slow")
	void callsWithoutAHostAreBoundedAndSayWhy() {
		this.nodes.settings = new EntitySettings(Duration.ofMillis(500), new MailboxLimits(1, 1, 65_536, 1, 1));
		Node caller = this.nodes.startCaller();
		assertThatThrownBy(() -> caller.call("a", (probe) -> null)).hasMessageContaining("no member hosts that type");
		List<CompletableFuture<String>> calls = IntStream.range(0, 100)
			.mapToObj((i) -> caller.send("a", 10_000, CallChain.NONE, (probe) -> null))
			.toList();
		assertThat(calls).map((call) -> ((UndeliveredException) catchThrowable(call::join).getCause()).reason())
			.containsOnly(Reason.NO_ROUTEE, Reason.QUEUE_FULL);
	}

	@Test
	@Tag("slow")
	void aHostThatWasRemovedHostsAgain() {
		Node caller = this.nodes.startCaller();
		Node host = this.nodes.startHost();
		NodeId before = host.cluster.self();
		caller.call("a", (probe) -> null);
		caller.cluster.down(before.address()).join();
		EntityNodes.await(() -> caller.cluster.state().member(before).isEmpty());
		assertThat(caller.call("a", (probe) -> probe.node.cluster.self().equals(before))).isEqualTo("false");
	}

	@Test
	void aHostRefusesMalformedRequests() {
		Node host = this.nodes.startHost();
		for (EntityRequest request : List.of(EntityRequest.getDefaultInstance(),
				EntityRequest.newBuilder().setId("a").setDepth(-1).build())) {
			EntityResponse response = host.messenger
				.<EntityResponse>ask(host.cluster.self(), InternalHandlers.ENTITIES, request, Map.of(),
						EntityResponse.class, Patience.LIMIT)
				.join();
			assertThat(response.getUndelivered().getReason()).isEqualTo("MALFORMED");
		}
	}

	@Test
	void idsAreChecked() {
		for (String id : List.of("", "x".repeat(256), "\uD83D", "a\uDE00")) {
			assertThatIllegalArgumentException().isThrownBy(() -> new EntityKey("Probe", id));
		}
		for (String id : List.of(" ", "x".repeat(255), "\uD83D\uDE00", "a/b\n")) {
			assertThat(new EntityKey("Probe", id).id()).isEqualTo(id);
		}
	}

	private static void assertUndelivered(CompletableFuture<?> call, Reason reason, boolean mayBeHandled) {
		assertThatThrownBy(call::join).cause()
			.isInstanceOfSatisfying(UndeliveredException.class,
					(failure) -> assertThat(List.of(failure.reason(), failure.mayBeHandled())).as(failure.getMessage())
						.isEqualTo(List.of(reason, mayBeHandled)));
	}

}
