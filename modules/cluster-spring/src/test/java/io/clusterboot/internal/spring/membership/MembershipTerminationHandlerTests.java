package io.clusterboot.internal.spring.membership;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.clusterboot.internal.joining.PreviousIncarnation;
import io.clusterboot.internal.protocol.Output.Cause;
import io.clusterboot.internal.protocol.Output.Terminated;
import io.clusterboot.settings.OnRemoved;
import io.clusterboot.testsupport.Patience;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.ExitCodeEvent;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextClosedEvent;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link MembershipTerminationHandler}.
 */
@ExtendWith(OutputCaptureExtension.class)
class MembershipTerminationHandlerTests {

	private static final Duration TIMEOUT = Patience.LIMIT;

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner();

	private final List<String> stops = new CopyOnWriteArrayList<>();

	private final List<Integer> exitCodes = new CopyOnWriteArrayList<>();

	private final List<ApplicationEvent> events = new CopyOnWriteArrayList<>();

	@Test
	void closesTheApplicationOnceAfterRemovalIfConfigured(CapturedOutput output) {
		this.contextRunner.withInitializer(this::listen).run((context) -> {
			MembershipTerminationHandler handler = handler(OnRemoved.SHUTDOWN_APPLICATION, context);
			handler.accept(terminated(Cause.REMOVED));
			handler.accept(terminated(Cause.REMOVED));
			Awaitility.await().atMost(TIMEOUT).until(() -> !context.isActive());
			assertThat(output).contains("Closing the application, as configured by clusterboot.on-removed");
			assertThat(this.events).filteredOn(ContextClosedEvent.class::isInstance).hasSize(1);
			assertThat(this.stops).isEmpty();
		});
	}

	@Test
	void endsTheProcessWithANonZeroExitCode() {
		this.contextRunner.withInitializer(this::listen).run((context) -> {
			handler(OnRemoved.SHUTDOWN_APPLICATION, context).accept(terminated(Cause.REMOVED));
			Awaitility.await().atMost(TIMEOUT).until(() -> !context.isActive());
			assertThat(this.events).filteredOn(ExitCodeEvent.class::isInstance)
				.singleElement()
				.extracting((event) -> ((ExitCodeEvent) event).getExitCode())
				.isEqualTo(1);
			Awaitility.await().atMost(TIMEOUT).until(() -> this.exitCodes.equals(List.of(1)));
		});
	}

	@Test
	void stopsOnlyTheClusterAfterRemovalIfConfigured(CapturedOutput output) {
		this.contextRunner.run((context) -> {
			handler(OnRemoved.STOP_CLUSTER, context).accept(terminated(Cause.REMOVED));
			Awaitility.await().atMost(TIMEOUT).until(() -> this.stops.contains("stopped"));
			assertThat(context.isActive()).isTrue();
			assertThat(output).contains("The application continues without a cluster");
		});
	}

	@Test
	void closesTheApplicationAfterTheJoinTimeout(CapturedOutput output) {
		this.contextRunner.run((context) -> {
			handler(OnRemoved.REJOIN, context).accept(terminated(Cause.JOIN_TIMEOUT));
			Awaitility.await().atMost(TIMEOUT).until(() -> !context.isActive());
			assertThat(output)
				.contains("Closing the application, as it found no cluster within clusterboot.join-timeout. ");
		});
	}

	@Test
	void treatsADissolvedClusterAsRemoval() {
		this.contextRunner.run((context) -> {
			handler(OnRemoved.SHUTDOWN_APPLICATION, context).accept(terminated(Cause.DISSOLVED));
			Awaitility.await().atMost(TIMEOUT).until(() -> !context.isActive());
		});
	}

	@ParameterizedTest
	@EnumSource(OnRemoved.class)
	void doesNothingAfterTheNodeHasLeft(OnRemoved onRemoved) {
		this.contextRunner.run((context) -> {
			handler(onRemoved, context).accept(terminated(Cause.LEFT));
			assertThat(threads()).doesNotContain("cluster-shutdown", "cluster-stop");
			assertThat(context.isActive()).isTrue();
		});
	}

	private MembershipTerminationHandler handler(OnRemoved onRemoved, ConfigurableApplicationContext context) {
		return new MembershipTerminationHandler(onRemoved, () -> this.stops.add("stopped"), context,
				this.exitCodes::add);
	}

	private void listen(ConfigurableApplicationContext context) {
		context.addApplicationListener((ApplicationListener<ApplicationEvent>) this.events::add);
	}

	private static Terminated terminated(Cause cause) {
		return new Terminated(cause, "for a test", PreviousIncarnation.NONE);
	}

	private static List<String> threads() {
		return Thread.getAllStackTraces().keySet().stream().map(Thread::getName).toList();
	}

}
