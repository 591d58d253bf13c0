package io.clusterboot.benchmarks.hotpath;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.clusterboot.routing.Router;
import io.clusterboot.routing.RouterSettings;
import io.clusterboot.routing.RoutingStrategy;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Measures the routing of a message without sending it.
 */
public class RouterBenchmark extends HotPath {

	private static final int KEYS = 64;

	@Param({ "10", "100", "1000", "10000" })
	private int members;

	private final String[] keys = new String[KEYS];

	private final byte[][] rawKeys = new byte[KEYS][];

	private Router consistentHash = router(RoutingStrategy.CONSISTENT_HASH, 1);

	private Router roundRobin = router(RoutingStrategy.ROUND_ROBIN, 1);

	private int next;

	/**
	 * Creates the routers and some keys.
	 */
	@Setup
	public void prepare() {
		for (int i = 0; i < KEYS; i++) {
			this.keys[i] = "order-" + (10_000 + 37 * i);
			this.rawKeys[i] = this.keys[i].getBytes(StandardCharsets.UTF_8);
		}
		close();
		this.consistentHash = router(RoutingStrategy.CONSISTENT_HASH, this.members);
		this.roundRobin = router(RoutingStrategy.ROUND_ROBIN, this.members);
	}

	private static Router router(RoutingStrategy strategy, int members) {
		return new Router(new StaticCluster(members), new DiscardingSender(),
				RouterSettings.builder("bench", strategy, "orders").build(), Runnable::run);
	}

	/**
	 * Closes the routers.
	 */
	@TearDown
	public void close() {
		this.consistentHash.close();
		this.roundRobin.close();
	}

	/**
	 * Routes by a text key.
	 * @return the completion
	 */
	@Benchmark
	public CompletableFuture<Void> consistentHashOfText() {
		return this.consistentHash.tell("payload", Map.of(), this.keys[this.next++ & (KEYS - 1)]);
	}

	/**
	 * Routes by a binary key.
	 * @return the completion
	 */
	@Benchmark
	public CompletableFuture<Void> consistentHashOfBytes() {
		return this.consistentHash.tell("payload", Map.of(), this.rawKeys[this.next++ & (KEYS - 1)]);
	}

	/**
	 * Routes to the next member, as a baseline without hashing.
	 * @return the completion
	 */
	@Benchmark
	public CompletableFuture<Void> roundRobin() {
		return this.roundRobin.tell("payload", Map.of(), null);
	}

}
