package io.clusterboot.spring.autoconfigure.guest;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import io.clusterboot.Cluster;
import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.spring.autoconfigure.guest.Market.World;
import io.clusterboot.spring.autoconfigure.guest.RandomShutdown.Pool;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.context.support.DefaultLifecycleProcessor;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that {@link RandomProgram correct programs} get the same results in a cluster as
 * without one, and those of a {@link Deviations model}, with bounded loads and memory.
 * {@code -Dprograms.seed} chooses the first, and {@code -Dprograms.count} sets the number
 * of programs.
 */
@Tag("slow")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class CorrectProgramTests {

	private static final int REPLICAS = 2;

	private static final int STEPS = 200;

	private static final int CATALOGS = 80;

	private final Deque<ConfigurableApplicationContext> started = new ArrayDeque<>();

	static LongStream seeds() {
		long first = Long.getLong("programs.seed", 1);
		return LongStream.range(0, Long.getLong("programs.count", 1)).map((index) -> first + index);
	}

	@AfterEach
	void stop() {
		this.started.forEach(ConfigurableApplicationContext::close);
		this.started.clear();
	}

	@Tag("long")
	@ParameterizedTest(name = "-Dprograms.seed={0}")
	@ValueSource(longs = { 2, 3, 4, 5, 6, 7, 8 })
	void furtherProgramsKeepTheirResults(long seed) throws InterruptedException {
		theClusterChangesNoResult(seed);
	}

	@ParameterizedTest(name = "-Dprograms.seed={0}")
	@MethodSource("seeds")
	void theClusterChangesNoResult(long seed) throws InterruptedException {
		World aloneWorld = new World(RandomProgram.ITEMS);
		RandomProgram alone = new RandomProgram(seed, List.of(start(aloneWorld, "clusterboot.enabled=false")),
				aloneWorld);
		alone.run(STEPS);
		alone.settle();
		stop();
		assertThat(alone.results).as("without a cluster").noneMatch((result) -> result.contains("fails"));

		World world = new World(RandomProgram.ITEMS);
		RandomProgram clustered = new RandomProgram(seed, startCluster(world), world);
		clustered.run(STEPS);
		System.gc();
		long images = world.images.stream().filter((image) -> !image.refersTo(null)).count();
		clustered.reviseCatalogs(CATALOGS);
		clustered.settle();
		clustered.checkCatalogs();
		clustered.shutDown();

		SoftAssertions checks = new SoftAssertions();
		checks.assertThat(clustered.deviations.list()).as("deviations from the model").isEmpty();
		checks.assertThat(alone.deviations.list()).as("deviations from the model without a cluster").isEmpty();
		checks
			.assertThat(IntStream.range(0, alone.results.size())
				.filter((index) -> !alone.results.get(index).equals(clustered.results.get(index)))
				.mapToObj((index) -> alone.results.get(index) + " <> " + clustered.results.get(index)))
			.as("results that differ")
			.isEmpty();
		checks.assertThat(world.loadsOf("names"))
			.as("loads of a cache without writes")
			.hasValue(REPLICAS * RandomProgram.ITEMS);
		checks.assertThat(world.loadsOf("prices"))
			.as("loads of a cache with %d writes, which are %s without a cluster", clustered.writes,
					aloneWorld.loadsOf("prices"))
			.hasValueLessThanOrEqualTo(
					REPLICAS * (RandomProgram.ITEMS + RandomProgram.LOADS_FOR_A_WRITE * clustered.writes));
		checks.assertThat(images).as("values in memory, of caches with 10 each").isLessThanOrEqualTo(REPLICAS * 20);
		checks.assertThat(clustered.mostSynchronizations)
			.as("synchronizations of a long transaction")
			.isLessThanOrEqualTo(alone.mostSynchronizations + 1);
		checks.assertAll();
	}

	private List<ApplicationContext> startCluster(World world) throws InterruptedException {
		List<ApplicationContext> replicas = new ArrayList<>(List.of(start(world)));
		while (replicas.size() < REPLICAS) {
			replicas
				.add(start(world, "clusterboot.seed-nodes=" + replicas.get(0).getBean(Cluster.class).self().address()));
		}
		for (ApplicationContext replica : replicas) {
			replica.getBean(DefaultClusterTopics.class).ready().orTimeout(1, TimeUnit.MINUTES).join();
			replica.getBean(ClusterLocks.class).acquire("ready", Duration.ofMinutes(1)).close();
		}
		return replicas;
	}

	private ApplicationContext start(World world, String... properties) {
		AnnotationConfigApplicationContext replica = new AnnotationConfigApplicationContext();
		TestPropertyValues
			.of("clusterboot.host=127.0.0.1", "clusterboot.port=0",
					"clusterboot.cache.names=prices,names,marker,images,catalog*", "clusterboot.entities.timeout=1m")
			.and(properties)
			.applyTo(replica);
		replica.registerBean(World.class, () -> world);
		replica.register(Market.class);
		Stream.of(Pool.values()).forEach((pool) -> pool.register(replica));
		// A phase must outlast the checks that a running task waits for
		DefaultLifecycleProcessor phases = new DefaultLifecycleProcessor();
		phases.setTimeoutPerShutdownPhase(RandomProgram.TIMEOUT.multipliedBy(3).toMillis());
		replica.registerBean(AbstractApplicationContext.LIFECYCLE_PROCESSOR_BEAN_NAME, DefaultLifecycleProcessor.class,
				() -> phases);
		this.started.addFirst(replica);
		replica.refresh();
		return replica;
	}

}
