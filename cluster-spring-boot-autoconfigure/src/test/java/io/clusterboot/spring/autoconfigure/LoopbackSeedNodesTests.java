package io.clusterboot.spring.autoconfigure;

import java.util.concurrent.CompletableFuture;

import io.clusterboot.Cluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.ContextConsumer;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the start in a pod with seed nodes on loopback. */
@Tag("slow")
class LoopbackSeedNodesTests {

	private final ApplicationContextRunner pod = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, ClusterAutoConfiguration.class))
		.withPropertyValues("clusterboot.port=0", "clusterboot.seed-nodes=localhost:1,localhost:2,localhost:3",
				"spring.main.cloud-platform=kubernetes");

	@Test
	void aDeployedApplicationDoesNotStart() {
		runOutsideATest(this.pod,
				(context) -> assertThat(context).getFailure()
					.rootCause()
					.hasMessageContainingAll("each node on KUBERNETES", "spring.main.cloud-platform=none"));
	}

	@Test
	void aDevelopmentContainerDeclaresThatItIsNoPlatform() {
		runOutsideATest(this.pod.withPropertyValues("spring.main.cloud-platform=none"),
				(context) -> assertThat(context).hasSingleBean(Cluster.class));
	}

	@Test
	void aTestRunsInAPod() {
		this.pod.run((context) -> assertThat(context).hasSingleBean(Cluster.class));
	}

	/** A test is recognized by the stack of its thread. */
	private static void runOutsideATest(ApplicationContextRunner runner,
			ContextConsumer<AssertableApplicationContext> check) {
		CompletableFuture.runAsync(() -> runner.run(check), (task) -> new Thread(task).start()).join();
	}

}
