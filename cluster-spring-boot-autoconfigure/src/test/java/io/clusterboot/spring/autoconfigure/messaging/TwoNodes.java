package io.clusterboot.spring.autoconfigure.messaging;

import java.time.Duration;
import java.util.function.BooleanSupplier;

import io.clusterboot.Cluster;
import io.clusterboot.MemberStatus;
import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.spring.autoconfigure.ClusterAutoConfiguration;
import io.clusterboot.testsupport.Patience;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.fail;

/**
 * Runs two applications that are members of one cluster in this JVM.
 */
final class TwoNodes {

	private TwoNodes() {
	}

	/** Returns a runner for an application with messaging on a free port. */
	static ApplicationContextRunner runner() {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, JacksonAutoConfiguration.class,
					ClusterAutoConfiguration.class, ClusterMessagingAutoConfiguration.class))
			.withInitializer(PatientDefaults::applyTo)
			.withPropertyValues("clusterboot.port=0");
	}

	/** Runs both applications, and calls the consumer when both are UP. */
	static void run(ApplicationContextRunner first, ApplicationContextRunner second, Both both) {
		first.run((one) -> {
			Cluster cluster = one.getBean(Cluster.class);
			await("the first is UP", () -> up(cluster) == 1);
			second.withPropertyValues("clusterboot.seed-nodes=" + cluster.self().address()).run((two) -> {
				await("both are UP", () -> up(cluster) == 2 && up(two.getBean(Cluster.class)) == 2);
				both.accept(one, two);
			});
		});
	}

	private static long up(Cluster cluster) {
		return cluster.state().members().stream().filter((member) -> member.status() == MemberStatus.UP).count();
	}

	static void await(String what, BooleanSupplier condition) throws InterruptedException {
		long deadline = System.nanoTime() + Patience.or(Duration.ofSeconds(20)).toNanos();
		while (!condition.getAsBoolean()) {
			if (System.nanoTime() - deadline > 0) {
				fail("Not in time: " + what);
			}
			Thread.sleep(5);
		}
	}

	/** Consumes the contexts of both applications. */
	@FunctionalInterface
	interface Both {

		void accept(AssertableApplicationContext first, AssertableApplicationContext second) throws Exception;

	}

}
