package io.clusterboot.benchmarks.entities;

import io.clusterboot.benchmarks.local.Output;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs each part briefly, and checks the figures that do not depend on the machine. */
@Tag("long")
@Tag("turn-entities")
class EntityHeapCommandTests {

	@Test
	void idleEntityCostsUpTo500BytesBeyondItsBean() {
		assertThat(heap("idleBytesBeyondBean", "--part=idle").asLong()).isBetween(50L, 500L);
	}

	@Test
	void heapStopsGrowingAtTheLimitOfInstances() {
		JsonNode heap = heap("addedHeapKib", "--part=ids", "--calls=500000");
		assertThat(heap.get(9).asLong() - heap.get(2).asLong()).isLessThan(5 * 1024);
	}

	@Test
	void floodedEntityRejectsCalls() {
		assertThat(heap("rejected", "--part=flood", "--calls=50000").asInt()).isPositive();
	}

	private static JsonNode heap(String field, String... arguments) {
		return Output.of(new EntityHeapCommand(), field, arguments).get(0).path(field);
	}

}
