package io.clusterboot.internal.runtime;

import io.clusterboot.NodeAddress;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Incarnations}.
 */
class IncarnationsTests {

	private static final NodeAddress ADDRESS = new NodeAddress("incarnations", 7946);

	@Test
	void theFormerUserOfAnAddressEndedBeforeThisProcessStarted() {
		assertThat(Incarnations.previousProcessGoneFor(new NodeAddress("never-used", 1))).isPositive();
	}

	@Test
	void thisProcessMayHaveJustCeasedToUseAnAddress() {
		Incarnations.next(ADDRESS, 0);
		assertThat(Incarnations.previousProcessGoneFor(ADDRESS)).isZero();
	}

	@Test
	void eachIncarnationIsHigherThanTheOneBeforeAndThanTheFloor() {
		long first = Incarnations.next(ADDRESS, 0);
		long second = Incarnations.next(ADDRESS, 0);
		assertThat(second).isGreaterThan(first);
		long floor = second + 65_536;
		assertThat(Incarnations.next(ADDRESS, floor)).isGreaterThan(floor);
	}

}
