package io.clusterboot.gateway;

import java.time.Duration;
import java.util.List;

import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.gateway.server.mvc.handler.GatewayServerResponse;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.ServerRequest;
import org.springframework.web.servlet.function.ServerResponse;

import static io.clusterboot.gateway.Gateways.admitted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.springframework.cloud.gateway.server.mvc.filter.Bucket4jFilterFunctions.rateLimit;
import static org.springframework.cloud.gateway.server.mvc.handler.GatewayRouterFunctions.route;

/**
 * Spring Cloud Gateway for Web MVC, whose application chooses the whole key.
 */
@Tag("long")
@ExtendWith(OutputCaptureExtension.class)
class WebMvcGatewayTests {

	private static final String WARNING = "[messaging.rate-limit-differs]";

	private static final List<String> PROPERTIES = List.of("spring.main.web-application-type=servlet",
			"spring.cloud.gateway.server.webflux.enabled=false",
			"spring.cloud.gateway.server.webflux.redis.enabled=false");

	@AutoClose
	private final Gateways gateways = new Gateways();

	@Test
	void twoMembersShareALimitAndWarnOfTwoLimitsForOneKey(CapturedOutput output) {
		ApplicationContext one = this.gateways.start(PROPERTIES, Application.class);
		ApplicationContext two = this.gateways.start(PROPERTIES, Application.class);
		assertThat(admitted(one, "/api", "ann", 1)).isEqualTo(1);
		assertThat(admitted(one, "/login", "ann", 1) + admitted(two, "/login", "ann", 20)).isEqualTo(2);
		assertThat(output).doesNotContain(WARNING);

		await().atMost(Patience.LIMIT).until(() -> {
			admitted(one, "/reset", "ann", 1);
			return output.getAll().contains(WARNING);
		});
		assertThat(output).containsSubsequence("capacity 100", "instead of", "capacity 3", "Bucket4jFilterFunctions");
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		@Bean
		RouterFunction<ServerResponse> login() {
			return route("login").GET("/login", Application::accounts)
				.filter(rateLimit(2, Duration.ofHours(1), (request) -> "login-2-per-hour:" + client(request)))
				.build();
		}

		@Bean
		RouterFunction<ServerResponse> api() {
			return route("api").GET("/api", Application::accounts)
				.filter(rateLimit(100, Duration.ofDays(100), Application::client))
				.build();
		}

		@Bean
		RouterFunction<ServerResponse> reset() {
			return route("reset").GET("/reset", Application::accounts)
				.filter(rateLimit(3, Duration.ofDays(100), Application::client))
				.build();
		}

		private static String client(ServerRequest request) {
			return request.headers().firstHeader("X-Key");
		}

		private static ServerResponse accounts(ServerRequest request) {
			return GatewayServerResponse.ok().body(request.path());
		}

	}

}
