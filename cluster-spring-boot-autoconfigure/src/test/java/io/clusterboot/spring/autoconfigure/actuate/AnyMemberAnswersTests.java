package io.clusterboot.spring.autoconfigure.actuate;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import io.clusterboot.Cluster;
import io.clusterboot.MemberStatus;
import io.clusterboot.internal.runtime.Problem;
import io.clusterboot.internal.runtime.Problems;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.cache.ClusterCacheAutoConfiguration;
import io.clusterboot.spring.autoconfigure.entities.ClusterEntitiesAutoConfiguration;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.metrics.ClusterMetricsAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterLocksAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import io.clusterboot.spring.autoconfigure.topics.ClusterTopicsAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Tests what a member without work, such as a lighthouse, says about another one. */
class AnyMemberAnswersTests {

	private static AnnotationConfigApplicationContext worker;

	private static AnnotationConfigApplicationContext viewer;

	private static ManagementService service;

	@BeforeAll
	static void startMembers() {
		worker = start("clusterboot.seed-nodes=", Node.class);
		viewer = start("clusterboot.seed-nodes=" + address(worker), Node.class);
		service = new ManagementService(viewer.getBeanProvider(ClusterEndpoint.class), false);
		await().untilAsserted(() -> assertThat(viewer.getBean(Cluster.class).state().members()).hasSize(2)
			.allMatch((member) -> member.status() == MemberStatus.UP));
	}

	@AfterAll
	static void stopMembers() {
		viewer.close();
		worker.close();
	}

	@Test
	void showsTheProblemsOfAnotherMemberUntilTheyEnd() {
		List<Problem> problems = new CopyOnWriteArrayList<>(
				Collections.nCopies(1000, new Problem(Problem.Type.SLOW_WORK, "x".repeat(5000))));
		problems.add(new Problem(Problem.Type.STUCK_WORK, "a\tb\nc"));
		Problems.of(worker.getBean(Cluster.class)).add(() -> problems);
		await().untilAsserted(() -> assertThat(read("").path("problems")).hasSize(10));
		assertThat(read("").at("/problems/0")).hasToString("""
				{"type":"stuck-work","member":"%s","message":"a\\\\tb\\\\nc"}""".formatted(address(worker)));
		assertThat(worker.getBean(ClusterEndpoint.class).cluster().problems()).hasSize(1001);
		MeterRegistry meters = new SimpleMeterRegistry();
		worker.getBeanProvider(MeterBinder.class).forEach((binder) -> binder.bindTo(meters));
		assertThat(meters.get("clusterboot.problems").tag("type", "stuck-work").gauge().value()).isOne();
		assertThat(meters.get("clusterboot.problems").tag("type", "split").gauge().value()).isZero();
		problems.clear();
		await().untilAsserted(() -> assertThat(read("").required("problems")).isEmpty());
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
		member.registerBean(SimpleMeterRegistry.class);
		member.register(beans);
		member.refresh();
		return member;
	}

	private static String address(ApplicationContext member) {
		return member.getBean(Cluster.class).self().address().toString();
	}

	@ImportAutoConfiguration({ SslAutoConfiguration.class, ClusterAutoConfiguration.class,
			ClusterMessagingAutoConfiguration.class, ClusterOwnershipAutoConfiguration.class,
			ClusterLocksAutoConfiguration.class, ClusterEntitiesAutoConfiguration.class,
			ClusterTopicsAutoConfiguration.class, ClusterCacheAutoConfiguration.class,
			ClusterEndpointAutoConfiguration.class, ClusterMetricsAutoConfiguration.class })
	static class Node {

	}

}
