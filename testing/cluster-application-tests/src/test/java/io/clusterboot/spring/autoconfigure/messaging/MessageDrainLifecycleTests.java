package io.clusterboot.spring.autoconfigure.messaging;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

import io.clusterboot.internal.feature.ShutdownStage;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.spring.ClusterListener;
import io.clusterboot.spring.ClusterTemplate;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the stage {@link ShutdownStage#MESSAGES} in an application.
 */
@ExtendWith(OutputCaptureExtension.class)
class MessageDrainLifecycleTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(20);

	private static final int MESSAGES = 50;

	private final ApplicationContextRunner sender = TwoNodes.runner();

	private final ApplicationContextRunner receiver = TwoNodes.runner()
		.withPropertyValues("clusterboot.roles=worker")
		.withUserConfiguration(Worker.class);

	@Test
	void handlesAllMessagesThatWereSentBeforeShutdown() {
		TwoNodes.run(this.sender, this.receiver, (first, second) -> {
			Slow slow = second.getBean(Slow.class);
			CompletableFuture<Void> closed = sendAndClose(first.getBean(ClusterTemplate.class), second::close);
			TwoNodes.await("left", () -> first.getBean(io.clusterboot.Cluster.class).state().members().size() == 1);
			assertThat(closed).isNotDone();
			assertThat(slow.handled).hasValue(0);
			slow.gate.countDown();
			assertThat(closed).succeedsWithin(Patience.LIMIT);
			assertThat(slow.handled).hasValue(MESSAGES);
		});
	}

	@Test
	@Tag("slow")
	void stopsWaitingForAListenerAfterTheShutdownTimeout(CapturedOutput output) {
		TwoNodes.run(this.sender, this.receiver.withPropertyValues("clusterboot.leave-timeout=1s"), (first, second) -> {
			CompletableFuture<Void> closed = sendAndClose(first.getBean(ClusterTemplate.class), second::close);
			assertThat(closed).succeedsWithin(TIMEOUT);
			assertThat(output).contains("Not all messages were handled within 1000 ms");
		});
	}

	@Test
	@Tag("slow")
	void doesNotWaitIfTheShutdownTimeoutIsZero(CapturedOutput output) {
		TwoNodes.run(this.sender, this.receiver.withPropertyValues("clusterboot.leave-timeout=0"), (first, second) -> {
			assertThat(sendAndClose(first.getBean(ClusterTemplate.class), second::close)).succeedsWithin(TIMEOUT);
			assertThat(output).doesNotContain("Not all messages were handled");
		});
	}

	@Test
	void isNotCreatedWithoutMessaging() {
		this.sender.withPropertyValues("clusterboot.messaging.enabled=false")
			.run((context) -> assertThat(context).doesNotHaveBean(Messenger.class)
				.doesNotHaveBean("clusterMessageDrainLifecycle"));
	}

	private static CompletableFuture<Void> sendAndClose(ClusterTemplate template, Runnable close) {
		for (int i = 0; i < MESSAGES; i++) {
			assertThat(template.anyMember("worker").send("slow", "message " + i)).succeedsWithin(Patience.LIMIT);
		}
		return CompletableFuture.runAsync(close);
	}

	@Configuration(proxyBeanMethods = false)
	static class Worker {

		@Bean
		Slow slow() {
			return new Slow();
		}

	}

	static class Slow {

		final CountDownLatch gate = new CountDownLatch(1);

		final AtomicInteger handled = new AtomicInteger();

		@ClusterListener("slow")
		void handle(String message) throws InterruptedException {
			this.gate.await();
			this.handled.incrementAndGet();
		}

	}

}
