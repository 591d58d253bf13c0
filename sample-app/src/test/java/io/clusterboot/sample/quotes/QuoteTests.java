package io.clusterboot.sample.quotes;

import java.time.Duration;

import io.clusterboot.Cluster;
import io.clusterboot.sample.SampleApplication;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpStatus;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.web.context.WebApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests the quotes of a cluster with one node.
 */
@Tag("slow")
class QuoteTests {

	@Test
	void aNodeWithTheRoleServesItsOwnQuotes() {
		try (ConfigurableApplicationContext context = start("web,pricing")) {
			assertThat(mvc(context).get().uri("/quotes/ACME")).hasStatusOk()
				.bodyJson()
				.extractingPath("$.servedBy")
				.isEqualTo(context.getBean(Cluster.class).self().address().toString());
		}
	}

	@Test
	void aNodeWithoutTheRoleServesNoQuotes() {
		try (ConfigurableApplicationContext context = start("web")) {
			assertThat(mvc(context).get().uri("/quotes/ACME")).hasStatus(HttpStatus.SERVICE_UNAVAILABLE)
				.bodyJson()
				.extractingPath("$.reason")
				.isEqualTo("NO_ROUTEE");
		}
	}

	private static ConfigurableApplicationContext start(String roles) {
		ConfigurableApplicationContext context = SpringApplication.run(SampleApplication.class, "--server.port=0",
				"--clusterboot.port=0", "--clusterboot.shutdown-delay=0s", "--clusterboot.seed-nodes=",
				"--clusterboot.roles=" + roles);
		await().atMost(Duration.ofSeconds(20)).until(() -> !context.getBean(Cluster.class).state().members().isEmpty());
		return context;
	}

	private static MockMvcTester mvc(ConfigurableApplicationContext context) {
		return MockMvcTester.from((WebApplicationContext) context);
	}

}
