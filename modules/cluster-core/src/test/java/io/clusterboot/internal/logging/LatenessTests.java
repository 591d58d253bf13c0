package io.clusterboot.internal.logging;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Lateness}.
 */
class LatenessTests {

	private final AtomicLong now = new AtomicLong(-5000);

	private final Lateness lateness = new Lateness(this.now::get);

	@Test
	void keepsTheAdviceAfterAUsualDelay() {
		this.lateness.record(499);
		assertThat(this.lateness.explainOr("Check the firewall")).isEqualTo("Check the firewall");
	}

	@Test
	void replacesTheAdviceWithTheLongestDelay() {
		this.lateness.record(1200);
		this.lateness.record(700);
		assertThat(this.lateness.explainOr("Check the firewall"))
			.startsWith("This process was itself up to 1200 ms late")
			.doesNotContain("firewall");
	}

	@Test
	void aTestFromNowOnSeesOnlyLaterDelaysForTwentySeconds() {
		this.lateness.record(1200);
		BooleanSupplier late = this.lateness.fromNowOn();
		assertThat(late.getAsBoolean()).isFalse();
		this.now.addAndGet(1);
		this.lateness.record(1200);
		this.now.addAndGet(19_999);
		assertThat(late.getAsBoolean()).isTrue();
		this.now.addAndGet(1);
		assertThat(late.getAsBoolean()).isFalse();
	}

	@Test
	void remembersADelayForTenToTwentySeconds() {
		this.now.addAndGet(9999);
		this.lateness.record(1200);
		this.now.addAndGet(10_000);
		assertThat(this.lateness.recentMs()).isEqualTo(1200);
		this.now.addAndGet(1);
		assertThat(this.lateness.recentMs()).isZero();
		this.lateness.record(800);
		this.now.addAndGet(20_000);
		assertThat(this.lateness.recentMs()).isZero();
	}

}
