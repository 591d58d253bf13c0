package io.clusterboot.spring.autoconfigure.metrics;

import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;

import io.clusterboot.internal.topics.DefaultClusterTopics;
import io.clusterboot.internal.topics.DefaultTopic;
import io.clusterboot.internal.topics.TopicStatistics;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.binder.BaseUnits;
import org.jspecify.annotations.Nullable;

/**
 * {@link MeterBinder} for the topics that this node opens. The limit on their number
 * bounds the only tag, and no name from another member becomes its value.
 */
final class ClusterTopicMetrics implements MeterBinder {

	private static final String PREFIX = "clusterboot.topic.";

	private final DefaultClusterTopics topics;

	ClusterTopicMetrics(DefaultClusterTopics topics) {
		this.topics = topics;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		this.topics.onOpened((topic) -> new Meters(registry, topic).register());
	}

	private record Meters(MeterRegistry registry, DefaultTopic<?> topic) {

		void register() {
			counter("published", BaseUnits.MESSAGES, TopicStatistics::published,
					"Messages that this member has published");
			counter("received", BaseUnits.MESSAGES, TopicStatistics::received, "Messages passed to the listeners");
			counter("gaps", null, TopicStatistics::gaps, "Possible losses of which the listeners were notified");
			counter("skipped", BaseUnits.MESSAGES, TopicStatistics::skipped, "Messages of unknown types");
			counter("failed", null, TopicStatistics::failed, "Calls of listeners that threw an exception");
			gauge("retained", BaseUnits.BYTES, TopicStatistics::retainedBytes,
					"Size of the published messages that this member retains");
			gauge("lagging", "members", TopicStatistics::laggingMembers,
					"Members that are too slow for this member to wait for them");
			TimeGauge
				.builder(PREFIX + "behind", this.topic, TimeUnit.MILLISECONDS,
						(opened) -> (double) opened.statistics().behind().toMillis())
				.description("Time since the listeners last had all messages")
				.tags(tags())
				.register(this.registry);
		}

		private void counter(String name, @Nullable String unit, ToDoubleFunction<TopicStatistics> value,
				String description) {
			FunctionCounter.builder(PREFIX + name, this.topic, (opened) -> value.applyAsDouble(opened.statistics()))
				.description(description)
				.baseUnit(unit)
				.tags(tags())
				.register(this.registry);
		}

		private void gauge(String name, String unit, ToDoubleFunction<TopicStatistics> value, String description) {
			Gauge.builder(PREFIX + name, this.topic, (opened) -> value.applyAsDouble(opened.statistics()))
				.description(description)
				.baseUnit(unit)
				.tags(tags())
				.register(this.registry);
		}

		private Tags tags() {
			return Tags.of("topic", this.topic.name());
		}

	}

}
