package io.clusterboot.benchmarks.statistics;

import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link MedianRange}.
 */
class MedianRangeTests {

	@Test
	void medianOfAnOddNumberIsTheMiddleValue() {
		assertThat(MedianRange.of(List.of(30L, -10L, 20L))).isEqualTo(new MedianRange(-10, 20, 30));
	}

	@Test
	void medianOfAnEvenNumberIsTheMean() {
		assertThat(MedianRange.of(List.of(40L, 10L, 20L, 31L))).isEqualTo(new MedianRange(10, 26, 40));
	}

	@Test
	void aSingleValueIsMinimumMedianAndMaximum() {
		assertThat(MedianRange.of(List.of(7L))).isEqualTo(new MedianRange(7, 7, 7));
	}

}
