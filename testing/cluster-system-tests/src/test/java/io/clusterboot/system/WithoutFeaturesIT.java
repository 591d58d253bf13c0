package io.clusterboot.system;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

import io.clusterboot.Cluster;
import io.clusterboot.MemberStatus;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.distributed.proxy.ProxyManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Tests a leader without the modules of features, whose members use them. */
@Tag("long")
class WithoutFeaturesIT {

	private static final Duration TIMEOUT = Duration.ofMinutes(2);

	@Test
	void leadsMembersWithEntitiesCachesAndRateLimits(@TempDir Path directory) throws IOException {
		ClusterProcess leader = new ClusterProcess("without-features", DemoLauncher.writeWithoutFeatures(directory),
				List.of("-Xmx128m"))
			.with("--spring.config.location=classpath:/com/example/demo/application.yml");
		try (Fleet fleet = new Fleet(List.of(leader.withSeeds(List.of(leader))))) {
			fleet.startAndAgree();
			try (ConfigurableApplicationContext one = join(leader);
					ConfigurableApplicationContext other = join(leader)) {
				await().atMost(TIMEOUT).until(() -> isFormed(one) && isFormed(other));
				assertThat(one.getBean(Cluster.class).state().leader().address()).hasToString(leader.address());

				assertThat(List.of(count(one), count(other), count(one))).containsExactly(1, 2, 3);

				await().atMost(TIMEOUT).until(() -> {
					String key = UUID.randomUUID().toString();
					return takesTheOnlyToken(one, key) && !takesTheOnlyToken(other, key);
				});

				prices(other).get("tea", () -> 1);
				prices(one).evict("tea");
				await().atMost(TIMEOUT).until(() -> prices(other).get("tea") == null);

				assertThat(leader.get("/actuator/cluster/jobs")).isPresent();
				assertThat(Shop.send(leader, "GET", "/actuator/cluster/entities", "").statusCode()).isEqualTo(404);
				assertThat(leader.log()).noneMatch((line) -> line.contains("no handler") || line.contains("ERROR"));
			}
		}
	}

	private static ConfigurableApplicationContext join(ClusterProcess leader) {
		return new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF)
			.run("--spring.config.name=none", "--spring.application.name=shop", "--clusterboot.name=processes",
					"--clusterboot.host=127.0.0.1", "--clusterboot.port=0",
					"--clusterboot.seed-nodes=" + leader.address(), "--spring.cache.cache-names=prices",
					"--clusterboot.cache.names=prices", "--clusterboot.cache.max-staleness=1h",
					"--clusterboot.bucket4j.enabled=true", "--clusterboot.entities.timeout=" + TIMEOUT);
	}

	private static boolean isFormed(ApplicationContext member) {
		return member.getBean(Cluster.class)
			.state()
			.members()
			.stream()
			.filter((each) -> each.status() == MemberStatus.UP)
			.count() == 3;
	}

	private static int count(ApplicationContext member) {
		return member.getBean(ClusterEntities.class).get(Counter.class, "visits").next();
	}

	@SuppressWarnings("unchecked")
	private static boolean takesTheOnlyToken(ApplicationContext member, String key) {
		ProxyManager<String> buckets = member.getBean(ProxyManager.class);
		return buckets
			.getProxy(key,
					() -> BucketConfiguration.builder()
						.addLimit((limit) -> limit.capacity(1).refillGreedy(1, Duration.ofDays(1)))
						.build())
			.tryConsume(1);
	}

	private static Cache prices(ApplicationContext member) {
		return member.getBean(CacheManager.class).getCache("prices");
	}

	interface Counter {

		int next();

	}

	@ClusterEntity(value = Counter.class, mirrorsDatabase = false)
	static class Counting implements Counter {

		private int count;

		@Override
		public int next() {
			this.count++;
			return this.count;
		}

	}

	@EnableAutoConfiguration
	@EnableCaching
	@Import(Counting.class)
	static class Application {

	}

}
