package io.clusterboot.benchmarks.entities;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs each part briefly, and checks the figures that do not depend on the machine. */
@Tag("long")
@Tag("turn-entities")
class EntitiesCommandTests {

	@Test
	void comparesBothLevelsWithTheirBaselines() {
		assertThat(run("ratio", "--part rate --warmup-rounds 0 --rounds 3 --millis 50 --ids 500"))
			.allSatisfy((line) -> assertThat(line.at("/ratio/mean").asDouble()).isPositive())
			.extracting((line) -> line.path("system").asString() + "/" + line.path("baseline").asString())
			.containsExactly("engine/ask", "engine/pekko", "engine/hazelcast", "spring/ask", "spring/exchange",
					"spring/pekko", "spring/hazelcast");
	}

	@Test
	void measuresLocksWithAndWithoutShards() {
		assertThat(run("lock_p50_nanos", "--part locks --repetitions 3").get(0).path("at").propertyNames())
			.containsExactly("0", "4096");
	}

	@Test
	void idleEntityCostsUpTo500BytesBeyondItsBean() {
		JsonNode line = run("idle_bytes_beyond_bean", "--part growth --system spring --repetitions 3").get(0);
		assertThat(line.at("/at/100000/median").asLong()).isBetween(50L, 500L);
	}

	@Test
	void heapStopsGrowingAtTheLimitOfInstances() {
		JsonNode heap = run("distinct_ids", "--part ids --system engine --calls 500000").get(0).path("addedHeapKib");
		assertThat(heap.get(9).asLong() - heap.get(2).asLong()).isLessThan(5 * 1024);
	}

	@Test
	void floodedEntityRejectsCalls() {
		assertThat(run("flood", "--part flood --calls 50000").get(0).path("rejected").asInt()).isPositive();
	}

	private static List<JsonNode> run(String measure, String arguments) {
		StringWriter out = new StringWriter();
		assertThat(new CommandLine(new EntitiesCommand()).setOut(new PrintWriter(out)).execute(arguments.split(" ")))
			.isZero();
		return out.toString()
			.lines()
			.map(JsonMapper.shared()::readTree)
			.filter((line) -> line.path("measure").asString().equals(measure))
			.toList();
	}

}
