package io.clusterboot.spring.autoconfigure.metrics;

import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.internal.topics.DefaultTopic;
import io.clusterboot.internal.topics.TopicStatistics;
import io.clusterboot.topics.ClusterTopics;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.AdditionalAnswers.answerVoid;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link ClusterTopicMetrics}. Alerts rely on the names and the tags.
 */
class ClusterTopicMetricsTests {

	private final MeterRegistry registry = new SimpleMeterRegistry();

	@Test
	@Tag("slow")
	@Tag("patient")
	void metersAppearWhenATopicIsOpened() {
		new ApplicationContextRunner().withUserConfiguration(Application.class)
			.withPropertyValues("clusterboot.port=0")
			.withBean(MeterRegistry.class, () -> this.registry)
			.run((context) -> {
				assertThat(values()).isEmpty();
				context.getBean(ClusterTopics.class).topic("prices", String.class).publish("ACME");
				assertThat(values()).hasSize(8).containsEntry("clusterboot.topic.published prices messages", 1.0);
			});
	}

	@Test
	void eachFigureHasAMeter() {
		DefaultTopic<?> topic = mock();
		given(topic.name()).willReturn("prices");
		given(topic.statistics())
			.willReturn(new TopicStatistics("prices", 9, 1, 2, 3, 4, 5, 6, 7, Duration.ofMillis(8500)));
		DefaultClusterTopics topics = mock();
		willAnswer(answerVoid((Consumer<DefaultTopic<?>> listener) -> listener.accept(topic))).given(topics)
			.onOpened(any());
		new ClusterTopicMetrics(topics).bindTo(this.registry);
		assertThat(values()).isEqualTo(Map.of("clusterboot.topic.published prices messages", 1.0,
				"clusterboot.topic.received prices messages", 2.0, "clusterboot.topic.gaps prices null", 3.0,
				"clusterboot.topic.skipped prices messages", 4.0, "clusterboot.topic.failed prices null", 5.0,
				"clusterboot.topic.retained prices bytes", 6.0, "clusterboot.topic.lagging prices members", 7.0,
				"clusterboot.topic.behind prices seconds", 8.5));
	}

	/** Returns the values by name, topic and unit. */
	private Map<String, Double> values() {
		return this.registry.getMeters()
			.stream()
			.filter((meter) -> meter.getId().getName().startsWith("clusterboot.topic."))
			// those of the observations have other tags
			.filter((meter) -> meter.getId().getTag("clusterboot.topic.name") == null)
			.collect(
					Collectors.toMap(
							(meter) -> meter.getId().getName() + " " + meter.getId().getTag("topic") + " "
									+ meter.getId().getBaseUnit(),
							(meter) -> meter.measure().iterator().next().getValue()));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
