package io.clusterboot.benchmarks.local;

import java.time.Duration;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterState;
import io.clusterboot.MemberStatus;
import org.springframework.boot.Banner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.context.annotation.Configuration;

/**
 * Starts members of Cluster Boot on loopback.
 */
public final class Members {

	/** The address of all members and servers. */
	public static final String HOST = "127.0.0.1";

	/** How long a call or the formation of a cluster may take. */
	public static final Duration TIMEOUT = Duration.ofMinutes(2);

	private Members() {
	}

	/** Returns a Spring Boot application with the given beans and a free cluster port. */
	public static SpringApplicationBuilder application(Class<?>... beans) {
		return new SpringApplicationBuilder(Application.class).sources(beans)
			.bannerMode(Banner.Mode.OFF)
			.properties("clusterboot.host=" + HOST, "clusterboot.port=0",
					"spring.autoconfigure.exclude=" + DataRedisAutoConfiguration.class.getName(),
					// on a slow machine, a call can outlast the defaults
					"clusterboot.entities.timeout=" + TIMEOUT, "clusterboot.messaging.ask-timeout=" + TIMEOUT);
	}

	/** Waits until a member sees that all members are UP and agree on a leader. */
	public static void awaitFormation(Cluster cluster, int members) throws InterruptedException {
		long start = System.nanoTime();
		while (!isComplete(cluster.state(), members)) {
			if (System.nanoTime() - start > TIMEOUT.toNanos()) {
				throw new IllegalStateException("No cluster of " + members + " after " + TIMEOUT.toSeconds() + " s");
			}
			Thread.sleep(10);
		}
	}

	private static boolean isComplete(ClusterState state, int members) {
		return state.agreed() && state.leader() != null
				&& state.members().stream().filter((member) -> member.status() == MemberStatus.UP).count() == members;
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
