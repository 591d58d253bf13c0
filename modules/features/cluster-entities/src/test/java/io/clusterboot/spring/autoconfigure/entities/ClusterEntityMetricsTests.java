package io.clusterboot.spring.autoconfigure.entities;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import io.clusterboot.internal.entities.protocol.EntityStatistics;
import io.clusterboot.internal.spring.entities.HostedEntities;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.search.Search;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/** Tests for {@link ClusterEntityMetrics}. Alerts rely on the names and the tags. */
class ClusterEntityMetricsTests {

	private final MeterRegistry registry = new SimpleMeterRegistry();

	private final HostedEntities entities = mock();

	@Test
	void eachFigureOfEachTypeHasAMeter() {
		given(this.entities.typeNames()).willReturn(List.of("Auction", "Room"));
		new ClusterEntityMetrics(this.entities).bindTo(this.registry);
		given(this.entities.statistics())
			.willReturn(List.of(new EntityStatistics("Room", 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, null)));
		assertThat(values("Auction").values()).hasSize(10).containsOnly(0.0);
		assertThat(values("Room"))
			.isEqualTo(Map.of("clusterboot.entity.shards GAUGE", 1.0, "clusterboot.entity.instances GAUGE", 2.0,
					"clusterboot.entity.queued GAUGE", 3.0, "clusterboot.entity.activations COUNTER", 4.0,
					"clusterboot.entity.passivations COUNTER", 5.0, "clusterboot.entity.discards COUNTER", 6.0,
					"clusterboot.entity.rejections COUNTER", 7.0, "clusterboot.entity.shards.moved COUNTER", 8.0,
					"clusterboot.entity.shards.lost COUNTER", 9.0, "clusterboot.entity.timers.dropped COUNTER", 10.0));
	}

	@Test
	void typeThatIsAlwaysOnAlsoCountsItsListedAndFailingIds() {
		given(this.entities.typeNames()).willReturn(List.of("Device"));
		given(this.entities.isAlwaysOn("Device")).willReturn(true);
		new ClusterEntityMetrics(this.entities).bindTo(this.registry);
		assertThat(values("Device").values()).hasSize(12).containsOnly(0.0);
		given(this.entities.statistics()).willReturn(List.of(new EntityStatistics("Device", 1, 2, 3, 4, 5, 6, 7, 8, 9,
				10, new EntityStatistics.Listed(12, 11, List.of()))));
		assertThat(values("Device")).containsEntry("clusterboot.entity.listed GAUGE", 12.0)
			.containsEntry("clusterboot.entity.failing GAUGE", 11.0);
	}

	@Test
	void typeWithAScheduleAlsoCountsTheRunsThatWentWrong() {
		given(this.entities.typeNames()).willReturn(List.of("Tenant"));
		given(this.entities.isScheduled("Tenant")).willReturn(true);
		new ClusterEntityMetrics(this.entities).bindTo(this.registry);
		given(this.entities.statistics()).willReturn(List
			.of(new EntityStatistics("Tenant", 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, null, new EntityStatistics.Runs(11, null,
					new EntityStatistics.Missed(12, ""), new EntityStatistics.Missed(13, "")))));
		assertThat(values("Tenant")).containsEntry("clusterboot.entity.runs.failed COUNTER", 11.0)
			.containsEntry("clusterboot.entity.runs.skipped COUNTER", 12.0)
			.containsEntry("clusterboot.entity.runs.lost COUNTER", 13.0);
	}

	private Map<String, Double> values(String type) {
		return Search.in(this.registry)
			.tag("type", type)
			.meters()
			.stream()
			.collect(Collectors.toMap((meter) -> meter.getId().getName() + " " + meter.getId().getType(),
					(meter) -> meter.measure().iterator().next().getValue()));
	}

}
