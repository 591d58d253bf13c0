package io.clusterboot.spring.autoconfigure.entities;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import brave.Tracing;
import brave.handler.MutableSpan;
import brave.handler.SpanHandler;
import brave.propagation.TraceContext;
import com.example.contract.entities.EntityApplications.Counter;
import com.example.contract.entities.EntityApplications.Counting;
import com.example.contract.entities.EntityApplications.Database;
import com.example.contract.entities.EntityApplications.Journal;
import io.clusterboot.Cluster;
import io.clusterboot.internal.entities.EntitySettings;
import io.clusterboot.internal.protocol.Output.Cause;
import io.clusterboot.internal.spring.entities.EntityNode;
import io.clusterboot.internal.spring.entities.HostedEntities;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.spring.ClusterEntities;
import io.clusterboot.spring.ClusterEntity;
import io.clusterboot.spring.autoconfigure.report.ReplicaReportAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.tracing.brave.bridge.BraveCurrentTraceContext;
import io.micrometer.tracing.brave.bridge.BravePropagator;
import io.micrometer.tracing.brave.bridge.BraveTracer;
import io.micrometer.tracing.handler.PropagatingReceiverTracingObservationHandler;
import io.micrometer.tracing.handler.PropagatingSenderTracingObservationHandler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;

import static com.example.contract.entities.EntityApplications.local;
import static com.example.contract.entities.EntityApplications.member;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/** Tests for {@link ClusterEntitiesAutoConfiguration}. */
class ClusterEntitiesAutoConfigurationTests {

	/** The report publishes the name of the application. */
	private static final AutoConfigurations REPORT = AutoConfigurations.of(ReplicaReportAutoConfiguration.class);

	@Test
	void memberWithOnlyTheInterfaceCallsTheHostWithinItsTrace() {
		List<MutableSpan> spans = new CopyOnWriteArrayList<>();
		try (Tracing tracing = Tracing.newBuilder().addSpanHandler(new SpanHandler() {
			@Override
			public boolean end(TraceContext context, MutableSpan span, Cause cause) {
				return spans.add(span);
			}
		}).build()) {
			member(Counting.class).withBean(ObservationRegistry.class, () -> registry(tracing))
				.withPropertyValues("counter.role=counting", "clusterboot.roles=counting")
				.run((host) -> member().withBean(ObservationRegistry.class, () -> registry(tracing))
					.withPropertyValues("clusterboot.seed-nodes=" + host.getBean(Cluster.class).self().address())
					.run((caller) -> {
						assertThat(counter(caller).add(2)).isEqualTo(2);
						await().untilAsserted(() -> assertThat(spans).extracting(MutableSpan::name)
							.containsExactlyInAnyOrder("Counter.add(int) ask", "Counter.activate handle",
									"Counter.add(int) handle"));
						assertThat(spans).extracting(MutableSpan::traceId).containsOnly(spans.get(0).traceId());
						assertThat(counter(host).add(1)).isEqualTo(3);
						assertThat(caller).doesNotHaveBean(HostedEntities.class);
					}));
		}
	}

	@Test
	void hostWithFullMetadataKeepsTheNamesOfItsApplicationAndItsEntities() {
		member(Counting.class).withConfiguration(REPORT)
			.withPropertyValues("counter.role=counting", "clusterboot.roles=counting", "clusterboot.name=shop",
					"spring.application.name=counters", "clusterboot.metadata.k=" + "x".repeat(3071))
			.run((host) -> member()
				.withPropertyValues("clusterboot.name=shop",
						"clusterboot.seed-nodes=" + host.getBean(Cluster.class).self().address())
				.run((caller) -> {
					assertThat(counter(caller).add(2)).isEqualTo(2);
					assertThat(caller.getBean(Cluster.class).state().member(host.getBean(Cluster.class).self()))
						.hasValueSatisfying(
								(member) -> assertThat(member.metadata()).containsEntry("k", "x".repeat(3071))
									.containsEntry("clusterboot.application", "counters"));
				}));
	}

	@Test
	void metadataBeyondTheLimitFailsTheStart() {
		member().withPropertyValues("clusterboot.metadata.k=" + "x".repeat(3072))
			.run((context) -> assertThat(context).getFailure()
				.hasStackTraceContaining("have 3073 bytes, but the limit is 3072"));
	}

	@Test
	void namesOfEntitiesWithoutRoomFailTheStart() {
		member(Counting.class).withConfiguration(REPORT)
			.withPropertyValues("counter.role=counting", "clusterboot.roles=counting", "clusterboot.name=shop",
					"spring.application.name=" + "a".repeat(440), "clusterboot.metadata.k=" + "x".repeat(3071))
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("the limit for both is 3516"));
	}

	private static ObservationRegistry registry(Tracing tracing) {
		BraveTracer tracer = new BraveTracer(tracing.tracer(),
				new BraveCurrentTraceContext(tracing.currentTraceContext()));
		BravePropagator propagator = new BravePropagator(tracing);
		ObservationRegistry registry = ObservationRegistry.create();
		registry.observationConfig()
			.observationHandler(new PropagatingSenderTracingObservationHandler<>(tracer, propagator))
			.observationHandler(new PropagatingReceiverTracingObservationHandler<>(tracer, propagator));
		return registry;
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void lazyContextKeepsItsEntitiesUntilItCloses(boolean clustered) {
		member(Counting.class).withPropertyValues("clusterboot.enabled=" + clustered)
			.withBean(LazyInitializationBeanFactoryPostProcessor.class)
			.run((context) -> {
				Journal journal = context.getBean(Journal.class);
				counter(context).add(1);
				context.pause();
				context.restart();
				context.stop();
				context.start();
				assertThat(counter(context).add(1)).isEqualTo(2);
				context.pause();
				context.close();
				assertThat(journal.lines).containsExactly("activate a", "add", "add", "passivate", "destroy");
			});
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	@Tag("slow")
	@Tag("patient")
	void callsThroughTheProxyAndDestroysItsTarget(boolean cglib) {
		local(Counting.class, Database.class).withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class))
			.withPropertyValues("spring.aop.proxy-target-class=" + cglib, "counter.idle=20ms")
			.run((context) -> {
				Journal journal = context.getBean(Journal.class);
				counter(context).add(1);
				await().untilAsserted(() -> assertThat(journal.lines).containsExactly("activate a in transaction",
						"add in transaction", "passivate", "destroy"));
				await().until(() -> {
					System.gc();
					return journal.last.get() == null;
				});
			});
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void onlyACallThatDoesNotBlockMayPrecedeTheStart(boolean clustered) {
		member(Counting.class, EarlyCaller.class).withPropertyValues("clusterboot.enabled=" + clustered)
			.run((context) -> assertThat(context.getBean(EarlyCaller.class).count).succeedsWithin(Patience.LIMIT)
				.isEqualTo(0));
	}

	@Test
	void memberWithoutTheRoleHostsNothing() {
		member(Counting.class).withPropertyValues("counter.role=counting", "clusterboot.entities.timeout=100ms")
			.run((context) -> {
				assertThat(context.getBean(HostedEntities.class).typeNames()).isEmpty();
				assertThatExceptionOfType(UndeliveredException.class).isThrownBy(() -> counter(context).add(1))
					.withMessageContaining("clusterboot.entities.timeout is 100 ms");
			});
	}

	@Test
	void applicationWithoutEntitiesHasNoRuntime() {
		member().run((context) -> assertThat(context.getBean(EntityNode.class)).extracting("runtime").isNull());
	}

	@Test
	void contextHandsOutNoInstance() {
		local(Counting.class).run((context) -> {
			assertThatException().isThrownBy(() -> context.getBean(Counter.class).add(1))
				.withMessageContaining("no id and no mailbox");
			assertThatException().isThrownBy(() -> context.getAutowireCapableBeanFactory().createBean(Injecting.class))
				.withRootCauseInstanceOf(NoSuchBeanDefinitionException.class);
		});
	}

	@Test
	void searchForAllBeansCreatesNoInstanceAndKeepsTheProxiesOfLaterOnes() {
		local(Counting.class, Database.class, Greeting.class).run((context) -> {
			Journal journal = context.getBean(Journal.class);
			for (String id : List.of("a", "b")) {
				journal.last = null;
				assertThat(context.getBeanDefinitionNames()).allSatisfy(context::getBean);
				assertThat(context.getBeansOfType(Object.class).toString()).contains("Placeholder of the entity");
				assertThat(Set.copyOf(context.getBeansWithAnnotation(ClusterEntity.class).values()))
					.<Class<?>>extracting(AopUtils::getTargetClass)
					.containsExactlyInAnyOrder(Counting.class, Greeting.class);
				assertThatException().isThrownBy(context.getBean(Counting.class)::read)
					.withMessageContaining("no id and no mailbox");
				assertThat(journal.last).isNull();
				context.getBean(ClusterEntities.class).get(Counter.class, id).add(1);
				assertThat(journal.lines).endsWith("activate " + id + " in transaction", "add in transaction");
			}
		});
	}

	@Test
	void propertiesHaveTheDefaultsOfTheRuntime() {
		assertThat(new Binder().bindOrCreate("clusterboot.entities", ClusterEntityProperties.class).settings())
			.isEqualTo(EntitySettings.DEFAULT);
	}

	@ParameterizedTest
	@ValueSource(strings = { "timeout", "max-instances", "mailbox-size", "queue-size", "concurrency",
			"activation-concurrency" })
	void refusesAPropertyThatIsOutOfRange(String name) {
		local().withPropertyValues("clusterboot.entities." + name + "=0")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContainingAll("clusterboot.entities." + name, "out of range"));
	}

	private static Counter counter(ApplicationContext context) {
		return context.getBean(ClusterEntities.class).get(Counter.class, "a");
	}

	record Injecting(Counter counter) {
	}

	static class EarlyCaller {

		final CompletableFuture<Integer> count;

		EarlyCaller(ClusterEntities entities) {
			Counter counter = entities.get(Counter.class, "a");
			assertThatExceptionOfType(UndeliveredException.class).isThrownBy(() -> counter.add(1))
				.withMessageContaining("ApplicationRunner");
			this.count = counter.read();
		}

	}

	interface Greeter {

		String greet();

	}

	@ClusterEntity(Greeter.class)
	record Greeting() implements Greeter {

		@Override
		public String greet() {
			return "hello";
		}

	}

}
