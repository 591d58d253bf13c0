package io.clusterboot.internal.spring.messaging;

import java.time.Duration;
import java.util.Objects;

import io.clusterboot.routing.RoutingStrategy;
import io.clusterboot.spring.ClusterExchange;
import org.junit.jupiter.api.Test;

import org.springframework.util.ReflectionUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link ExchangeSettings}.
 */
class ExchangeSettingsTests {

	private static ExchangeSettings of(String method) {
		return ExchangeSettings.of(Orders.class,
				Objects.requireNonNull(ReflectionUtils.findMethod(Orders.class, method)));
	}

	@Test
	void methodInheritsTheSettingsOfItsInterface() {
		assertThat(of("find")).isEqualTo(
				new ExchangeSettings("orders", RoutingStrategy.RANDOM, null, Duration.ofSeconds(2), true, false));
	}

	@Test
	void attributesOfAMethodOverrideThoseOfTheInterface() {
		assertThat(of("order")).isEqualTo(
				new ExchangeSettings("orders", RoutingStrategy.RANDOM, null, Duration.ofSeconds(9), false, false));
		assertThat(of("count")).isEqualTo(
				new ExchangeSettings("archive", RoutingStrategy.ADAPTIVE, null, Duration.ofSeconds(2), true, false));
		assertThat(of("routed").router()).isEqualTo("archive");
	}

	@Test
	void rejectsARouterTogetherWithARole() {
		assertThatIllegalStateException().isThrownBy(() -> of("contradicting"))
			.withMessageContaining("has a role and a strategy of its own");
	}

	@ClusterExchange(role = "orders", strategy = RoutingStrategy.RANDOM, timeout = "2s", idempotent = true)
	interface Orders {

		void find();

		@ClusterExchange(idempotent = false, timeout = "9s")
		void order();

		@ClusterExchange(role = "archive", strategy = RoutingStrategy.ADAPTIVE)
		void count();

		@ClusterExchange(router = "archive")
		void routed();

		@ClusterExchange(router = "archive", role = "archive")
		void contradicting();

	}

}
