package io.clusterboot.spring.autoconfigure.messaging;

import java.time.Duration;

import io.clusterboot.spring.ClusterListener;
import io.clusterboot.spring.ClusterTemplate;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests {@link ClusterListener @ClusterListener} methods on virtual threads. If the JDK
 * of the build is too old for them, CI runs this class with another one.
 */
class VirtualThreadListenerTests {

	private static final Duration TIMEOUT = Patience.LIMIT;

	private final ApplicationContextRunner node = TwoNodes.runner().withPropertyValues("clusterboot.roles=shop");

	@Test
	@EnabledForJreRange(min = JRE.JAVA_21)
	void usesVirtualThreadsIfEnabled() {
		this.node.withPropertyValues("spring.threads.virtual.enabled=true")
			.withUserConfiguration(Threads.class)
			.run((context) -> assertThat(
					context.getBean(ClusterTemplate.class).anyMember("shop").ask("thread", "x", String.class))
				.succeedsWithin(TIMEOUT)
				.asString()
				.startsWith("VirtualThread"));
	}

	@Configuration(proxyBeanMethods = false)
	static class Threads {

		@ClusterListener("thread")
		String thread(String text) {
			return Thread.currentThread().toString();
		}

	}

}
