package io.clusterboot.benchmarks.replicas;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

import io.clusterboot.spring.ClusterWide;

/**
 * A large event with nested objects.
 *
 * @param item has the number of the event
 * @param lines the content
 */
@ClusterWide
record Order(Item item, List<Line> lines) {

	/** The size of a line in JSON. */
	private static final int LINE_BYTES = 160;

	/** Returns lines whose JSON has about a size. */
	static List<Line> lines(int bytes) {
		return IntStream.range(0, bytes / LINE_BYTES)
			.mapToObj((number) -> new Line(
					new Article("article-" + (10_000 + number), "A description of this article",
							List.of("tea", "green")),
					1 + number % 9, BigDecimal.valueOf(1000 + number, 2), Instant.EPOCH.plusSeconds(number)))
			.toList();
	}

	record Line(Article article, int quantity, BigDecimal price, Instant due) {
	}

	record Article(String id, String description, List<String> tags) {
	}

}
