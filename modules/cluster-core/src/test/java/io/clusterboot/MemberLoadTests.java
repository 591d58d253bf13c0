package io.clusterboot;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

/**
 * Tests for {@link MemberLoad}.
 */
class MemberLoadTests {

	private static final MemberLoad IDLE = new MemberLoad(0, 0, 0, 0);

	@Test
	void fractionsAreRoundedToThousandths() {
		assertThat(MemberLoad.of(0.1234, 0.9996, 0.5, 17.9)).isEqualTo(new MemberLoad(123, 1000, 500, 17));
	}

	@Test
	void measurementsOutOfRangeAreClamped() {
		assertThat(MemberLoad.of(-1, 2, Double.NaN, -5)).isEqualTo(new MemberLoad(0, 1000, 0, 0));
		assertThat(MemberLoad.of(0, 0, 0, 1e18)).isEqualTo(new MemberLoad(0, 0, 0, MemberLoad.MAX_QUEUE_DELAY_MICROS));
		assertThat(MemberLoad.of(0, 0, 0, Double.NaN)).isEqualTo(IDLE);
	}

	@Test
	void constructorRejectsValuesOutOfRange() {
		assertThatIllegalArgumentException().isThrownBy(() -> new MemberLoad(1001, 0, 0, 0));
		assertThatIllegalArgumentException().isThrownBy(() -> new MemberLoad(0, -1, 0, 0));
		assertThatIllegalArgumentException().isThrownBy(() -> new MemberLoad(0, 0, 1001, 0));
		assertThatIllegalArgumentException()
			.isThrownBy(() -> new MemberLoad(0, 0, 0, MemberLoad.MAX_QUEUE_DELAY_MICROS + 1));
	}

	@Test
	void spareCapacityIsTheMeanOfHeapProcessorsAndQueue() {
		assertThat(IDLE.spare()).isEqualTo(1);
		assertThat(new MemberLoad(1000, 1000, 1000, MemberLoad.MAX_QUEUE_DELAY_MICROS).spare()).isZero();
		assertThat(new MemberLoad(600, 0, 0, 0).spare()).isCloseTo(0.8, within(1e-9));
		assertThat(new MemberLoad(0, 300, 900, 0).spare()).isCloseTo(0.7, within(1e-9));
		assertThat(new MemberLoad(0, 0, 0, 50_000).spare()).isCloseTo(5.0 / 6, within(1e-9));
	}

	@Test
	void differsWhenAFractionChangesByFivePercentagePoints() {
		MemberLoad sample = new MemberLoad(500, 500, 500, 0);
		assertThat(sample.differsFrom(sample)).isFalse();
		assertThat(sample.differsFrom(new MemberLoad(549, 451, 549, 0))).isFalse();
		assertThat(sample.differsFrom(new MemberLoad(550, 500, 500, 0))).isTrue();
		assertThat(sample.differsFrom(new MemberLoad(500, 450, 500, 0))).isTrue();
		assertThat(sample.differsFrom(new MemberLoad(500, 500, 550, 0))).isTrue();
	}

	@Test
	void differsWhenTheQueueDelayDoublesAndExceedsOneMillisecond() {
		assertThat(delay(500).differsFrom(delay(1000))).isFalse();
		assertThat(delay(500).differsFrom(delay(1001))).isTrue();
		assertThat(delay(10_000).differsFrom(delay(19_999))).isFalse();
		assertThat(delay(10_000).differsFrom(delay(20_000))).isTrue();
		assertThat(delay(20_000).differsFrom(delay(10_000))).isTrue();
	}

	private static MemberLoad delay(int micros) {
		return new MemberLoad(0, 0, 0, micros);
	}

}
