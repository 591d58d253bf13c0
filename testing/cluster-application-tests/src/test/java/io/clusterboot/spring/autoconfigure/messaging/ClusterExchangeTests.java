package io.clusterboot.spring.autoconfigure.messaging;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import io.clusterboot.Cluster;
import io.clusterboot.internal.runtime.ClusterRuntime;
import io.clusterboot.messaging.HandlerFailedException;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.messaging.UndeliveredException.Reason;
import io.clusterboot.routing.RoutingStrategy;
import io.clusterboot.spring.ClusterExchange;
import io.clusterboot.spring.ImportClusterServices;
import io.clusterboot.spring.RoutingKey;
import io.clusterboot.testsupport.Patience;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.BeanCreationException;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.Resource;
import org.springframework.samples.clinic.Reception;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link ClusterExchange @ClusterExchange} services and their clients.
 */
class ClusterExchangeTests {

	private static final Duration TIMEOUT = Patience.LIMIT;

	private final ApplicationContextRunner caller = TwoNodes.runner()
		.withPropertyValues("clusterboot.routers.hurried.role=pricing",
				"clusterboot.routers.hurried.await-members=10ms")
		.withUserConfiguration(Callers.class);

	private final ApplicationContextRunner pricing = TwoNodes.runner()
		.withPropertyValues("clusterboot.roles=pricing", "clusterboot.routers.hurried.role=pricing")
		.withUserConfiguration(Callers.class, Service.class);

	@Test
	void callsAMemberThatImplementsTheInterface() {
		TwoNodes.run(this.caller, this.pricing, (one, two) -> {
			Prices prices = one.getBean(Prices.class);
			String address = two.getBean(Cluster.class).self().address().toString();
			assertThat(prices.price("ACME", 3)).isEqualTo(new Quote("ACME", 126, address));
			assertThat(prices.later(List.of("A", "B"))).succeedsWithin(TIMEOUT)
				.isEqualTo(List.of(new Quote("A", 42, address), new Quote("B", 42, address)));
			assertThat(prices.count("A", null)).isZero();
			assertThatExceptionOfType(HandlerFailedException.class).isThrownBy(() -> prices.price("", 1))
				.withMessageMatching(
						"Handler 'Prices.price\\(String,int\\)' at .* failed with IllegalArgumentException: no symbol")
				.satisfies((failure) -> assertThat(failure.failureType()).isEqualTo("IllegalArgumentException"));
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aDeclaredExceptionOfTheServiceCanBeCaught() {
		TwoNodes.run(this.caller, this.pricing,
				(one, two) -> assertThatExceptionOfType(SoldOutException.class)
					.isThrownBy(() -> one.getBean(Prices.class).order("ACME"))
					.withMessage("no ACME left")
					.satisfies((failure) -> assertThat(failure.getSuppressed()).singleElement()
						.isInstanceOf(HandlerFailedException.class)));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void anOptionalAnswerCanBeEmpty() {
		TwoNodes.run(this.caller, this.pricing, (one, two) -> {
			assertThat(one.getBean(Prices.class).find("ACME")).map(Quote::symbol).contains("ACME");
			assertThat(one.getBean(Prices.class).find("none")).isEmpty();
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void anIdempotentCallThroughARouterIsRepeatedIfItsMemberIsLost() {
		ApplicationContextRunner runner = TwoNodes.runner()
			.withPropertyValues("clusterboot.routers.stock.strategy=round-robin")
			.withUserConfiguration(StockClient.class);
		CompletableFuture<Void> asked = new CompletableFuture<>();
		Stock answering = () -> CompletableFuture.completedFuture(7);
		Stock silent = () -> {
			asked.complete(null);
			return new CompletableFuture<>();
		};
		TwoNodes.run(runner.withBean(Stock.class, () -> answering), runner.withBean(Stock.class, () -> silent),
				(one, two) -> {
					Stock stock = one.getBean(Stock.class);
					List<CompletableFuture<Integer>> calls = new ArrayList<>();
					await().until(() -> calls.add(stock.count()) && asked.isDone());
					two.getBean(ClusterRuntime.class).close();
					assertThat(calls).allSatisfy((call) -> assertThat(call).succeedsWithin(TIMEOUT).isEqualTo(7));
				});
	}

	@Test
	void consistentHashingRequiresARoutingKey() {
		TwoNodes.runner()
			.withUserConfiguration(Keyless.class)
			.run((context) -> assertThatExceptionOfType(BeanCreationException.class)
				.isThrownBy(() -> context.getBean(KeylessPrices.class))
				.havingRootCause()
				.withMessageContaining("Annotate the parameter that chooses the member with @RoutingKey"));
	}

	@ParameterizedTest
	@ValueSource(classes = { Download.class, Downloads.class, Upload.class })
	void refusesContentThatIsReadLater(Class<?> type) {
		TwoNodes.runner()
			.withUserConfiguration(Transfers.class)
			.run((context) -> assertThatExceptionOfType(BeanCreationException.class)
				.isThrownBy(() -> context.getBean(type))
				.havingRootCause()
				.withMessageContaining("cannot be sent to another member. Use byte[] or a collection"));
	}

	@Test
	void twoInterfacesCanHaveTheSameSimpleName() {
		TwoNodes.runner()
			.withUserConfiguration(SameNames.class)
			.run((context) -> assertThat(context).hasSingleBean(Prices.class).hasSingleBean(Other.Prices.class));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void monoCallsTheServiceForEachSubscriber() {
		TwoNodes.run(this.caller, this.pricing, (one, two) -> {
			AtomicInteger calls = two.getBean(LocalPrices.class).calls;
			Mono<Quote> quote = one.getBean(Prices.class).one("ACME");
			assertThat(calls).hasValue(0);
			assertThat(quote.block(TIMEOUT)).extracting(Quote::price).isEqualTo(42);
			assertThat(quote.block(TIMEOUT)).extracting(Quote::price).isEqualTo(42);
			assertThat(calls).hasValue(2);
			assertThat(one.getBean(Prices.class).one("none").blockOptional(TIMEOUT)).isEmpty();
			assertThatExceptionOfType(HandlerFailedException.class)
				.isThrownBy(() -> one.getBean(Prices.class).one("").block(TIMEOUT));
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void fluxReturnsAllElements() {
		TwoNodes.run(this.caller, this.pricing, (one, two) -> {
			Flux<Quote> quotes = one.getBean(Prices.class).many("A", 3);
			assertThat(quotes.map(Quote::price).collectList().block(TIMEOUT)).containsExactly(42, 84, 126);
		});
	}

	@Test
	void callFailsIfNoMemberHasTheRole() {
		this.caller.run((context) -> assertThatExceptionOfType(UndeliveredException.class)
			.isThrownBy(() -> context.getBean(Hurried.class).price("ACME"))
			.satisfies((failure) -> assertThat(failure.reason()).isEqualTo(Reason.NO_ROUTEE)));
	}

	@Test
	void clientIsPrimaryIfThisNodeServesTheInterface() {
		this.pricing.run((context) -> {
			assertThat(context.getBean(Prices.class)).isNotInstanceOf(LocalPrices.class);
			assertThat(context.getBean(Prices.class).toString()).isEqualTo("Cluster client Prices");
			assertThat(context.getBean(Prices.class).price("ACME", 1).servedBy())
				.isEqualTo(context.getBean(Cluster.class).self().address().toString());
		});
	}

	@Test
	void exportsTheServiceEvenIfItsClientWasInjectedFirst() {
		this.pricing.withUserConfiguration(Injected.class)
			.run((context) -> assertThat(context.getBean(Shop.class).prices().price("ACME", 3).price()).isEqualTo(126));
	}

	@Test
	void findsPackagePrivateInterfacesInThePackageOfTheImport() {
		this.pricing.withUserConfiguration(Reception.class).run((context) -> {
			Reception.Door door = context.getBean(Reception.Door.class);
			assertThat(door.service()).hasToString("Cluster client Hours");
			assertThat(door.isOpen(8)).isFalse();
			assertThat(door.isOpen(9)).isTrue();
		});
	}

	@Test
	void callsTheLocalServiceWithoutMessaging() {
		this.pricing.withPropertyValues("clusterboot.messaging.enabled=false")
			.run((context) -> assertThat(context.getBean(Prices.class)).isInstanceOf(LocalPrices.class));
	}

	@Test
	void failsIfTheRouterDoesNotExist() {
		TwoNodes.runner()
			.withUserConfiguration(Callers.class)
			.run((context) -> assertThatExceptionOfType(BeanCreationException.class)
				.isThrownBy(() -> context.getBean(Hurried.class))
				.havingRootCause()
				.withMessageContaining("set clusterboot.routers.hurried.strategy"));
	}

	record Quote(String symbol, int price, String servedBy) {
	}

	@ClusterExchange(role = "pricing", strategy = RoutingStrategy.CONSISTENT_HASH)
	interface Prices {

		Quote price(@RoutingKey String symbol, int count);

		int count(@RoutingKey String symbol, @Nullable String nothing);

		CompletableFuture<List<Quote>> later(@RoutingKey List<String> symbols);

		Mono<Quote> one(@RoutingKey String symbol);

		Optional<Quote> find(@RoutingKey String symbol);

		void order(@RoutingKey String symbol) throws SoldOutException;

		Flux<Quote> many(@RoutingKey String symbol, int count);

	}

	static class SoldOutException extends Exception {

		SoldOutException(String message) {
			super(message);
		}

	}

	static class Other {

		@ClusterExchange("other-prices")
		interface Prices {

			Quote price(String symbol);

		}

	}

	@ClusterExchange(strategy = RoutingStrategy.CONSISTENT_HASH)
	interface KeylessPrices {

		Quote price(String symbol);

	}

	@ClusterExchange
	interface Download {

		Resource download(String name);

	}

	@ClusterExchange
	interface Downloads {

		Flux<Resource> download(List<String> names);

	}

	@ClusterExchange
	interface Upload {

		void upload(Flux<String> lines);

	}

	@Configuration(proxyBeanMethods = false)
	@ImportClusterServices({ Download.class, Downloads.class, Upload.class })
	static class Transfers {

	}

	@Configuration(proxyBeanMethods = false)
	@ImportClusterServices(KeylessPrices.class)
	static class Keyless {

	}

	@Configuration(proxyBeanMethods = false)
	@ImportClusterServices({ Prices.class, Other.Prices.class })
	static class SameNames {

	}

	@ClusterExchange(router = "stock", idempotent = true, timeout = Patience.TEXT)
	interface Stock {

		CompletableFuture<Integer> count();

	}

	@Configuration(proxyBeanMethods = false)
	@ImportClusterServices(Stock.class)
	static class StockClient {

	}

	@ClusterExchange(router = "hurried")
	interface Hurried {

		Quote price(String symbol);

	}

	@Configuration(proxyBeanMethods = false)
	@ImportClusterServices({ Prices.class, Hurried.class })
	static class Callers {

	}

	@Configuration(proxyBeanMethods = false)
	static class Service {

		@Bean
		LocalPrices localPrices(Cluster cluster) {
			return new LocalPrices(cluster);
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class Injected {

		@Bean
		Shop shop(Prices prices) {
			return new Shop(prices);
		}

	}

	record Shop(Prices prices) {
	}

	static class LocalPrices implements Prices {

		private final AtomicInteger calls = new AtomicInteger();

		private final Cluster cluster;

		LocalPrices(Cluster cluster) {
			this.cluster = cluster;
		}

		@Override
		public Quote price(String symbol, int count) {
			if (symbol.isEmpty()) {
				throw new IllegalArgumentException("no symbol");
			}
			return new Quote(symbol, 42 * count, this.cluster.self().address().toString());
		}

		@Override
		public int count(String symbol, @Nullable String nothing) {
			return (nothing != null) ? 1 : 0;
		}

		@Override
		public CompletableFuture<List<Quote>> later(List<String> symbols) {
			return CompletableFuture.supplyAsync(() -> symbols.stream().map((symbol) -> price(symbol, 1)).toList());
		}

		@Override
		public Optional<Quote> find(String symbol) {
			return symbol.equals("none") ? Optional.empty() : Optional.of(price(symbol, 1));
		}

		@Override
		public void order(String symbol) throws SoldOutException {
			throw new SoldOutException("no " + symbol + " left");
		}

		@Override
		public Mono<Quote> one(String symbol) {
			this.calls.incrementAndGet();
			return symbol.equals("none") ? Mono.empty() : Mono.fromCallable(() -> price(symbol, 1));
		}

		@Override
		public Flux<Quote> many(String symbol, int count) {
			return Flux.range(1, count).map((i) -> price(symbol, i));
		}

	}

}
