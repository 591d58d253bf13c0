package io.clusterboot.benchmarks.hotpath;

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

	private Router consistentHash = router(1);

	private int next;

	/**
	 * Creates the router and some keys.
	 */
	@Setup
	public void prepare() {
		for (int i = 0; i < KEYS; i++) {
			this.keys[i] = "order-" + (10_000 + 37 * i);
		}
		close();
		this.consistentHash = router(this.members);
	}

	private static Router router(int members) {
		return new Router(new StaticCluster(members), new DiscardingSender(),
				RouterSettings.builder("bench", RoutingStrategy.CONSISTENT_HASH, "orders").build(), Runnable::run);
	}

	/**
	 * Closes the router.
	 */
	@TearDown
	public void close() {
		this.consistentHash.close();
	}

	/**
	 * Routes by a text key.
	 * @return the completion
	 */
	@Benchmark
	public CompletableFuture<Void> consistentHashOfText() {
		return this.consistentHash.tell("payload", Map.of(), this.keys[this.next++ & (KEYS - 1)]);
	}

}
