package io.clusterboot.gateway;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.clusterboot.testsupport.Patience;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.distributed.proxy.AsyncProxyManager;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.gateway.filter.ratelimit.Bucket4jRateLimiter;
import org.springframework.cloud.gateway.filter.ratelimit.KeyResolver;
import org.springframework.cloud.gateway.filter.ratelimit.RateLimiter;
import org.springframework.cloud.gateway.filter.ratelimit.RedisRateLimiter;
import org.springframework.cloud.gateway.route.RouteLocator;
import org.springframework.cloud.gateway.route.builder.RouteLocatorBuilder;
import org.springframework.cloud.gateway.support.ConfigurationService;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.client.ReactorResourceFactory;

import static io.clusterboot.gateway.Gateways.admitted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.spy;

/**
 * Spring Cloud Gateway for WebFlux. Reactive Redis is on the class path, but never
 * connects.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class WebFluxGatewayTests {

	private static final String GATEWAY = "spring.cloud.gateway.server.webflux.";

	private static final String LIMIT = "args.bucket4j-rate-limiter.";

	@AutoClose
	private final Gateways gateways = new Gateways();

	private final AtomicInteger routes = new AtomicInteger();

	private final List<String> properties = new ArrayList<>();

	@Test
	void twoMembersShareTheLimitOfEachRoute(CapturedOutput output) {
		route("api", 100).route("login", 2).route("reset", 2);
		ApplicationContext one = start();
		ApplicationContext two = start();
		for (String client : List.of("ann", "bob", "token".repeat(100))) {
			assertThat(admitted(one, "/api", client, 1)).isEqualTo(1);
			assertThat(admitted(one, "/login", client, 1) + admitted(two, "/login", client, 20)).isEqualTo(2);
			assertThat(admitted(two, "/reset", client, 20)).isEqualTo(2);
			assertThat(admitted(two, "/api", client, 20)).isEqualTo(20);
		}
		assertThat(output).doesNotContain("[messaging.rate-limit-differs]");
	}

	@Test
	@Tag("long")
	void aBusyClientGetsALoweredLimitAndTheOldOneAfterARollback() {
		ApplicationContext old = route("api", 100).start();
		assertThat(admitted(old, "/api", "ann", 10)).isEqualTo(10);
		ConfigurableApplicationContext updated = withoutRoutes().route("api", 5).start();
		assertThat(admitted(updated, "/api", "ann", 100)).isEqualTo(5);
		this.gateways.stop(updated);
		assertThat(admitted(old, "/api", "ann", 100)).isZero();
		assertThat(capacityOf(old, "api\nann")).isEqualTo(100);
	}

	@Test
	@Tag("long")
	void aRaisedLimitAdmitsTheDifferenceOnceWhileBothVersionsRun() {
		ApplicationContext old = route("api", 5).start();
		assertThat(admitted(old, "/api", "ann", 10)).isEqualTo(5);
		ApplicationContext updated = withoutRoutes().route("api", 20).start();
		assertThat(admitted(updated, "/api", "ann", 30)).isEqualTo(15);
		for (int i = 0; i < 10; i++) {
			assertThat(admitted(old, "/api", "ann", 1) + admitted(updated, "/api", "ann", 1)).isZero();
		}
	}

	@Test
	@Tag("long")
	void aSecondRouteWithALimitRefillsNoBucket() {
		this.properties.addAll(List.of("spring.config.import=classpath:login.yml", "accounts.url=no://op"));
		assertThat(admitted(start(), "/login", "ann", 5)).isEqualTo(2);
		assertThat(admitted(withoutRoutes().route("login", 2).route("api", 5).start(), "/login", "ann", 5)).isZero();
	}

	@Test
	@Tag("long")
	void aGatewayWithManyRoutesStarts() {
		IntStream.range(0, 600).forEach((index) -> route("route" + index, 2));
		assertThat(admitted(start(), "/route599", "ann", 5)).isEqualTo(2);
	}

	@ParameterizedTest
	@ValueSource(strings = { "5", "#{2 + 3}" })
	@Tag("long")
	void aDefaultFilterIsOneLimitForAllRoutes(String capacity) {
		ApplicationContext gateway = defaultFilter(capacity).route("a", Stream.of("id=a"))
			.route("b", Stream.empty())
			.route("c", Stream.of("id=c"))
			.start();
		assertThat(admitted(gateway, "/a", "ann", 3) + admitted(gateway, "/b", "ann", 1)
				+ admitted(gateway, "/c", "ann", 5))
			.isEqualTo(5);
	}

	@Test
	@Tag("long")
	void aBusyClientGetsALoweredDefaultLimit() {
		assertThat(admitted(defaultFilter("100").route("a", Stream.of("id=a")).start(), "/a", "ann", 1)).isEqualTo(1);
		ApplicationContext updated = withoutRoutes().defaultFilter("5").route("a", Stream.of("id=a")).start();
		assertThat(admitted(updated, "/a", "ann", 20)).isEqualTo(5);
	}

	@Test
	void aRouteWithASecondLimitFailsTheStart() {
		defaultFilter("5").route("a", Stream.of("id=a")).route("login", 2);
		assertThatException().isThrownBy(this::start)
			.withStackTraceContaining("the route 'login' has a limit in addition to that of default-filters");
	}

	@Test
	void aKeyCannotNameTheBucketOfAnotherRoute() {
		ApplicationContext gateway = route("a", filter(limit(5))).route("login", 2).start();
		String unnamed = gateway.getBean(RouteLocator.class).getRoutes().blockFirst().getId();
		RateLimiter<?> limiter = gateway.getBean(RateLimiter.class);
		assertThat(limiter.isAllowed(unnamed, "login\nann").block().isAllowed()).isTrue();
		assertThat(admitted(gateway, "/login", "ann", 5)).isEqualTo(2);
	}

	@Test
	@Tag("long")
	void routesThatShareAKeyKeepTheFirstLimit(CapturedOutput output) {
		ApplicationContext gateway = route("login", 2).route("api", 100).start(OwnLimiter.class);
		assertThat(admitted(gateway, "/login", "ann", 5)).isEqualTo(2);
		await().atMost(Patience.LIMIT).until(() -> {
			assertThat(admitted(gateway, "/api", "ann", 1)).isZero();
			return output.getAll().contains("[messaging.rate-limit-differs]");
		});
	}

	@Test
	@Tag("long")
	void aConfigurationBuilderIsRarelyCalled() {
		ApplicationContext gateway = route("api", 1).start();
		AtomicInteger loads = new AtomicInteger();
		gateway.getBean(Bucket4jRateLimiter.class).getConfig().get("api").setConfigurationBuilder((config) -> {
			loads.incrementAndGet();
			return BucketConfiguration.builder()
				.addLimit((limit) -> limit.capacity(3).refillGreedy(3, Duration.ofDays(100)))
				.build();
		});
		assertThat(admitted(gateway, "/api", "ann", 100)).isEqualTo(3);
		assertThat(loads).hasValueLessThan(10);
	}

	@Test
	void aLimitThatTheLimiterOfTheApplicationIgnoresFailsTheStart() {
		assertThatException().isThrownBy(() -> route("login", 2).start(OwnRedisLimiter.class))
			.withStackTraceContaining("the route 'login' has a limit that would not apply");
	}

	@Test
	@Tag("long")
	void theLimiterOfTheApplicationMayDelegate() {
		assertThat(admitted(route("login", 2).start(DelegatingLimiter.class), "/login", "ann", 5)).isEqualTo(2);
	}

	@Test
	@Tag("long")
	void aFilterMayNameTheLimiterOfBucket4j() {
		Stream<String> limit = Stream.concat(limit(2), Stream.of("args.rate-limiter=#{@bucket4jRateLimiter}"));
		route("login", Stream.concat(Stream.of("id=login"), filter(limit)));
		assertThat(admitted(start(OwnRedisLimiter.class), "/login", "ann", 5)).isEqualTo(2);
	}

	@Test
	@Tag("long")
	void routesWithoutAnIdShareTheBucketsOfTheirLimit() {
		route("a", filter(limit(5))).route("b", filter(limit(100)));
		ApplicationContext one = start();
		assertThat(admitted(one, "/b", "ann", 1)).isEqualTo(1);
		assertThat(admitted(one, "/a", "ann", 3) + admitted(start(), "/a", "ann", 5)).isEqualTo(5);
		assertThat(admitted(one, "/b", "ann", 20)).isEqualTo(20);
	}

	@Test
	@Tag("long")
	void routesInJavaHaveTheirOwnBuckets() {
		ApplicationContext gateway = start(JavaRoutes.class);
		assertThat(admitted(gateway, "/3", "ann", 5)).isEqualTo(3);
		assertThat(admitted(gateway, "/2", "ann", 5)).isEqualTo(2);
	}

	@Test
	@Tag("long")
	void aRouteWithTheArgumentsOfRedisKeepsRedis() {
		route("api", 2).route("old", Stream.concat(Stream.of("id=old"), filter(Stream.of("name=RequestRateLimiter",
				"args.redis-rate-limiter.replenish-rate=7", "args.redis-rate-limiter.burst-capacity=7"))));
		ApplicationContext gateway = start(RedisThatRefuses.class);
		assertThat(admitted(gateway, "/api", "ann", 5)).isEqualTo(2);
		assertThat(admitted(gateway, "/old", "ann", 5)).isZero();
		assertThat(gateway.getBean(RedisRateLimiter.class).getConfig().get("old").getBurstCapacity()).isEqualTo(7);
	}

	@Test
	void theLimiterOfTheApplicationWinsAndKeepsItsKeys() {
		ApplicationContext gateway = route("a", 5).route("b", 5).start(OwnLimiter.class);
		assertThat(gateway.getBean(RateLimiter.class)).isSameAs(gateway.getBean("ownLimiter"));
		assertThat(admitted(gateway, "/a", "ann", 3) + admitted(gateway, "/b", "ann", 5)).isEqualTo(5);
	}

	@SuppressWarnings("unchecked")
	private static long capacityOf(ApplicationContext gateway, String key) {
		AsyncProxyManager<String> buckets = gateway.getBean(AsyncProxyManager.class);
		return buckets.getProxyConfiguration(key).join().orElseThrow().getBandwidths()[0].getCapacity();
	}

	private WebFluxGatewayTests withoutRoutes() {
		this.properties.clear();
		this.routes.set(0);
		return this;
	}

	private WebFluxGatewayTests defaultFilter(String capacity) {
		limit(capacity).forEach((line) -> this.properties.add(GATEWAY + "default-filters[0]." + line));
		return this;
	}

	private WebFluxGatewayTests route(String id, int capacity) {
		return route(id, Stream.concat(Stream.of("id=" + id), filter(limit(capacity))));
	}

	private WebFluxGatewayTests route(String path, Stream<String> lines) {
		String prefix = GATEWAY + "routes[" + this.routes.getAndIncrement() + "].";
		Stream.concat(Stream.of("uri=no://op", "predicates[0]=Path=/" + path), lines)
			.forEach((line) -> this.properties.add(prefix + line));
		return this;
	}

	private static Stream<String> filter(Stream<String> lines) {
		return lines.map((line) -> "filters[0]." + line);
	}

	private static Stream<String> limit(Object capacity) {
		return Stream.of("name=RequestRateLimiter", LIMIT + "capacity=" + capacity, LIMIT + "refill-period=100d");
	}

	private ConfigurableApplicationContext start(Class<?>... more) {
		List<String> all = new ArrayList<>(this.properties);
		all.addAll(List.of("spring.main.web-application-type=reactive",
				"spring.autoconfigure.exclude=" + servletConfigurations()));
		return this.gateways.start(all,
				Stream.concat(Stream.of(Application.class), Stream.of(more)).toArray(Class<?>[]::new));
	}

	/** Gateway for Web MVC is on the class path too. */
	private static String servletConfigurations() {
		return ImportCandidates.load(AutoConfiguration.class, null)
			.getCandidates()
			.stream()
			.filter((name) -> name.contains(".gateway.server.mvc.") || name.contains(".tomcat."))
			.collect(Collectors.joining(","));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		/** With the global resources, the end of one member ends the servers of all. */
		@Bean
		ReactorResourceFactory resources() {
			ReactorResourceFactory resources = new ReactorResourceFactory();
			resources.setUseGlobalResources(false);
			resources.setShutdownQuietPeriod(Duration.ZERO);
			return resources;
		}

		@Bean
		KeyResolver clients() {
			return (exchange) -> Mono.justOrEmpty(exchange.getRequest().getHeaders().getFirst("X-Key"));
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class JavaRoutes {

		@Bean
		RouteLocator routes(RouteLocatorBuilder builder) {
			RouteLocatorBuilder.Builder routes = builder.routes();
			for (int capacity : List.of(2, 3)) {
				routes.route("route" + capacity,
						(route) -> route.path("/" + capacity)
							.filters((filters) -> filters.requestRateLimiter()
								.rateLimiter(Bucket4jRateLimiter.class,
										(limit) -> limit.setCapacity(capacity).setRefillPeriod(Duration.ofDays(100)))
								.and())
							.uri("no://op"));
			}
			return routes.build();
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class OwnLimiter {

		@Bean
		Bucket4jRateLimiter ownLimiter(AsyncProxyManager<String> buckets, ConfigurationService configuration) {
			return new Bucket4jRateLimiter(buckets, configuration);
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class OwnRedisLimiter {

		@Bean
		RedisRateLimiter ownLimiter() {
			return new RedisRateLimiter(20, 20);
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class DelegatingLimiter {

		@Bean
		RateLimiter<?> ownLimiter(Bucket4jRateLimiter shared) {
			return mock(RateLimiter.class, delegatesTo(shared));
		}

	}

	static class RedisThatRefuses implements BeanPostProcessor {

		@Override
		public Object postProcessAfterInitialization(Object bean, String name) {
			if (!(bean instanceof RedisRateLimiter limiter)) {
				return bean;
			}
			RedisRateLimiter refusing = spy(limiter);
			doReturn(Mono.just(new RateLimiter.Response(false, Map.of()))).when(refusing).isAllowed(any(), any());
			return refusing;
		}

	}

}
