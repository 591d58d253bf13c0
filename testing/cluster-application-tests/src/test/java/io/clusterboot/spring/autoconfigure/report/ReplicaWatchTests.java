package io.clusterboot.spring.autoconfigure.report;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import io.clusterboot.Cluster;
import io.clusterboot.internal.spring.report.ReplicaReport;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.spring.autoconfigure.actuate.ClusterEndpointAutoConfiguration;
import io.clusterboot.spring.autoconfigure.cache.ClusterCacheAutoConfiguration;
import jakarta.servlet.http.HttpServletRequest;
import io.clusterboot.spring.autoconfigure.messaging.ClusterMessagingAutoConfiguration;
import io.clusterboot.spring.autoconfigure.topics.ClusterTopicsAutoConfiguration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointAutoConfiguration;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementContextAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.servlet.autoconfigure.actuate.web.ServletManagementContextAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.tomcat.autoconfigure.servlet.TomcatServletWebServerAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.DispatcherServletAutoConfiguration;
import org.springframework.boot.webmvc.autoconfigure.WebMvcAutoConfiguration;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.web.servlet.client.RestTestClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests when a running application logs its replica report, and what its endpoint says.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class ReplicaWatchTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private final List<ConfigurableApplicationContext> members = new ArrayList<>();

	@AfterEach
	void stop() {
		Collections.reverse(this.members);
		this.members.forEach(ConfigurableApplicationContext::close);
	}

	@Test
	void logsEachItemOnceAsSoonAsThereIsASecondReplica(CapturedOutput log) {
		long others = watchingThreads();
		ConfigurableApplicationContext first = start(Shop.class, "spring.application.name=shop",
				"spring.main.web-application-type=servlet", "clusterboot.replica-report.accepted=cache:tpyo");
		RestTestClient client = RestTestClient.bindToServer()
			.baseUrl("http://127.0.0.1:" + first.getEnvironment().getProperty("local.server.port"))
			.build();
		client.get()
			.uri("/actuator/cluster/replica-report")
			.exchange()
			.expectBody()
			.json("""
					{ "open": [ { "ids": [ "cache:prices" ],
					    "consequence": "After a change on one member, the others serve the old value.",
					    "remedy": "Set `clusterboot.cache.names=prices`, and add `@EnableCaching`" } ],
					  "accepted": [], "unmatched": [ "cache:tpyo" ], "hints": [], "unseen": "%s" }"""
				.formatted(ReplicaReport.UNSEEN));

		start(Plain.class, "spring.application.name=billing");
		start(Plain.class, "spring.application.name=shop", "clusterboot.roles=lighthouse");
		await().atMost(TIMEOUT).until(() -> first.getBean(Cluster.class).state().members().size() == 3);
		assertThat(log).doesNotContain("Local to each member");
		assertThat(watchingThreads()).isEqualTo(others);

		start(Plain.class, "spring.application.name=shop");
		await().atMost(TIMEOUT).untilAsserted(() -> assertThat(log).contains("Local to each member: cache:prices."));
		client.get().uri("/login").exchange().expectStatus().isOk();
		await().atMost(TIMEOUT).untilAsserted(() -> assertThat(log).contains("Local to each member: http-sessions."));
		assertThat(log.getAll()).containsOnlyOnce("member: cache:prices").containsOnlyOnce("so far: [cache:tpyo]");
		stop();
		await().atMost(TIMEOUT).until(() -> watchingThreads() == others);
	}

	@Test
	void logsOnlyCachesIfTheOtherMemberIsAnotherApplication(CapturedOutput log) {
		start(Admin.class, "spring.application.name=admin", "clusterboot.cache.names=stock");
		start(Plain.class, "spring.application.name=shop");
		await().atMost(TIMEOUT).untilAsserted(() -> assertThat(log).contains("Local to each member: cache:prices."));
		assertThat(log).doesNotContain("replica: job:");
	}

	@Test
	void logsTheCachesOfABeanThatIsCreatedAfterTheFirstReport(CapturedOutput log) {
		ConfigurableApplicationContext first = start(LazyShop.class, "clusterboot.replica-report.accepted=cache:tpyo");
		start(Plain.class);
		await().atMost(TIMEOUT).untilAsserted(() -> assertThat(log).contains("so far: [cache:tpyo]"));
		assertThat(log).doesNotContain("Local to each member");
		first.getBean(ConcurrentMapCacheManager.class);
		await().atMost(TIMEOUT).untilAsserted(() -> assertThat(log).contains("Local to each member: cache:prices."));
	}

	@Test
	void emptyReportSaysWhatItCannotSeeAndLogsItsHints(CapturedOutput log) {
		start(Plain.class, "spring.modulith.events.republish-outstanding-events-on-restart=true",
				"clusterboot.replica-report.strict=true");
		start(Plain.class);
		await().atMost(TIMEOUT)
			.untilAsserted(() -> assertThat(log).contains("Possibly local to each member: modulith-republication.",
					"No item of the replica report is open. The report cannot see state in your own fields"));
	}

	private static long watchingThreads() {
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.filter((thread) -> thread.getName().equals("cluster-replica-report"))
			.count();
	}

	private ConfigurableApplicationContext start(Class<?> application, String... properties) {
		List<String> arguments = new ArrayList<>(List.of(properties));
		arguments.addAll(List.of("clusterboot.name=company", "server.port=0", "server.address=127.0.0.1",
				"management.endpoints.web.exposure.include=cluster"));
		if (!this.members.isEmpty()) {
			arguments.add("clusterboot.seed-nodes=" + this.members.get(0).getBean(Cluster.class).self().address());
		}
		this.members.add(new SpringApplicationBuilder(application).web(WebApplicationType.NONE)
			.run(arguments.stream().map("--"::concat).toArray(String[]::new)));
		return this.members.get(this.members.size() - 1);
	}

	@ImportAutoConfiguration({ SslAutoConfiguration.class, ClusterAutoConfiguration.class,
			ClusterCacheAutoConfiguration.class, ReplicaReportAutoConfiguration.class })
	static class Plain {

	}

	static class LazyShop extends Plain {

		@Bean
		@Lazy
		ConcurrentMapCacheManager caches() {
			return new ConcurrentMapCacheManager("prices");
		}

	}

	@EnableCaching
	@EnableScheduling
	@ImportAutoConfiguration({ ClusterMessagingAutoConfiguration.class, ClusterTopicsAutoConfiguration.class })
	static class Admin extends Plain {

		@Bean
		ConcurrentMapCacheManager caches() {
			return new ConcurrentMapCacheManager("prices", "stock");
		}

		@Scheduled(cron = "0 0 2 29 2 *")
		void cleanUp() {
		}

	}

	@RestController
	@ImportAutoConfiguration({ TomcatServletWebServerAutoConfiguration.class, DispatcherServletAutoConfiguration.class,
			WebMvcAutoConfiguration.class, JacksonAutoConfiguration.class, EndpointAutoConfiguration.class,
			WebEndpointAutoConfiguration.class, ManagementContextAutoConfiguration.class,
			ServletManagementContextAutoConfiguration.class, ClusterEndpointAutoConfiguration.class })
	static class Shop extends Plain {

		@Bean
		ConcurrentMapCacheManager caches() {
			return new ConcurrentMapCacheManager("prices");
		}

		@GetMapping("/login")
		String login(HttpServletRequest request) {
			return request.getSession().getId();
		}

	}

}
