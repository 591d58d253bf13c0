package io.clusterboot.sample.page;

import java.time.Duration;
import java.util.List;

import io.clusterboot.Cluster;
import io.clusterboot.sample.SampleApplication;
import io.clusterboot.sample.page.TrafficController.Traffic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

class TrafficControllerTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(20);

	@Test
	@Tag("long")
	void returnsTheMessagesThatTwoMembersSendEachOther() {
		try (ConfigurableApplicationContext one = start("");
				ConfigurableApplicationContext other = start(address(one))) {
			await().atMost(TIMEOUT).until(() -> one.getBean(Cluster.class).state().members().size() == 2);
			TrafficController controller = one.getBean(TrafficController.class);
			await().atMost(TIMEOUT)
				.untilAsserted(() -> assertThat(controller.traffic().join()).extracting(Traffic::from, Traffic::to)
					.containsExactlyInAnyOrder(tuple(address(one), address(other)),
							tuple(address(other), address(one))));
			assertThat(controller.traffic().join())
				.allSatisfy((traffic) -> assertThat(traffic.messages()).isPositive());
		}
	}

	@Test
	@Tag("slow")
	void returnsNothingOutsideACluster() {
		try (ConfigurableApplicationContext context = start("")) {
			context.getBean(Cluster.class).leave().join();
			assertThat(context.getBean(TrafficController.class).traffic()).succeedsWithin(TIMEOUT).isEqualTo(List.of());
		}
	}

	private static ConfigurableApplicationContext start(String seedNodes) {
		return SpringApplication.run(SampleApplication.class, "--server.port=0", "--clusterboot.port=0",
				"--clusterboot.shutdown-delay=0s", "--clusterboot.seed-nodes=" + seedNodes);
	}

	private static String address(ConfigurableApplicationContext context) {
		return context.getBean(Cluster.class).self().address().toString();
	}

}
