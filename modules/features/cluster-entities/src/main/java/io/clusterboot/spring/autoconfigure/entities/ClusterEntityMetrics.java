package io.clusterboot.spring.autoconfigure.entities;

import java.util.Objects;
import java.util.function.ToDoubleFunction;

import io.clusterboot.internal.entities.protocol.EntityStatistics;
import io.clusterboot.internal.entities.protocol.EntityStatistics.Listed;
import io.clusterboot.internal.entities.protocol.EntityStatistics.Runs;
import io.clusterboot.internal.spring.entities.HostedEntities;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

/**
 * {@link MeterBinder} for the entities that this node hosts. The only tag is the type,
 * because callers choose the ids.
 */
final class ClusterEntityMetrics implements MeterBinder {

	private static final String PREFIX = "clusterboot.entity.";

	private final HostedEntities entities;

	ClusterEntityMetrics(HostedEntities entities) {
		this.entities = entities;
	}

	@Override
	public void bindTo(MeterRegistry registry) {
		this.entities.typeNames().forEach((type) -> new Meters(registry, this.entities, type).register());
	}

	private record Meters(MeterRegistry registry, HostedEntities entities, String type) {

		void register() {
			gauge("shards", EntityStatistics::shards, "Shards that this member holds");
			gauge("instances", EntityStatistics::entities, "Entities in the memory of this member");
			gauge("queued", EntityStatistics::queued, "Calls and timers that wait in mailboxes");
			counter("activations", EntityStatistics::activations, "Instances that were activated");
			counter("passivations", EntityStatistics::passivations, "Instances that were passivated");
			counter("discards", EntityStatistics::discards, "Instances that ended after a failure");
			counter("rejections", EntityStatistics::rejections,
					"Calls that found no room, or whose time ended in a mailbox");
			counter("shards.moved", EntityStatistics::shardsMoved, "Shards that this member has released in order");
			counter("shards.lost", EntityStatistics::shardsLost,
					"Shards whose entities were interrupted and discarded");
			counter("timers.dropped", EntityStatistics::timersDropped, "Timers whose instance ended before they ran");
			if (this.entities.isAlwaysOn(this.type)) {
				gauge("listed", ofList(Listed::ids), "Ids that are always on, in the shards of this member");
				gauge("failing", ofList(Listed::failing), "Listed ids that have failed at least twice in a row");
			}
			if (this.entities.isScheduled(this.type)) {
				counter("runs.failed", ofRuns(Runs::failed), "Scheduled runs that have failed");
				counter("runs.skipped", ofRuns((runs) -> runs.skipped().count()),
						"Cron runs that could not start before the next one was due");
				counter("runs.lost", ofRuns((runs) -> runs.lost().count()),
						"Cron runs that may not have taken place, as after a crash");
			}
		}

		/** A type whose schedules are all disabled has no runs. */
		private static ToDoubleFunction<EntityStatistics> ofRuns(ToDoubleFunction<Runs> value) {
			return (statistics) -> (statistics.runs() != null) ? value.applyAsDouble(statistics.runs()) : 0;
		}

		private static ToDoubleFunction<EntityStatistics> ofList(ToDoubleFunction<Listed> value) {
			return (statistics) -> value.applyAsDouble(Objects.requireNonNull(statistics.listed()));
		}

		private void gauge(String name, ToDoubleFunction<EntityStatistics> value, String description) {
			Gauge.builder(PREFIX + name, this.entities, reading(value))
				.description(description)
				.tag("type", this.type)
				.register(this.registry);
		}

		private void counter(String name, ToDoubleFunction<EntityStatistics> value, String description) {
			FunctionCounter.builder(PREFIX + name, this.entities, reading(value))
				.description(description)
				.tag("type", this.type)
				.register(this.registry);
		}

		/** Each value is 0 until this node starts to host the type. */
		private ToDoubleFunction<HostedEntities> reading(ToDoubleFunction<EntityStatistics> value) {
			return (hosted) -> hosted.statistics()
				.stream()
				.filter((statistics) -> statistics.type().equals(this.type))
				.mapToDouble(value)
				.sum();
		}

	}

}
