package io.clusterboot.internal.spring.messaging;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.internal.messaging.Arguments;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.MessageObserver.Trace;
import io.clusterboot.spring.FakeCluster;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the size of pages, and streams whose elements are much larger than those before.
 */
class FluxServerTests {

	private static final NodeId CLIENT = new NodeId(new NodeAddress("10.0.0.1", 7946), 1);

	private final ReadAhead readAhead = new ReadAhead(1_000_000, 2_000_000);

	private final FluxServer server = new FluxServer(new FakeCluster(), 100_000, this.readAhead, Runnable::run);

	@Test
	void aPageGrowsWithTheDemand() throws Exception {
		open(Flux.range(0, 10_000).map((i) -> new byte[1]));
		assertThat(Stream.of("1", "32", "8", "1000", "1000").map((demand) -> page(demand).size())).containsExactly(64,
				64, 512, 512, 1000);
		this.server.close();
	}

	@Test
	void aPageOfEmptyElementsFitsItsBytes() throws Exception {
		FluxServer small = new FluxServer(new FakeCluster(), 512, this.readAhead, Runnable::run);
		small.open(() -> Flux.just(new byte[0]).repeat(), message("", Map.of()), Trace.NONE, byte[].class::cast);
		for (int i = 0; i < 3; i++) {
			Object page = ((CompletableFuture<?>) small.handle(request(1, "5000"))).join();
			assertThat(((Arguments) page).values()).hasSizeBetween(2, 512 / 4);
		}
		small.close();
	}

	@Test
	void atTheCeilingTheStreamsThatHoldTheMostFail() throws Exception {
		Sinks.Many<byte[]> large = Sinks.many().multicast().directBestEffort();
		List<String> cancelled = new CopyOnWriteArrayList<>();
		open(Flux.just(new byte[10]).concatWith(Flux.never()).doOnCancel(() -> cancelled.add("small")));
		for (int i = 0; i < 30; i++) {
			open(large.asFlux().startWith(new byte[10]).doOnCancel(() -> cancelled.add("large")));
		}
		large.tryEmitNext(new byte[90_000]).orThrow();
		assertThat(cancelled).hasSize(8).containsOnly("large");
		assertThat(this.readAhead.isOverflowing()).isFalse();
		assertThat(next(2)).isCompletedExceptionally();
		assertThat(next(1)).isCompleted();
		this.server.close();
		assertThat(this.readAhead.allowance()).isEqualTo(1_000_000);
	}

	@Test
	void aSourceThatEmitsOnRequestIsNeverFarAheadOfItsEstimate() throws Exception {
		List<Integer> produced = new CopyOnWriteArrayList<>();
		open(Flux.range(0, 100).doOnNext(produced::add).map((i) -> new byte[(i < 10) ? 10 : 100_000]));
		assertThat(produced).hasSize(11);
		this.server.close();
	}

	private void open(Flux<byte[]> flux) throws Exception {
		this.server.open(() -> flux, message("", Map.of()), Trace.NONE, byte[].class::cast);
	}

	private CompletableFuture<?> next(int stream) {
		return (CompletableFuture<?>) this.server.handle(request(stream, "1"));
	}

	private List<byte[]> page(String demand) {
		Object page = ((CompletableFuture<?>) this.server.handle(request(1, demand))).join();
		return FluxPage.decode((Arguments) page).elements();
	}

	private static IncomingMessage request(int stream, String demand) {
		String unlimited = String.valueOf(Long.MAX_VALUE);
		return message(String.valueOf(stream), Map.of(FluxServer.REQUEST_HEADER, "NEXT", FluxServer.DEMAND_HEADER,
				demand, FluxServer.SPARE_BYTES_HEADER, unlimited, FluxServer.WAIT_MILLIS_HEADER, unlimited));
	}

	private static IncomingMessage message(String payload, Map<String, String> headers) {
		return new IncomingMessage(payload, "string", CLIENT, "Feed.live()", headers);
	}

}
