package io.clusterboot.benchmarks.limits;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

import io.clusterboot.Cluster;
import io.clusterboot.benchmarks.local.Comparison;
import io.clusterboot.benchmarks.local.Contender;
import io.clusterboot.benchmarks.local.Members;
import io.clusterboot.benchmarks.local.RedisServer;
import io.clusterboot.benchmarks.local.ReportingProcess;
import io.clusterboot.internal.buckets.Buckets;
import io.clusterboot.internal.buckets.protocol.BucketProtocol.Served;
import io.github.bucket4j.distributed.ExpirationAfterWriteStrategy;
import io.github.bucket4j.distributed.proxy.ProxyManager;
import io.github.bucket4j.redis.lettuce.Bucket4jLettuce;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.codec.RedisCodec;
import io.lettuce.core.codec.StringCodec;
import org.springframework.context.ConfigurableApplicationContext;
import picocli.CommandLine.Command;

/**
 * Measures Bucket4j on a cluster of this process and two others, and on Redis.
 */
@Command(name = "rate-limits", description = "Measures Bucket4j on the cluster, next to Bucket4j on Redis.")
public final class RateLimitsCommand extends Comparison {

	private static final int MEMBERS = 3;

	RateLimitsCommand() {
		super(List.of("clusterboot", "redis"), 25, 20, 400);
	}

	@Override
	protected Contender start(String system) throws IOException, InterruptedException {
		return system.equals("redis") ? redis() : clusterBoot();
	}

	@SuppressWarnings("unchecked")
	private Contender clusterBoot() throws IOException, InterruptedException {
		ConfigurableApplicationContext caller = closeAtEnd(Host.application().run());
		Cluster cluster = caller.getBean(Cluster.class);
		for (int i = 1; i < MEMBERS; i++) {
			String seed = "--clusterboot.seed-nodes=" + cluster.self().address();
			closeAtEnd(ReportingProcess.of("host-" + i, List.of(), Host.class, seed)).nextReport();
		}
		Members.awaitFormation(cluster, MEMBERS);
		ProxyManager<String> buckets = caller.getBean(ProxyManager.class);
		return new BucketMeasures(buckets::getProxy, remoteKey(buckets, caller.getBean(Buckets.class)));
	}

	/** Finds a key of another member, because a local bucket needs no message. */
	private static String remoteKey(ProxyManager<String> buckets, Buckets statistics) {
		for (int i = 0; i < BucketMeasures.BUCKETS; i++) {
			long before = statistics.commands(Served.REMOTE);
			buckets.getProxyConfiguration("busy-" + i);
			if (statistics.commands(Served.REMOTE) > before) {
				return "busy-" + i;
			}
		}
		throw new IllegalStateException("No other member serves a bucket");
	}

	/** Uses compare-and-swap over one shared connection, as Bucket4j's manual does. */
	private Contender redis() throws IOException {
		int port = closeAtEnd(new RedisServer()).port();
		RedisClient client = closeAtEnd(RedisClient.create(RedisURI.create(Members.HOST, port)));
		ProxyManager<String> buckets = Bucket4jLettuce
			.casBasedBuilder(client.connect(RedisCodec.of(StringCodec.UTF8, ByteArrayCodec.INSTANCE)))
			.expirationAfterWrite(
					ExpirationAfterWriteStrategy.basedOnTimeForRefillingBucketUpToMax(Duration.ofSeconds(10)))
			.build();
		return new BucketMeasures(buckets::getProxy, "busy");
	}

}
