package io.clusterboot.sample;

import java.time.Duration;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.http.HttpStatus;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests the tour outside the demo, as in a deployment.
 */
@SpringBootTest(properties = { "clusterboot.host=127.0.0.1", "clusterboot.port=0", "clusterboot.seed-nodes=",
		"clusterboot.shutdown-delay=0s" })
@ActiveProfiles("tour")
@AutoConfigureMockMvc
@DirtiesContext
@Tag("slow")
class TourTests {

	@Autowired
	private MockMvcTester mvc;

	@Test
	void singleNodeRunsAllWorkers() {
		await().atMost(Duration.ofMinutes(2))
			.untilAsserted(() -> assertThat(this.mvc.get().uri("/tour/workers")).bodyJson()
				.extractingPath("$")
				.asMap()
				.containsOnlyKeys("0", "1", "2", "3", "4", "5"));
	}

	@Test
	void hasTheCardsButNoButtonThatStopsANode() {
		assertThat(this.mvc.post().uri("/tour/limit")).hasStatusOk();
		assertThat(this.mvc.get().uri("/demo")).hasStatus(HttpStatus.NOT_FOUND);
		assertThat(this.mvc.post().uri("/demo/8080/stop").header("Origin", "http://localhost:8080"))
			.hasStatus(HttpStatus.NOT_FOUND);
	}

}
