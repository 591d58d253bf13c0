package io.clusterboot.spring.autoconfigure.messaging;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.clusterboot.Cluster;
import io.clusterboot.LoadChangedEvent;
import io.clusterboot.NodeId;
import io.clusterboot.messaging.MessageUndeliveredEvent;
import io.clusterboot.messaging.UndeliveredException.Reason;
import io.clusterboot.spring.ClusterListener;
import io.clusterboot.spring.ClusterTemplate;
import io.clusterboot.spring.autoconfigure.metrics.ClusterMessagingMetrics;
import io.clusterboot.spring.autoconfigure.metrics.ClusterMessagingMetricsAutoConfiguration;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.mockito.Mockito;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.micrometer.metrics.autoconfigure.MetricsAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the meters and events of messages.
 */
@Tag("slow")
class MessagingMetricsTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(10);

	private final SimpleMeterRegistry sender = new SimpleMeterRegistry();

	private final SimpleMeterRegistry receiver = new SimpleMeterRegistry();

	@Test
	void countsMessagesOnBothNodes() {
		TwoNodes.run(node(this.sender), node(this.receiver).withPropertyValues("clusterboot.roles=echo"),
				(one, two) -> {
					ClusterTemplate template = one.getBean(ClusterTemplate.class);
					assertThat(template.anyMember("echo").ask("echo", "x", String.class)).succeedsWithin(TIMEOUT)
						.isEqualTo("x");
					assertThat(count(this.sender, "clusterboot.messages.sent")).isEqualTo(1);
					assertThat(count(this.sender, "clusterboot.messages.received")).isEqualTo(1);
					assertThat(count(this.receiver, "clusterboot.messages.received")).isEqualTo(1);
					TwoNodes.await("the answer is counted",
							() -> count(this.receiver, "clusterboot.messages.sent") == 1);
					assertThat(this.sender.get("clusterboot.load.queue.delay").timeGauge().value()).isNotNegative();
					assertThat(this.sender.get("clusterboot.load.heap").gauge().value()).isBetween(0.0, 1.0);
				});
	}

	@Test
	void publishesAndCountsAMessageWithoutAHandler() {
		TwoNodes.run(node(this.sender), node(this.receiver), (one, two) -> {
			assertThat(one.getBean(ClusterTemplate.class)
				.member(two.getBean(Cluster.class).self().address())
				.send("nothing", "x")).succeedsWithin(TIMEOUT);
			Losses losses = two.getBean(Losses.class);
			TwoNodes.await("the loss is published", () -> losses.events.size() == 1);
			assertThat(losses.events.get(0)).satisfies((lost) -> {
				assertThat(lost.reason()).isEqualTo(Reason.NO_HANDLER);
				assertThat(lost.handler()).isEqualTo("nothing");
				assertThat(lost.from()).isEqualTo(one.getBean(Cluster.class).self());
			});
			assertThat(this.receiver.get("clusterboot.messages.undelivered")
				.tag("reason", "NO_HANDLER")
				.functionCounter()
				.count()).isEqualTo(1);
		});
	}

	@Test
	void messageToAllMembersReachesEachMemberWithTheRole() {
		ApplicationContextRunner echo = node(this.sender).withPropertyValues("clusterboot.roles=echo");
		TwoNodes.run(echo, echo, (one, two) -> {
			assertThat(one.getBean(ClusterTemplate.class).allMembers("echo").send("echo", "news"))
				.succeedsWithin(TIMEOUT);
			for (ApplicationContext node : List.of(one, two)) {
				TwoNodes.await("the message is received",
						() -> node.getBean(Echo.class).received.equals(List.of("news")));
			}
		});
	}

	@Test
	void publishesTheLoadOfOtherMembers() {
		TwoNodes.run(node(this.sender), node(this.receiver), (one, two) -> {
			NodeId other = two.getBean(Cluster.class).self();
			Loads loads = one.getBean(Loads.class);
			TwoNodes.await("the load is published",
					() -> loads.events.stream().anyMatch((event) -> event.member().id().equals(other)));
			assertThat(one.getBean(Cluster.class).state().member(other).orElseThrow().load()).isNotNull();
		});
	}

	@Test
	void metersRequireARegistryAndBackOffIfTheApplicationDefinesThem() {
		TwoNodes.runner()
			.withConfiguration(AutoConfigurations.of(ClusterMessagingMetricsAutoConfiguration.class))
			.run((context) -> assertThat(context).doesNotHaveBean(ClusterMessagingMetrics.class));
		node(this.sender).withBean("own", ClusterMessagingMetrics.class, Mockito::mock)
			.run((context) -> assertThat(context).hasSingleBean(ClusterMessagingMetrics.class));
	}

	private static ApplicationContextRunner node(SimpleMeterRegistry registry) {
		return TwoNodes.runner()
			.withConfiguration(AutoConfigurations.of(MetricsAutoConfiguration.class,
					ClusterMessagingMetricsAutoConfiguration.class))
			.withBean(MeterRegistry.class, () -> registry)
			.withUserConfiguration(Echo.class, Losses.class, Loads.class);
	}

	private static double count(SimpleMeterRegistry registry, String name) {
		return registry.get(name).functionCounter().count();
	}

	@Configuration(proxyBeanMethods = false)
	static class Echo {

		private final List<String> received = new CopyOnWriteArrayList<>();

		@ClusterListener("echo")
		String echo(String text) {
			this.received.add(text);
			return text;
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Losses {

		private final List<MessageUndeliveredEvent> events = new CopyOnWriteArrayList<>();

		@EventListener
		void onMessageUndelivered(MessageUndeliveredEvent event) {
			this.events.add(event);
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Loads {

		private final List<LoadChangedEvent> events = new CopyOnWriteArrayList<>();

		@EventListener
		void onLoadChanged(LoadChangedEvent event) {
			this.events.add(event);
		}

	}

}
