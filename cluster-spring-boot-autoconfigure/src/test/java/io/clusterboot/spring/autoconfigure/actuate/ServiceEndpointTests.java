package io.clusterboot.spring.autoconfigure.actuate;

import java.nio.charset.StandardCharsets;

import io.clusterboot.Cluster;
import io.clusterboot.spring.ClusterListener;
import io.clusterboot.spring.ClusterTemplate;
import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.health.ClusterHealthIndicator;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import io.clusterboot.spring.autoconfigure.report.ReplicaReportAutoConfiguration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.awaitility.Awaitility.await;

/** Tests what a front end shows of a real worker, and of its absence. */
@Tag("slow")
class ServiceEndpointTests {

	@Test
	void showsAWorkerAndThenThatMessagesFailWithoutIt() {
		try (AnnotationConfigApplicationContext web = start(Node.class, "spring.application.name=shop")) {
			try (AnnotationConfigApplicationContext worker = start(Worker.class, "spring.application.name=billing",
					"spring.application.version=2.1", "clusterboot.roles=worker",
					"clusterboot.seed-nodes=" + address(web))) {
				await().untilAsserted(() -> assertThat(read(web, "services").toString()).isEqualToIgnoringWhitespace(
						"""
								{ "applications": [
								    { "name": "billing", "members": [ { "address": "%1$s", "version": "2.1", "state": "up", "handlersKnown": true } ] },
								    { "name": "shop", "members": [ { "address": "%2$s", "state": "up", "handlersKnown": true } ] } ],
								  "services": [ { "handlers": [ { "name": "bill", "kind": "listener" } ],
								    "available": ["%1$s"], "waiting": [], "unavailable": [] } ] }"""
							.formatted(address(worker), address(web))));
			}
			await().untilAsserted(() -> assertThat(read(web, "services").required("services")).isEmpty());
			assertThat(read(web, "").required("problems")).isEmpty();
			assertThatRuntimeException()
				.isThrownBy(() -> web.getBean(ClusterTemplate.class).anyMember("worker").send("bill", "17").join());
			await().untilAsserted(
					() -> assertThat(read(web, "").path("problems").toString()).contains("no-routee", "bill"));
			assertThat(new ClusterHealthIndicator(web.getBean(Cluster.class)).health().getStatus())
				.isEqualTo(Status.UP);
		}
	}

	private static JsonNode read(ApplicationContext member, String path) {
		ManagementService service = new ManagementService(member.getBeanProvider(ClusterEndpoint.class), false, false);
		byte[] request = ("{ \"path\": \"" + path + "\" }").getBytes(StandardCharsets.UTF_8);
		return JsonMapper.shared().readTree(service.handle(request).join()).path("body");
	}

	private static AnnotationConfigApplicationContext start(Class<?> application, String... properties) {
		AnnotationConfigApplicationContext member = new AnnotationConfigApplicationContext();
		TestPropertyValues.of(properties)
			.and("clusterboot.name=shop", "clusterboot.host=127.0.0.1", "clusterboot.port=0",
					"management.endpoints.web.exposure.include=cluster")
			.applyTo(member);
		PatientDefaults.applyTo(member);
		member.register(application);
		member.refresh();
		return member;
	}

	private static String address(ApplicationContext member) {
		return member.getBean(Cluster.class).self().address().toString();
	}

	@ImportAutoConfiguration({ SslAutoConfiguration.class, ClusterAutoConfiguration.class,
			ClusterMessagingAutoConfiguration.class, ClusterOwnershipAutoConfiguration.class,
			ReplicaReportAutoConfiguration.class, ClusterEndpointAutoConfiguration.class })
	static class Node {

	}

	static class Worker extends Node {

		@ClusterListener("bill")
		String bill(String order) {
			return order;
		}

	}

}
