package io.clusterboot.spring.autoconfigure.actuate;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;

import io.clusterboot.Cluster;
import io.clusterboot.MemberStatus;
import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityIds;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.internal.entities.protocol.Shards;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.health.Problem;
import io.clusterboot.ownership.ClusterLock;
import io.clusterboot.ownership.ClusterLocks;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.cache.ClusterCacheAutoConfiguration;
import io.clusterboot.spring.autoconfigure.entities.ClusterEntitiesAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.metrics.ClusterMetricsAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterLocksAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import io.clusterboot.spring.autoconfigure.topics.ClusterTopicsAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Tests what a member without work, such as a lighthouse, says about another one. */
class AnyMemberAnswersTests {

	private static final String TEXT = "../a,b;<i>%2F~41\\ \u00fc";

	private static final CountDownLatch release = new CountDownLatch(1);

	private static AnnotationConfigApplicationContext worker;

	private static AnnotationConfigApplicationContext viewer;

	private static ManagementService service;

	@BeforeAll
	static void startMembers() {
		worker = start("clusterboot.cache.names=eu/prices", Caching.class, SlowDoor.class, Sensor.class, Sensors.class,
				Node.class);
		viewer = start("clusterboot.seed-nodes=" + address(worker), Node.class);
		service = new ManagementService(viewer.getBeanProvider(ClusterEndpoint.class), false, true);
		await().untilAsserted(() -> assertThat(viewer.getBean(Cluster.class).state().members()).hasSize(2)
			.allMatch((member) -> member.status() == MemberStatus.UP));
	}

	@AfterAll
	static void stopMembers() {
		release.countDown();
		viewer.close();
		worker.close();
	}

	@Test
	void theClusterPortAnswersForTheEntities() {
		ManagementService service = new ManagementService(viewer.getBeanProvider(ClusterEndpoint.class), false, true);
		assertThat(service.handle("{ \"path\": \"entities\" }".getBytes(StandardCharsets.UTF_8)))
			.succeedsWithin(Patience.LIMIT)
			.satisfies((answer) -> assertThat(JsonMapper.shared().readTree(answer).path("body").has("hosts")).isTrue());
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void showsTheProblemsOfAnotherMemberUntilTheyEnd() {
		List<Problem> problems = new CopyOnWriteArrayList<>(
				Collections.nCopies(1000, new Problem(Problem.Type.SLOW_WORK, "x".repeat(5000))));
		problems.add(new Problem(Problem.Type.STUCK_WORK, "a\tb\nc"));
		NodeServices.of(worker.getBean(Cluster.class)).problems().add(() -> problems);
		await().untilAsserted(() -> assertThat(read("").path("problems")).hasSize(10));
		assertThat(read("").at("/problems/0")).hasToString("""
				{"type":"stuck-work","member":"%s","message":"a\\\\tb\\\\nc"}""".formatted(address(worker)));
		assertThat(worker.getBean(ClusterEndpoint.class).cluster().problems()).hasSize(1001);
		MeterRegistry meters = new SimpleMeterRegistry();
		worker.getBeanProvider(MeterBinder.class).forEach((binder) -> binder.bindTo(meters));
		assertThat(meters.get("clusterboot.problems").tag("type", "stuck-work").gauge().value()).isOne();
		assertThat(meters.get("clusterboot.problems").tag("type", "split").gauge().value()).isZero();
		assertThat(meters.get("clusterboot.problems").tag("type", "unread-ids").gauge().value()).isZero();
		problems.clear();
		await().untilAsserted(() -> assertThat(read("").required("problems")).isEmpty());
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void hidesTheValuesThatAnotherMemberReports() {
		List<Problem> problems = new CopyOnWriteArrayList<>(
				List.of(new Problem(Problem.Type.SLOW_WORK, "The lock 'ann' is slow")));
		NodeServices.of(worker.getBean(Cluster.class)).problems().add(() -> problems);
		await().until(() -> read("").path("problems").toString().contains("'ann'")
				&& read("entities").toString().contains("tcp://ann"));
		ClusterEndpoint endpoint = viewer.getBean(ClusterEndpoint.class);
		Object hidden = HiddenValues
			.in(List.of(endpoint.cluster().problems(), new EndpointRouter(endpoint).read("entities")));
		problems.clear();
		assertThat(hidden).asString().contains("slow-work", "Sensor").doesNotContain("'ann'", "tcp://ann", TEXT);
		await().untilAsserted(() -> assertThat(read("").required("problems")).isEmpty());
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void saysWhetherACacheIsCoherentAndWhyNot() {
		await().untilAsserted(() -> assertThat(states("caches/eu~2Fprices")).containsExactly("coherent"));
		assertThat(read("caches/eu~2Fprices").path("ok").asBoolean()).isTrue();
		List<Problem> problems = new CopyOnWriteArrayList<>(List.of(new Problem(Problem.Type.SPLIT, "c:1 is outside")));
		NodeServices.of(worker.getBean(Cluster.class)).problems().add(() -> problems);
		JsonNode split = read("caches/eu~2Fprices");
		problems.clear();
		assertThat(split.toString()).contains("\"ok\":false", "is not coherent", "behind", "c:1 is outside");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void findsACacheThatIsNotSharedButCreatesNone() {
		String path = "caches/" + PathSegment.of(TEXT);
		assertThat(read(path).toString()).contains("\"ok\":false", "no member that keeps");
		assertThat(worker.getBean(CacheManager.class).getCacheNames()).doesNotContain(TEXT);
		worker.getBean(CacheManager.class).getCache(TEXT);
		assertThat(states(path)).containsExactly("unshared");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void namesTheHolderAndTheWaitersOfALock() throws Exception {
		String path = "locks/" + PathSegment.of(TEXT);
		FutureTask<Void> waiter = new FutureTask<>(() -> {
			viewer.getBean(ClusterLocks.class).acquire(TEXT, Patience.LIMIT).close();
			return null;
		});
		try (ClusterLock lock = worker.getBean(ClusterLocks.class).acquire(TEXT, Patience.LIMIT)) {
			new Thread(waiter).start();
			await().untilAsserted(() -> assertThat(states(path)).containsExactly("holds", "waits"));
			assertThat(read(path).findValuesAsString("member")).containsExactly(address(worker), address(viewer));
			assertThat(read(path).at("/members/0/detail").asString()).endsWith("token " + lock.token());
		}
		waiter.get();
		await().untilAsserted(() -> assertThat(read(path).path("answer").asString())
			.isEqualTo("The lock '" + TEXT + "' is not held. Waiting: 0"));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void findsAnEntityWithoutActivatingItOrWaitingForItsCall() {
		String path = "entities/Door/" + PathSegment.of(TEXT);
		await().untilAsserted(
				() -> assertThat(read(path).path("answer").asString()).startsWith("Door '" + TEXT + "' is inactive"));
		assertThat(read("entities").at("/hosts/0").toString()).contains("\"shards\":0", "\"activations\":0");
		Door door = viewer.getBean(ClusterEntities.class).get(Door.class, TEXT);
		CompletableFuture<Void> calls = CompletableFuture.allOf(door.open(), door.open());
		await().untilAsserted(() -> assertThat(read(path).at("/members/0/detail").asString(""))
			.matches("In .*open.* for \\d+ ms. Queued calls: 1. Shard \\d+ is served here"));
		assertThat(read(path).path("answer").asString()).endsWith("is busy on " + address(worker));
		release.countDown();
		calls.join();
		await().untilAsserted(() -> assertThat(states(path)).containsExactly("idle"));
		String neighbour = IntStream.range(0, 100_000)
			.mapToObj(String::valueOf)
			.filter((id) -> Shards.of(id) == Shards.of(TEXT))
			.findFirst()
			.orElseThrow();
		assertThat(states("entities/Door/" + neighbour)).containsExactly("inactive");
		assertThat(read("entities/Gate/1").toString()).contains("\"ok\":false", "no member that hosts");
		assertThat(read("entities/Door/" + "x".repeat(256)).toString()).contains("\"ok\":false", "255 characters");
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void namesAnIdThatKeepsFailing() {
		await().until(() -> read("entities").at("/hosts/1/failing").asInt(0) == 1);
		JsonNode hosts = read("entities").path("hosts");
		assertThat(hosts.get(0).propertyNames()).contains("shards").doesNotContain("listed", "failing", "failingIds");
		assertThat(hosts.at("/1/listed").asInt()).isEqualTo(2);
		assertThat(hosts.at("/1/failingIds")).singleElement().satisfies((failing) -> {
			assertThat(failing.path("id").asString()).isEqualTo(TEXT);
			assertThat(failing.path("failures").asInt()).isGreaterThan(1);
			assertThat(failing.path("cause").asString()).isEqualTo("IllegalStateException: tcp://ann:s3cret@a refuses");
		});
		JsonNode found = read("entities/Sensor/" + PathSegment.of(TEXT));
		assertThat(found.path("answer").asString()).isEqualTo("Sensor '" + TEXT + "' is failing on " + address(worker));
		assertThat(found.at("/members/0/detail").asString()).contains("times in a row", "tcp://ann:s3cret@a refuses");
	}

	private static List<String> states(String path) {
		return read(path).findValuesAsString("state");
	}

	private static JsonNode read(String path) {
		byte[] request = ("{ \"path\": \"" + path + "\" }").getBytes(StandardCharsets.UTF_8);
		return JsonMapper.shared().readTree(service.handle(request).join()).path("body");
	}

	private static AnnotationConfigApplicationContext start(String property, Class<?>... beans) {
		AnnotationConfigApplicationContext member = new AnnotationConfigApplicationContext();
		TestPropertyValues
			.of("clusterboot.host=127.0.0.1", "clusterboot.port=0", "management.endpoints.web.exposure.include=cluster",
					property)
			.applyTo(member);
		PatientDefaults.applyTo(member);
		member.registerBean(SimpleMeterRegistry.class);
		member.register(beans);
		member.refresh();
		return member;
	}

	private static String address(ApplicationContext member) {
		return member.getBean(Cluster.class).self().address().toString();
	}

	static class Sensors {

		@Bean
		EntityIds sensorIds() {
			return () -> List.of("sound", TEXT);
		}

	}

	@ClusterEntity(ids = "sensorIds")
	static class Sensor implements EntityLifecycle {

		@Override
		public void activate(EntityContext context) {
			if (context.id().equals(TEXT)) {
				throw new IllegalStateException("tcp://ann:s3cret@a refuses");
			}
		}

	}

	interface Door {

		CompletableFuture<String> open();

	}

	@ClusterEntity(Door.class)
	static class SlowDoor implements Door {

		@Override
		public CompletableFuture<String> open() {
			await().until(() -> release.getCount() == 0);
			return CompletableFuture.completedFuture("open");
		}

	}

	@EnableCaching
	static class Caching {

		@Bean
		CacheManager cacheManager() {
			return new ConcurrentMapCacheManager();
		}

	}

	@ImportAutoConfiguration({ SslAutoConfiguration.class, ClusterAutoConfiguration.class,
			ClusterMessagingAutoConfiguration.class, ClusterOwnershipAutoConfiguration.class,
			ClusterLocksAutoConfiguration.class, ClusterEntitiesAutoConfiguration.class,
			ClusterTopicsAutoConfiguration.class, ClusterCacheAutoConfiguration.class,
			ClusterEndpointAutoConfiguration.class, ClusterMetricsAutoConfiguration.class })
	static class Node {

	}

}
