package io.clusterboot.spring.autoconfigure.messaging;

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import io.clusterboot.spring.ClusterExchange;
import io.clusterboot.spring.ImportClusterServices;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.reactivestreams.Subscription;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.StepVerifier;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the flow control of services that return a {@link Flux}.
 */
@Tag("slow")
class FluxLoadTests {

	private static final int LARGE = 200_000;

	private final ApplicationContextRunner caller = TwoNodes.runner().withUserConfiguration(Callers.class);

	private final ApplicationContextRunner server = TwoNodes.runner()
		.withPropertyValues("clusterboot.messaging.queue-size=2MB", "clusterboot.messaging.window-size=64KB",
				"clusterboot.leave-timeout=1s")
		.withUserConfiguration(LocalFeed.class);

	@Test
	void stalledStreamsHoldLittleAndContinueLater() {
		TwoNodes.run(this.caller, this.server, (one, two) -> {
			Feed feed = one.getBean(Feed.class);
			List<Stalled> stalled = stall(feed, 100);
			assertThat(feed.parts(200, LARGE).count().block(Patience.LIMIT)).isEqualTo(200);
			assertThat(two.getBean(LocalFeed.class).produced.get() - 200 - stalled.size())
				.as("of 200 KB, in 8 MB of the service and 32 MB of the client")
				.isLessThan(200);
			stalled.forEach(Stalled::requestUnbounded);
			TwoNodes.await("all end", () -> stalled.stream().allMatch((stream) -> stream.received.get() == 8));
		});
	}

	@Test
	void aHotSourceKeepsItsBufferBesideStalledStreams() {
		TwoNodes.run(this.caller, this.server, (one, two) -> {
			Feed feed = one.getBean(Feed.class);
			stall(feed, 30);
			Sinks.Many<byte[]> live = two.getBean(LocalFeed.class).live;
			Stalled slow = feed.live().subscribeWith(new Stalled());
			TwoNodes.await("the first is taken", () -> live.tryEmitNext(new byte[10]).isSuccess());
			IntStream.range(0, 50).forEach((i) -> live.tryEmitNext(new byte[10]).orThrow());
			slow.requestUnbounded();
			TwoNodes.await("all arrive", () -> slow.received.get() == 51);
		});
	}

	@Test
	void aHotSourceKeepsItsBufferBesideQuietStreamsOfLargeElements() {
		TwoNodes.run(this.caller, this.server, (one, two) -> {
			Feed feed = one.getBean(Feed.class);
			AtomicInteger snapshots = new AtomicInteger();
			IntStream.range(0, 100)
				.forEach((i) -> feed.snapshot().onErrorComplete().subscribe((each) -> snapshots.incrementAndGet()));
			TwoNodes.await("each has its snapshot", () -> snapshots.get() == 100);
			Sinks.Many<byte[]> live = two.getBean(LocalFeed.class).live;
			feed.live().subscribeWith(new Stalled());
			TwoNodes.await("the first is taken", () -> live.tryEmitNext(new byte[10]).isSuccess());
			assertThat(IntStream.range(0, 50).mapToObj((i) -> live.tryEmitNext(new byte[10])))
				.containsOnly(Sinks.EmitResult.OK);
		});
	}

	/** Its requests may take a while to reach it, as with {@code subscribeOn}. */
	@Test
	void aHotSourceOfSmallElementsGetsItsDemandInAdvance() {
		TwoNodes.run(this.caller, this.server, (one, two) -> {
			LocalFeed local = two.getBean(LocalFeed.class);
			one.getBean(Feed.class).live().onErrorComplete().subscribe();
			for (int i = 0; i < 20; i++) {
				TwoNodes.await("it is taken", () -> local.live.tryEmitNext(new byte[10]).isSuccess());
			}
			assertThat(local.requests).hasValueGreaterThan(60);
		});
	}

	@Test
	void anElementForManyStalledStreamsArrivesWhenTheyContinue() {
		TwoNodes.run(this.caller, this.server, (one, two) -> {
			LocalFeed local = two.getBean(LocalFeed.class);
			List<Stalled> stalled = IntStream.range(0, 30)
				.mapToObj((i) -> one.getBean(Feed.class).live().subscribeWith(new Stalled()))
				.toList();
			TwoNodes.await("all have demand", () -> local.requests.get() >= 30);
			local.live.tryEmitNext(new byte[1]).orThrow();
			TwoNodes.await("all have the first", () -> stalled.stream().allMatch((each) -> each.received.get() == 1));
			local.live.tryEmitNext(new byte[LARGE]).orThrow();
			local.live.tryEmitComplete().orThrow();
			stalled.forEach(Stalled::requestUnbounded);
			assertThat(stalled).allSatisfy((each) -> assertThat(each.end).succeedsWithin(Patience.LIMIT).isEqualTo(2));
		});
	}

	@Test
	void manyStreamsOfLargeElementsLoseNone() {
		TwoNodes.run(this.caller, this.server,
				(one, two) -> assertThat(Flux.range(0, 64)
					.flatMap((i) -> one.getBean(Feed.class).parts(100, 20_000))
					.count()
					.block(Patience.LIMIT)).isEqualTo(6400));
	}

	/** Their requests together are larger than the window of the method. */
	@Test
	void quietStreamsDoNotDelayANewOne() {
		TwoNodes.run(this.caller, this.server, (one, two) -> {
			Queue<Object> received = new ConcurrentLinkedQueue<>();
			for (int i = 1; i <= 600; i++) {
				one.getBean(Feed.class).quiet().subscribe(received::add, received::add);
			}
			TwoNodes.await("each has its element", () -> received.size() == 600);
			assertThat(one.getBean(Feed.class).quiet().blockFirst(Patience.LIMIT)).isEqualTo("first");
			assertThat(received).containsOnly("first");
		});
	}

	@Test
	void theEndArrivesWithoutFurtherDemand() {
		TwoNodes.run(this.caller, this.server, (one, two) -> {
			Feed feed = one.getBean(Feed.class);
			StepVerifier.create(feed.parts(3, LARGE), 3).expectNextCount(3).expectComplete().verify(Patience.LIMIT);
			StepVerifier.create(feed.lateEnd(), 1).expectNext("only").expectComplete().verify(Patience.LIMIT);
		});
	}

	private static List<Stalled> stall(Feed feed, int streams) throws InterruptedException {
		List<Stalled> stalled = IntStream.range(0, streams)
			.mapToObj((i) -> feed.parts(8, LARGE).subscribeWith(new Stalled()))
			.toList();
		TwoNodes.await("each has its element", () -> stalled.stream().allMatch((stream) -> stream.received.get() == 1));
		return stalled;
	}

	/** Reads one element, and then stops. */
	private static final class Stalled extends BaseSubscriber<byte[]> {

		private final AtomicInteger received = new AtomicInteger();

		private final CompletableFuture<Integer> end = new CompletableFuture<>();

		@Override
		protected void hookOnSubscribe(Subscription subscription) {
			request(1);
		}

		@Override
		protected void hookOnNext(byte[] element) {
			this.received.incrementAndGet();
		}

		@Override
		protected void hookOnComplete() {
			this.end.complete(this.received.get());
		}

		@Override
		protected void hookOnError(Throwable failure) {
			this.end.completeExceptionally(failure);
		}

	}

	/** A request that kept its credit would wait for minutes. */
	@ClusterExchange(timeout = "5m")
	interface Feed {

		Flux<byte[]> parts(int count, int bytes);

		Flux<byte[]> live();

		Flux<String> quiet();

		Flux<byte[]> snapshot();

		@ClusterExchange(timeout = "1s")
		Flux<String> lateEnd();

	}

	@Configuration(proxyBeanMethods = false)
	@ImportClusterServices(Feed.class)
	static class Callers {

	}

	static class LocalFeed implements Feed {

		private final Sinks.Many<byte[]> live = Sinks.many().multicast().directAllOrNothing();

		private final AtomicInteger produced = new AtomicInteger();

		private final AtomicLong requests = new AtomicLong();

		@Override
		public Flux<byte[]> parts(int count, int bytes) {
			return Flux.range(0, count).map((i) -> new byte[bytes]).doOnNext((part) -> this.produced.incrementAndGet());
		}

		@Override
		public Flux<byte[]> live() {
			return this.live.asFlux().doOnRequest(this.requests::addAndGet);
		}

		@Override
		public Flux<byte[]> snapshot() {
			return Flux.just(new byte[LARGE]).concatWith(Flux.never());
		}

		@Override
		public Flux<String> lateEnd() {
			return Flux.just("only").concatWith(Mono.delay(Duration.ofMillis(1200)).then(Mono.empty()));
		}

		@Override
		public Flux<String> quiet() {
			return Flux.just("first").concatWith(Flux.never());
		}

	}

}
