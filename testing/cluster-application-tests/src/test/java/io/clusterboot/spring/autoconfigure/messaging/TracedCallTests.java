package io.clusterboot.spring.autoconfigure.messaging;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Supplier;

import brave.Span;
import brave.Tracing;
import brave.context.slf4j.MDCScopeDecorator;
import brave.handler.MutableSpan;
import brave.handler.SpanHandler;
import brave.propagation.ThreadLocalCurrentTraceContext;
import brave.propagation.TraceContext;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.clusterboot.Cluster;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.entities.EntityContext;
import io.clusterboot.entities.EntityLifecycle;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.IncomingMessage;
import io.clusterboot.messaging.MessageObserver;
import io.clusterboot.messaging.MessageObserver.OutgoingMessage;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.routing.Router;
import io.clusterboot.routing.Router.AskRequest;
import io.clusterboot.routing.RouterSettings;
import io.clusterboot.routing.RoutingStrategy;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.ClusterExchange;
import io.clusterboot.spring.ClusterListener;
import io.clusterboot.spring.ClusterTemplate;
import io.clusterboot.spring.ImportClusterServices;
import io.clusterboot.spring.PatientDefaults;
import io.clusterboot.spring.autoconfigure.entities.ClusterEntitiesAutoConfiguration;
import io.clusterboot.spring.observation.MicrometerMessageObserver;
import io.clusterboot.testsupport.Patience;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler.FirstMatchingCompositeObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.brave.bridge.BraveCurrentTraceContext;
import io.micrometer.tracing.brave.bridge.BravePropagator;
import io.micrometer.tracing.brave.bridge.BraveTracer;
import io.micrometer.tracing.handler.DefaultTracingObservationHandler;
import io.micrometer.tracing.handler.PropagatingReceiverTracingObservationHandler;
import io.micrometer.tracing.handler.PropagatingSenderTracingObservationHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import reactor.core.publisher.Flux;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests with Brave that a trace follows its call, also into the log. */
class TracedCallTests {

	private static final Duration TIMEOUT = Patience.LIMIT;

	private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);

	private final Warnings warnings = new Warnings();

	private final List<MutableSpan> spans = new CopyOnWriteArrayList<>();

	private final ObservationRegistry registry = ObservationRegistry.create();

	private final Tracing tracing = Tracing.newBuilder()
		.currentTraceContext(
				ThreadLocalCurrentTraceContext.newBuilder().addScopeDecorator(MDCScopeDecorator.get()).build())
		.addSpanHandler(new SpanHandler() {

			@Override
			public boolean end(TraceContext context, MutableSpan span, Cause cause) {
				return TracedCallTests.this.spans.add(span);
			}

		})
		.build();

	private String traceId = "";

	@BeforeEach
	void trace() {
		BraveTracer tracer = new BraveTracer(this.tracing.tracer(),
				new BraveCurrentTraceContext(this.tracing.currentTraceContext()));
		BravePropagator propagator = new BravePropagator(this.tracing);
		this.registry.observationConfig()
			.observationHandler(new FirstMatchingCompositeObservationHandler(
					new PropagatingSenderTracingObservationHandler<>(tracer, propagator),
					new PropagatingReceiverTracingObservationHandler<>(tracer, propagator),
					new DefaultTracingObservationHandler(tracer)));
		this.warnings.start();
		this.root.addAppender(this.warnings);
	}

	@AfterEach
	void close() {
		this.root.detachAppender(this.warnings);
		this.tracing.close();
	}

	@ParameterizedTest
	@CsvSource({ "10.1.2.3, 10.1.2.3", "2001:db8::1,", "fe80::1%br-0,", "pricing_1,", "pricing-1.example.com," })
	void noAddressOfAPeerCausesAWarning(String host, String remoteIp) throws Exception {
		MessageObserver observer = new MicrometerMessageObserver(this.registry, null, null);
		NodeId peer = new NodeId(new NodeAddress(host, 7946), 1);
		MessageObserver.Sending sending = observer.sending(new OutgoingMessage(peer, "h", "String", true, Map.of()));
		observer.handling(new IncomingMessage("", "String", peer, "h", sending.headers()), (message) -> null);
		sending.ended(null);
		assertThat(this.warnings.lines).isEmpty();
		assertThat(this.spans).extracting(MutableSpan::remoteIp).containsExactly(remoteIp, remoteIp);
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aCallThatWaitsForAMemberKeepsItsTraceAndLogsNothing() {
		traced(TwoNodes.runner()).run((first) -> {
			Cluster cluster = first.getBean(Cluster.class);
			RouterSettings settings = RouterSettings.builder("trace", RoutingStrategy.ROUND_ROBIN, "trace")
				.role("tills")
				.awaitMembers(Duration.ofMinutes(1))
				.build();
			try (Router router = new Router(cluster, first.getBean(Messenger.class), settings,
					ForkJoinPool.commonPool())) {
				CompletableFuture<String> answer = inTrace(
						() -> router.ask(new AskRequest<>("", Map.of(), null, String.class, TIMEOUT, false)));
				traced(TwoNodes.runner()).withBean(TraceListener.class)
					.withPropertyValues("clusterboot.roles=tills", "clusterboot.seed-nodes=" + cluster.self().address())
					.run((second) -> assertThat(answer).succeedsWithin(TIMEOUT).isEqualTo(this.traceId));
			}
			assertThat(this.warnings.lines).noneMatch((line) -> line.getLoggerName().startsWith("io.micrometer"));
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "now", "later" })
	@SuppressWarnings("FutureReturnValueIgnored") // the future is the handler's answer
	void theFailureOfAHandlerIsLoggedInTheTraceOfItsCaller(String when) {
		traced(TwoNodes.runner()).run((context) -> {
			context.getBean(Messenger.class)
				.handle(HandlerRegistration.of("fail", (message) -> fail(when), String.class));
			assertFailureIsLoggedInTrace(() -> context.getBean(ClusterTemplate.class)
				.anyMember()
				.withTimeout(TIMEOUT)
				.ask("fail", "", String.class));
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "now", "later", "activate" })
	void theFailureOfAnEntityIsLoggedInTheTraceOfItsCaller(String when) {
		traced(new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(ClusterEntitiesAutoConfiguration.class))
			.withInitializer(PatientDefaults::applyTo)
			.withUserConfiguration(BrokenTill.class))
			.run((context) -> assertFailureIsLoggedInTrace(
					() -> context.getBean(ClusterEntities.class).get(Till.class, when).open(when)));
	}

	@Test
	void aStreamIsObservedOnceWithAllItsPagesAndItsCancellation() {
		traced(TwoNodes.runner()).withUserConfiguration(Counter.class).run((context) -> {
			Flux<Integer> numbers = context.getBean(Numbers.class).all();
			assertThat(inTrace(() -> numbers.limitRate(10).take(200).count().map(String::valueOf).toFuture()))
				.succeedsWithin(TIMEOUT);
			assertThat(context.getBean(Counter.class).cancelled).succeedsWithin(TIMEOUT);
		});
		assertThat(this.spans).extracting(MutableSpan::traceId).containsOnly(this.traceId);
		assertThat(this.spans).extracting(MutableSpan::kind)
			.containsExactlyInAnyOrder(null, Span.Kind.CLIENT, Span.Kind.CONSUMER);
	}

	@Test
	void theFailureOfAStreamIsObservedAndLoggedInTheTraceOfItsSubscriber() {
		traced(TwoNodes.runner()).withUserConfiguration(Counter.class).run((context) -> {
			Flux<Integer> numbers = context.getBean(Numbers.class).failing();
			assertFailureIsLoggedInTrace(() -> numbers.count().map(String::valueOf).toFuture());
			assertThat(this.spans).filteredOn((span) -> span.error() != null)
				.extracting(MutableSpan::traceId)
				.containsExactly(this.traceId);
		});
	}

	@Test
	void aGatherRecordsNoFailureForAMemberWithoutTheListener() {
		TwoNodes.run(traced(TwoNodes.runner()).withBean(TraceListener.class), traced(TwoNodes.runner()), (one, two) -> {
			NodeId other = two.getBean(Cluster.class).self();
			TwoNodes.await("its handlers are known",
					() -> NodeServices.of(one.getBean(Cluster.class)).offers().of(other) != null);
			assertThat(one.getBean(ClusterTemplate.class).allMembers().gather("trace", "", String.class))
				.succeedsWithin(TIMEOUT);
			assertThat(this.spans).isNotEmpty().extracting(MutableSpan::error).containsOnlyNulls();
		});
	}

	private void assertFailureIsLoggedInTrace(Supplier<CompletableFuture<String>> call) {
		assertThat(inTrace(call)).failsWithin(TIMEOUT);
		assertThat(this.warnings.lines).filteredOn((line) -> line.getFormattedMessage().contains("Jammed"))
			.extracting((line) -> line.getMDCPropertyMap().get("traceId"))
			.containsExactly(this.traceId);
	}

	private ApplicationContextRunner traced(ApplicationContextRunner runner) {
		return runner.withPropertyValues("clusterboot.host=127.0.0.1")
			.withBean(ObservationRegistry.class, () -> this.registry);
	}

	private CompletableFuture<String> inTrace(Supplier<CompletableFuture<String>> call) {
		return Observation.createNotStarted("request", this.registry).observe(() -> {
			this.traceId = MDC.get("traceId");
			assertThat(this.traceId).isNotBlank();
			return call.get();
		});
	}

	private static CompletableFuture<String> fail(String when) {
		if (when.equals("now")) {
			throw new IllegalStateException("Jammed");
		}
		return CompletableFuture.supplyAsync(() -> {
			throw new IllegalStateException("Jammed");
		});
	}

	private static final class Warnings extends AppenderBase<ILoggingEvent> {

		private final List<ILoggingEvent> lines = new CopyOnWriteArrayList<>();

		@Override
		protected void append(ILoggingEvent line) {
			if (line.getLevel().isGreaterOrEqual(Level.WARN)) {
				line.prepareForDeferredProcessing();
				this.lines.add(line);
			}
		}

	}

	static class TraceListener {

		@ClusterListener("trace")
		String trace(String payload) {
			return MDC.get("traceId");
		}

	}

	@ClusterExchange
	interface Numbers {

		Flux<Integer> all();

		Flux<Integer> failing();

	}

	@ImportClusterServices(Numbers.class)
	static class Counter implements Numbers {

		private final CompletableFuture<Boolean> cancelled = new CompletableFuture<>();

		@Override
		public Flux<Integer> all() {
			return Flux.range(0, 1000).doOnCancel(() -> this.cancelled.complete(true));
		}

		@Override
		public Flux<Integer> failing() {
			return Flux.range(0, 1000).concatWith(Flux.error(new IllegalStateException("Jammed")));
		}

	}

	interface Till {

		CompletableFuture<String> open(String when);

	}

	@ClusterEntity(Till.class)
	static class BrokenTill implements Till, EntityLifecycle {

		@Override
		public void activate(EntityContext context) {
			if (context.id().equals("activate")) {
				throw new IllegalStateException("Jammed");
			}
		}

		@Override
		public CompletableFuture<String> open(String when) {
			return fail(when);
		}

	}

}
