package io.clusterboot.benchmarks.ownership;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;

import io.clusterboot.NodeAddress;
import io.clusterboot.benchmarks.local.Comparison;
import io.clusterboot.benchmarks.local.Contender;
import io.clusterboot.benchmarks.local.Members;
import io.clusterboot.benchmarks.local.RedisServer;
import io.clusterboot.benchmarks.local.Repetition;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.standalone.ClusterNode;
import picocli.CommandLine.Command;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.params.SetParams;

/**
 * Acquires and releases free locks, with one thread and with many. Each thread has a lock
 * of its own.
 */
@Command(name = "locks", description = "Measures free locks, next to those of Redis.")
public final class LocksCommand extends Comparison {

	private static final int MEMBERS = 3;

	private static final long EXPIRY_MS = 30_000;

	private static final String RELEASE = "if redis.call('get', KEYS[1]) == ARGV[1] "
			+ "then return redis.call('del', KEYS[1]) else return 0 end";

	private static final List<String> NAMES = IntStream.range(0, Repetition.THREADS)
		.mapToObj((thread) -> "free-" + thread)
		.toList();

	LocksCommand() {
		super(List.of("clusterboot", "redis"), 30, 30, 500);
	}

	@Override
	protected Contender start(String system) throws IOException, InterruptedException {
		Repetition.Operation lock = system.equals("redis") ? redis() : clusterBoot();
		return (duration, warmup) -> Map.of("medianNanos", Repetition.of(1, duration, lock).medianNanos(), "perSecond",
				Repetition.of(Repetition.THREADS, duration, lock).perSecond());
	}

	/**
	 * Uses the two members that are not the leader, so that each lock needs a message.
	 */
	private Repetition.Operation clusterBoot() throws InterruptedException {
		List<ClusterNode> nodes = new ArrayList<>();
		while (nodes.size() < MEMBERS) {
			List<NodeAddress> seeds = nodes.stream().limit(1).map((node) -> node.cluster().self().address()).toList();
			nodes.add(closeAtEnd(ClusterNode
				.start(ClusterSettings.builder().address(new NodeAddress(Members.HOST, 0)).seedNodes(seeds).build())));
		}
		for (ClusterNode node : nodes) {
			Members.awaitFormation(node.cluster(), MEMBERS);
		}
		nodes.removeIf((node) -> node.cluster().self().equals(node.cluster().state().leader()));
		return (thread) -> nodes.get(thread % 2).locks().acquire(NAMES.get(thread), Members.TIMEOUT).close();
	}

	/** Uses {@code SET NX PX}, and a script that deletes only the own value. */
	private Repetition.Operation redis() throws IOException {
		ConnectionPoolConfig pool = new ConnectionPoolConfig();
		pool.setMaxTotal(Repetition.THREADS);
		pool.setMaxIdle(Repetition.THREADS);
		int port = closeAtEnd(new RedisServer()).port();
		RedisClient redis = closeAtEnd(RedisClient.builder().hostAndPort(Members.HOST, port).poolConfig(pool).build());
		String release = redis.scriptLoad(RELEASE);
		return (thread) -> {
			String value = UUID.randomUUID().toString();
			if (redis.set(NAMES.get(thread), value, SetParams.setParams().nx().px(EXPIRY_MS)) == null) {
				throw new IllegalStateException("Redis has refused a free lock");
			}
			redis.evalsha(release, List.of(NAMES.get(thread)), List.of(value));
		};
	}

}
