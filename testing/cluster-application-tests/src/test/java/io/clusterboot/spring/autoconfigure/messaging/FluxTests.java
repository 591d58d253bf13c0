package io.clusterboot.spring.autoconfigure.messaging;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

import io.clusterboot.Cluster;
import io.clusterboot.MembershipEndedEvent;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.spring.messaging.FluxServer;
import io.clusterboot.messaging.HandlerFailedException;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.MessageObserver.Trace;
import io.clusterboot.messaging.MessagingSettings;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.spring.ClusterExchange;
import io.clusterboot.spring.FakeCluster;
import io.clusterboot.spring.ImportClusterServices;
import io.clusterboot.testsupport.Patience;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Subscription;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;
import reactor.test.StepVerifier;
import reactor.test.scheduler.VirtualTimeScheduler;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for services that return a {@link Flux}.
 */
@Tag("slow")
class FluxTests {

	private static final Duration TIMEOUT = Patience.LIMIT;

	private static final NodeId CLIENT = new NodeId(new NodeAddress("10.0.0.1", 7946), 1);

	private final ApplicationContextRunner caller = TwoNodes.runner().withUserConfiguration(Callers.class);

	private final ApplicationContextRunner server = TwoNodes.runner()
		.withPropertyValues("clusterboot.roles=feed", "clusterboot.messaging.max-payload-size=64KB")
		.withUserConfiguration(Callers.class, LocalFeed.class);

	@Test
	void returnsAllElementsInOrder() {
		TwoNodes.run(this.caller, this.server,
				(one, two) -> assertThat(one.getBean(Feed.class).numbers(100_000).collectList().block(TIMEOUT))
					.hasSize(100_000)
					.isSorted()
					.startsWith(0)
					.endsWith(99_999));
	}

	@Test
	void elementsArriveBeforeTheFluxEnds() {
		TwoNodes.run(this.caller, this.server, (one, two) -> {
			BlockingQueue<String> received = new LinkedBlockingQueue<>();
			LocalFeed feed = two.getBean(LocalFeed.class);
			one.getBean(Feed.class).live().doOnComplete(() -> received.add("end")).subscribe(received::add);
			TwoNodes.await("the service is subscribed", () -> feed.live.currentSubscriberCount() == 1);
			for (String element : List.of("first", "second")) {
				feed.live.tryEmitNext(element).orThrow();
				assertThat(received.poll(10, TimeUnit.SECONDS)).isEqualTo(element);
			}
			feed.live.tryEmitComplete().orThrow();
			assertThat(received.poll(10, TimeUnit.SECONDS)).isEqualTo("end");
		});
	}

	@Test
	void waitsForElementsLongerThanTheTimeoutOfACall() {
		TwoNodes.run(this.caller, this.server, (one, two) -> {
			String element = one.getBean(Feed.class).late(Duration.ofSeconds(1).toMillis()).blockLast(TIMEOUT);
			assertThat(element).isEqualTo("late");
		});
	}

	@Test
	void serviceProducesOnlyWhatTheSubscriberConsumes() {
		TwoNodes.run(this.caller, this.server, (one, two) -> {
			BlockingQueue<Integer> received = new LinkedBlockingQueue<>();
			BaseSubscriber<Integer> subscriber = new BaseSubscriber<>() {

				@Override
				protected void hookOnSubscribe(Subscription subscription) {
					subscription.request(1);
				}

				@Override
				protected void hookOnNext(Integer element) {
					received.add(element);
				}

			};
			one.getBean(Feed.class).numbers(1_000_000).subscribe(subscriber);
			AtomicInteger produced = two.getBean(LocalFeed.class).produced;
			for (int i = 0; i < 1000; i++) {
				assertThat(received.poll(10, TimeUnit.SECONDS)).isEqualTo(i);
				assertThat(produced).hasValueLessThanOrEqualTo(i + 1 + 128);
				subscriber.request(1);
			}
			subscriber.cancel();
		});
	}

	@Test
	void cancellingReachesTheService() {
		TwoNodes.run(this.caller, this.server, (one, two) -> {
			LocalFeed feed = two.getBean(LocalFeed.class);
			assertThat(one.getBean(Feed.class).numbers(1_000_000).take(3).collectList().block(TIMEOUT))
				.containsExactly(0, 1, 2);
			TwoNodes.await("the flux is cancelled", () -> feed.cancelled.get() == 1);
			one.getBean(Feed.class).live().subscribe().dispose();
			TwoNodes.await("nothing is subscribed", () -> feed.subscribed.get() == feed.unsubscribed.get());
		});
	}

	@Test
	void failureArrivesAfterTheElementsBeforeIt() {
		TwoNodes.run(this.caller, this.server, (one, two) -> {
			BlockingQueue<String> received = new LinkedBlockingQueue<>();
			assertThatExceptionOfType(HandlerFailedException.class)
				.isThrownBy(() -> one.getBean(Feed.class).failing().doOnNext(received::add).blockLast(TIMEOUT))
				.withMessageContaining("Feed.failing()")
				.withMessageContaining("no more");
			assertThat(received).containsExactly("one", "two");
		});
	}

	@Test
	void sendsMoreThanFitsIntoOneMessage() {
		TwoNodes.run(this.caller, this.server, (one, two) -> {
			List<byte[]> parts = one.getBean(Feed.class).file(100).collectList().block(TIMEOUT);
			assertThat(parts).hasSize(100).allSatisfy((part) -> assertThat(part).hasSizeBetween(28_000, 45_000));
		});
	}

	@Test
	void serviceIsCancelledWhenItsClientHasLeft() {
		this.server.run((two) -> {
			LocalFeed feed = two.getBean(LocalFeed.class);
			this.caller.withPropertyValues("clusterboot.seed-nodes=" + two.getBean(Cluster.class).self().address())
				.run((one) -> {
					one.getBean(Feed.class).live().onErrorComplete().subscribe();
					TwoNodes.await("the service is subscribed", () -> feed.live.currentSubscriberCount() == 1);
				});
			TwoNodes.await("the flux is cancelled", () -> feed.live.currentSubscriberCount() == 0);
		});
	}

	@Test
	void failsIfTheMemberOfTheServiceLeaves() {
		BlockingQueue<Throwable> failures = new LinkedBlockingQueue<>();
		this.caller.run((one) -> {
			Cluster cluster = one.getBean(Cluster.class);
			TwoNodes.await("the first is UP", () -> cluster.state().selfMember().isPresent());
			this.server
				.withPropertyValues("clusterboot.seed-nodes=" + cluster.self().address(),
						"clusterboot.leave-timeout=2s")
				.run((two) -> {
					LocalFeed feed = two.getBean(LocalFeed.class);
					TwoNodes.await("both are UP", () -> cluster.state().members().size() == 2);
					one.getBean(Feed.class).live().subscribe((element) -> {
					}, failures::add);
					TwoNodes.await("the service is subscribed", () -> feed.live.currentSubscriberCount() == 1);
				});
			assertThat(failures.poll(10, TimeUnit.SECONDS)).isInstanceOfSatisfying(UndeliveredException.class,
					(failure) -> assertThat(failure.mayBeHandled()).isTrue());
		});
	}

	@Test
	void aStreamThatIsCutBetweenTwoPagesMayHaveBeenHandled() {
		TwoNodes.run(this.caller, this.server, (one, two) -> {
			Cluster cluster = one.getBean(Cluster.class);
			Flux<byte[]> parts = one.getBean(Feed.class).file(100);
			StepVerifier.create(parts, 1).expectNextCount(1).then(() -> {
				two.getBean(Cluster.class).leave().join();
				Awaitility.await().until(() -> cluster.state().members().size() == 1);
			})
				.thenRequest(Long.MAX_VALUE)
				.thenConsumeWhile((part) -> true)
				.expectErrorMatches((failure) -> failure instanceof UndeliveredException cut && cut.mayBeHandled())
				.verify(TIMEOUT);
		});
	}

	@Test
	void aShutdownFinishesOpenStreamsAndLeavesNewOnesToOtherMembers() {
		TwoNodes.run(this.server, this.server, (one, two) -> {
			Feed client = one.getBean(Feed.class);
			LocalFeed stopping = two.getBean(LocalFeed.class);
			LocalFeed staying = one.getBean(LocalFeed.class);
			CompletableFuture<List<String>> open = client.live().mergeWith(client.live()).collectList().toFuture();
			TwoNodes.await("each member has one",
					() -> stopping.subscribed.get() == 1 && staying.subscribed.get() == 1);
			CompletableFuture<Void> closed = CompletableFuture.runAsync(two::close);
			TwoNodes.await("two calls in a row reach the other member", () -> {
				int before = stopping.produced.get();
				assertThat(client.numbers(1).concatWith(client.numbers(1)).count().block(TIMEOUT)).isEqualTo(2);
				return stopping.produced.get() == before;
			});
			assertThat(closed).isNotDone();
			stopping.live.tryEmitNext("last").orThrow();
			stopping.live.tryEmitComplete().orThrow();
			staying.live.tryEmitComplete().orThrow();
			assertThat(open).succeedsWithin(TIMEOUT).isEqualTo(List.of("last"));
			assertThat(closed).succeedsWithin(TIMEOUT);
		});
	}

	@Test
	void slowServiceDoesNotTimeOut() {
		TwoNodes.run(this.caller, this.server, (one,
				two) -> assertThat(one.getBean(Feed.class).slow(80, 10).collectList().block(TIMEOUT)).hasSize(80));
	}

	@Test
	void cancelsAFluxWhoseClientHasGivenUp() {
		TwoNodes.run(this.caller, this.server, (one, two) -> {
			LocalFeed feed = two.getBean(LocalFeed.class);
			assertThatExceptionOfType(UndeliveredException.class)
				.isThrownBy(() -> one.getBean(Feed.class).tooLarge().blockLast(TIMEOUT));
			TwoNodes.await("the flux is cancelled", () -> feed.cancelled.get() == 1);
		});
	}

	@Test
	void servicesThatBlockWhileTheyProduceDelayNoOther() throws Exception {
		int blocked = Schedulers.DEFAULT_BOUNDED_ELASTIC_SIZE;
		CountDownLatch producing = new CountDownLatch(blocked + 1);
		ExecutorService executor = Executors.newCachedThreadPool();
		try (FluxServer server = new FluxServer(new FakeCluster(), MessagingSettings.DEFAULT, executor)) {
			for (int i = 0; i <= blocked; i++) {
				server.open(() -> Mono.fromCallable(() -> {
					producing.countDown();
					return producing.await(1, TimeUnit.MINUTES);
				}).flux(), request("", Map.of()), Trace.NONE, (element) -> new byte[0]);
			}
			TwoNodes.await("all produce", () -> producing.getCount() == 0);
		}
		finally {
			executor.shutdownNow();
		}
	}

	@Test
	void cancellingInterruptsAServiceThatBlocks() throws Exception {
		BlockingQueue<Thread> producers = new LinkedBlockingQueue<>();
		try (FluxServer server = new FluxServer(new FakeCluster(), MessagingSettings.DEFAULT,
				(task) -> new Thread(task).start())) {
			server.open(() -> Mono.fromCallable(() -> {
				producers.add(Thread.currentThread());
				return new CountDownLatch(1).await(2, TimeUnit.MINUTES);
			}).onErrorComplete().flux().hide(), request("", Map.of()), Trace.NONE, (element) -> new byte[0]);
			TwoNodes.await("it produces", () -> !producers.isEmpty());
		}
		TwoNodes.await("its thread ends", () -> !producers.element().isAlive());
	}

	@Test
	void theHooksOfAServiceDoNotRunOnTheEventThread() throws Exception {
		FakeCluster cluster = new FakeCluster();
		CompletableFuture<Thread> cancelling = new CompletableFuture<>();
		CompletableFuture<Long> requested = new CompletableFuture<>();
		try (FluxServer server = new FluxServer(cluster, MessagingSettings.DEFAULT,
				(task) -> new Thread(task).start())) {
			server.open(
					() -> Flux.never()
						.doOnRequest(requested::complete)
						.doOnCancel(() -> cancelling.complete(Thread.currentThread())),
					request("", Map.of()), Trace.NONE, (element) -> new byte[0]);
			assertThat(requested).succeedsWithin(TIMEOUT);
			cluster.emit(new MembershipEndedEvent(cluster.state()));
			assertThat(cancelling).succeedsWithin(TIMEOUT).isNotSameAs(Thread.currentThread());
		}
	}

	@Test
	void fluxEndsIfItsClientDoesNotRenewTheLease() throws Exception {
		VirtualTimeScheduler time = VirtualTimeScheduler.getOrSet();
		try (FluxServer server = new FluxServer(new FakeCluster(), MessagingSettings.DEFAULT, Runnable::run)) {
			AtomicInteger cancelled = new AtomicInteger();
			server.open(() -> Flux.never().doOnCancel(cancelled::incrementAndGet), request("", Map.of()), Trace.NONE,
					(element) -> new byte[0]);
			Duration mostOfTheLease = FluxServer.LEASE.multipliedBy(9).dividedBy(10);
			time.advanceTimeBy(mostOfTheLease);
			server.handle(request("1", Map.of(FluxServer.REQUEST_HEADER, "RENEW")));
			time.advanceTimeBy(mostOfTheLease);
			assertThat(cancelled).hasValue(0);
			time.advanceTimeBy(mostOfTheLease);
			assertThat(cancelled).hasValue(1);
		}
		finally {
			VirtualTimeScheduler.reset();
		}
	}

	private static IncomingMessage request(String payload, Map<String, String> headers) {
		return new IncomingMessage(payload, "string", CLIENT, "Feed.live()", headers);
	}

	@ClusterExchange(role = "feed")
	interface Feed {

		Flux<Integer> numbers(int count);

		Flux<String> live();

		@ClusterExchange(timeout = "500ms")
		Flux<String> late(long millis);

		Flux<String> failing();

		Flux<byte[]> file(int parts);

		Flux<byte[]> tooLarge();

		@ClusterExchange(timeout = "500ms")
		Flux<Integer> slow(int count, int millis);

	}

	@Configuration(proxyBeanMethods = false)
	@ImportClusterServices(Feed.class)
	static class Callers {

	}

	static class LocalFeed implements Feed {

		private final Sinks.Many<String> live = Sinks.many().multicast().directBestEffort();

		private final AtomicInteger produced = new AtomicInteger();

		private final AtomicInteger cancelled = new AtomicInteger();

		private final AtomicInteger subscribed = new AtomicInteger();

		private final AtomicInteger unsubscribed = new AtomicInteger();

		@Override
		public Flux<Integer> numbers(int count) {
			return Flux.range(0, count)
				.doOnNext((number) -> this.produced.incrementAndGet())
				.doOnCancel(this.cancelled::incrementAndGet);
		}

		@Override
		public Flux<String> live() {
			return this.live.asFlux()
				.doOnSubscribe((subscription) -> this.subscribed.incrementAndGet())
				.doFinally((signal) -> this.unsubscribed.incrementAndGet());
		}

		@Override
		public Flux<String> late(long millis) {
			return Flux.just("late").delayElements(Duration.ofMillis(millis));
		}

		@Override
		public Flux<String> failing() {
			return Flux.just("one", "two").concatWith(Flux.error(new IllegalStateException("no more")));
		}

		@Override
		public Flux<Integer> slow(int count, int millis) {
			return Flux.range(0, count).doOnNext((number) -> LockSupport.parkNanos(millis * 1_000_000L));
		}

		@Override
		public Flux<byte[]> file(int parts) {
			return Flux.range(0, parts).map((number) -> new byte[(number % 2 == 0) ? 28_000 : 45_000]);
		}

		@Override
		public Flux<byte[]> tooLarge() {
			return Flux.just(new byte[100_000]).concatWith(Flux.never()).doOnCancel(this.cancelled::incrementAndGet);
		}

	}

}
