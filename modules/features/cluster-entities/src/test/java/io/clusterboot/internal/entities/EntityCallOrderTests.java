package io.clusterboot.internal.entities;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;

import io.clusterboot.internal.entities.EntityNodes.Node;
import io.clusterboot.internal.entities.protocol.MailboxLimits;
import io.clusterboot.internal.messaging.Arguments;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/** Tests the order of calls with threads and messages. */
@Timeout(2 * Patience.SECONDS)
class EntityCallOrderTests {

	private final EntityNodes nodes = new EntityNodes();

	private final Queue<Integer> started = new ConcurrentLinkedQueue<>();

	@AfterEach
	void stop() {
		this.nodes.close();
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void callsThatWaitForAHostKeepTheirOrderAroundThoseThatFail() {
		this.nodes.settings = new EntitySettings(Patience.or(Duration.ofSeconds(30)),
				new MailboxLimits(10, 10_000, 1 << 26, 4, 4));
		Node caller = this.nodes.startCaller();
		List<CompletableFuture<String>> calls = new ArrayList<>(send(caller, 0, 5000));
		caller.entities
			.call(new EntityCall(new EntityKey(EntityNodes.TYPE, "a"), "run", new Arguments(List.of()), CallChain.NONE))
			.cancel(false);
		CompletableFuture<String> tooLarge = caller.send("a", 2 << 20, CallChain.NONE, (probe) -> null);
		calls.addAll(send(caller, 5000, 9990));
		this.nodes.startHost();
		assertThat(caller.call("a", (probe) -> this.started.size())).isEqualTo("9990");
		assertInOrder(calls);
		assertThat(tooLarge).failsWithin(Patience.LIMIT);
	}

	@Test
	void callsOfSuccessiveTurnsKeepTheirOrder() {
		Node host = this.nodes.startHost();
		Queue<CompletableFuture<String>> calls = new ConcurrentLinkedQueue<>();
		EntityKey late = new EntityKey("Late", "a");
		IntStream.range(0, 200)
			.forEach((i) -> host.call("source", (source) -> calls
				.add(host.send(late, 0, CallChain.current(false), (probe) -> this.started.add(i)))));
		this.nodes.types = List.of(EntityNodes.TYPE, late.type());
		this.nodes.startHost();
		assertInOrder(List.copyOf(calls));
	}

	@Test
	@Tag("slow")
	void callsKeepTheirOrderWhileHostsStop() {
		Node caller = this.nodes.startCaller();
		Node host = this.nodes.startHost();
		caller.call("a", (probe) -> null);
		List<CompletableFuture<String>> calls = new ArrayList<>();
		for (int round = 0; round < 2; round++) {
			Node next = this.nodes.startHost();
			CompletableFuture<Void> stopped = CompletableFuture.runAsync(host::stop);
			while (!stopped.isDone()) {
				calls.addAll(send(caller, calls.size(), calls.size() + 200));
				calls.get(calls.size() - 200).join();
			}
			stopped.join();
			host = next;
		}
		assertInOrder(calls);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void callsBehindAnotherEndWithTheirTimeoutOrTheirNode() {
		this.nodes.settings = new EntitySettings(Duration.ofMillis(500), MailboxLimits.DEFAULT);
		Node caller = this.nodes.startCaller();
		assertThat(send(caller, 0, 10_000))
			.allMatch((call) -> catchThrowable(call::join).getMessage().contains("no member hosts that type"));
		List<CompletableFuture<String>> calls = send(caller, 0, 100);
		caller.kill();
		assertThat(calls).allMatch((call) -> catchThrowable(call::join).getMessage().contains("was not called"));
		assertThat(caller.entities).extracting("caller.order.last").hasToString("{}");
	}

	@Test
	void aCallThatCannotBeSentHoldsNoLaterOneBack() {
		Node host = this.nodes.startHost();
		assertThat(host.entities
			.call(new EntityCall(new EntityKey(EntityNodes.TYPE, "a"), null, new Arguments(List.of()), CallChain.NONE)))
			.isCompletedExceptionally();
		assertInOrder(send(host, 0, 2));
	}

	private List<CompletableFuture<String>> send(Node caller, int from, int to) {
		return IntStream.range(from, to).mapToObj((i) -> caller.send("a", (probe) -> this.started.add(i))).toList();
	}

	private void assertInOrder(List<CompletableFuture<String>> calls) {
		calls.forEach(CompletableFuture::join);
		assertThat(List.copyOf(this.started)).hasSameSizeAs(calls).isSorted();
	}

}
