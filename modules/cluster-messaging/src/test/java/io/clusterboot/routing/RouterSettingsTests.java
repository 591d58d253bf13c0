package io.clusterboot.routing;

import java.time.Duration;
import java.util.function.Function;

import io.clusterboot.InvalidSettingException;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link RouterSettings}.
 */
class RouterSettingsTests {

	private static final RouterSettings VALID = RouterFixture.settings(RoutingStrategy.ROUND_ROBIN);

	@Test
	void usesTheDocumentedDefaults() {
		assertThat(VALID.locality()).isEqualTo(Locality.ANY);
		assertThat(VALID.weaklyUp()).isFalse();
		assertThat(VALID.awaitMembers()).isEqualTo(Duration.ofSeconds(5));
		assertThat(VALID.slowStart()).isEqualTo(Duration.ofSeconds(10));
		assertThat(VALID.tailChoppingInterval()).isEqualTo(Duration.ofMillis(100));
		assertThat(VALID.retries()).isZero();
		assertThat(VALID.pool()).isNull();
	}

	@Test
	void theFailureNamesThePropertyThatIsOutOfRange() {
		assertRejects("handler", (ignored) -> RouterSettings.builder("quotes", RoutingStrategy.RANDOM, " ").build());
		assertRejects("await-members", (valid) -> valid.toBuilder().awaitMembers(Duration.ofSeconds(61)).build());
		assertRejects("await-members", (valid) -> valid.toBuilder().awaitMembers(Duration.ofMillis(-1)).build());
		assertRejects("retries", (valid) -> valid.toBuilder().retries(11).build());
		assertRejects("retries", (valid) -> valid.toBuilder().retries(-1).build());
		assertRejects("slow-start", (valid) -> valid.toBuilder().slowStart(Duration.ofMinutes(11)).build());
		assertRejects("tail-chopping.interval",
				(valid) -> valid.toBuilder().tailChoppingInterval(Duration.ZERO).build());
		assertRejects("pool.max-per-node", (valid) -> valid.toBuilder().pool(new PoolSettings(0, 10)).build());
		assertRejects("pool.max-per-node", (valid) -> valid.toBuilder().pool(new PoolSettings(1001, 10)).build());
		assertRejects("pool.max-total", (valid) -> valid.toBuilder().pool(new PoolSettings(1, 0)).build());
		assertRejects("pool.max-total", (valid) -> valid.toBuilder().pool(new PoolSettings(1, 1001)).build());
	}

	@Test
	void acceptsTheLimitsOfTheRanges() {
		assertThat(VALID.toBuilder()
			.retries(10)
			.awaitMembers(Duration.ofMinutes(1))
			.pool(new PoolSettings(1000, 1000))
			.build())
			.isEqualTo(VALID.toBuilder()
				.pool(new PoolSettings(1000, 1000))
				.awaitMembers(Duration.ofSeconds(60))
				.retries(10)
				.build());
	}

	private static void assertRejects(String property, Function<RouterSettings, RouterSettings> change) {
		assertThatExceptionOfType(InvalidSettingException.class).isThrownBy(() -> change.apply(VALID))
			.satisfies((ex) -> assertThat(ex.property()).isEqualTo("clusterboot.routers.quotes." + property));
	}

}
