package io.clusterboot.spring.autoconfigure.messaging;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.clusterboot.Cluster;
import io.clusterboot.Member;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.offers.Offer;
import io.clusterboot.messaging.UndeliveredException;
import io.clusterboot.spring.ClusterExchange;
import io.clusterboot.spring.ImportClusterServices;
import io.clusterboot.spring.OnOneMember;
import io.clusterboot.spring.autoconfigure.ownership.ClusterOwnershipAutoConfiguration;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import reactor.core.publisher.Flux;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests calls to a service whose bean runs on one member.
 */
@ExtendWith(OutputCaptureExtension.class)
class SingletonServiceTests {

	private final ApplicationContextRunner runner = TwoNodes.runner()
		.withConfiguration(AutoConfigurations.of(ClusterOwnershipAutoConfiguration.class))
		.withUserConfiguration(Client.class);

	@Test
	void aHandOverWaitsForTheRunningCallAndLaterCallsWaitForTheHandOver(CapturedOutput output) {
		ApplicationContextRunner member = this.runner.withBean(Clerk.class)
			.withPropertyValues("clusterboot.messaging.service.concurrency=1");
		TwoNodes.run(member, member, (one, two) -> {
			Desk desk = two.getBean(Desk.class);
			IntStream.range(0, 4).forEach((i) -> assertThat(desk.serve(false).join()).isTrue());
			assertThat(List.of(desk.isOpen(), desk.isOpen())).containsExactlyInAnyOrder(true, false);
			ApplicationContext owner = one.getBean(Clerk.class).isRunning() ? one : two;
			Clerk first = owner.getBean(Clerk.class);
			CompletableFuture<Void> news = desk.news().then().toFuture();
			TwoNodes.await("the stream is open", () -> first.streaming);
			List<CompletableFuture<Boolean>> calls = new ArrayList<>(List.of(desk.serve(true)));
			TwoNodes.await("the call runs", () -> first.calls.get() == 5);
			calls.add(desk.serve(false));
			Cluster cluster = owner.getBean(Cluster.class);
			cluster.putMetadata(Map.of(Member.STANDBY_KEY, "true")).join();
			TwoNodes.await("the hand-over begins",
					() -> NodeServices.of(cluster).offers().own().offers().of(Offer.Kind.HANDLER).size() == 1);
			calls.add(desk.serve(false));
			first.release.complete(null);
			assertThat(calls).allSatisfy((call) -> assertThat(call).succeedsWithin(Patience.LIMIT).isEqualTo(true));
			assertThat(first.streaming).isFalse();
			assertThat(news).failsWithin(Patience.LIMIT)
				.withThrowableThat()
				.withCauseInstanceOf(UndeliveredException.class);
			assertThat(first.calls).hasValue(5);
			assertThat(one.getBean(Clerk.class).calls.get() + two.getBean(Clerk.class).calls.get()).isEqualTo(7);
			assertThat(output).doesNotContain("[messaging.", "Calls still run");
		});
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aSingletonThatDoesNotSayWhichInstanceAnswersFailsTheStart() {
		this.runner.withBean(Porter.class)
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContainingAll("Porter", "isOpen", "singleton = true", "singleton = false"));
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aBeanThatRunsOnEachMemberFailsTheStartUnlessATestHasRegisteredIt() {
		this.runner.withBean(PlainClerk.class)
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("@OnOneMember"));
		this.runner.withInitializer((context) -> context.getBeanFactory().registerSingleton("clerk", new PlainClerk()))
			.run((context) -> assertThat(context.getBean(Desk.class).serve(false).join()).isTrue());
	}

	@Test
	@Tag("slow")
	@Tag("patient")
	void aBeanThatGetsTheLocalInstanceInsteadOfAClientFailsTheStart() {
		this.runner.withBean(Clerk.class)
			.withBean("visitor", Visitor.class)
			.run((context) -> assertThat(context.getBean(Visitor.class).desk()).isNotInstanceOf(Clerk.class));
		TwoNodes.runner()
			.withConfiguration(AutoConfigurations.of(ClusterOwnershipAutoConfiguration.class))
			.withBean(Clerk.class)
			.withBean("visitor", Visitor.class)
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContainingAll("'visitor'", "@ImportClusterServices(Desk.class)"));
	}

	record Visitor(Desk desk, Clerk local) {
	}

	@ClusterExchange(singleton = true)
	interface Desk {

		CompletableFuture<Boolean> serve(boolean slowly);

		@ClusterExchange(singleton = false)
		boolean isOpen();

		Flux<String> news();

	}

	@ClusterExchange
	interface Door {

		boolean isOpen();

	}

	@ImportClusterServices({ Desk.class, Door.class })
	static class Client {

	}

	static class Employee implements SmartLifecycle {

		private volatile boolean running;

		public boolean isOpen() {
			return this.running;
		}

		@Override
		public void start() {
			this.running = true;
		}

		@Override
		public void stop() {
			this.running = false;
		}

		@Override
		public boolean isRunning() {
			return this.running;
		}

	}

	static class PlainClerk extends Employee implements Desk {

		final AtomicInteger calls = new AtomicInteger();

		final CompletableFuture<Void> release = new CompletableFuture<>();

		volatile boolean streaming;

		@Override
		public Flux<String> news() {
			return Flux.<String>never()
				.doOnSubscribe((subscription) -> this.streaming = true)
				.doOnCancel(() -> this.streaming = false);
		}

		@Override
		public CompletableFuture<Boolean> serve(boolean slowly) {
			this.calls.incrementAndGet();
			if (slowly) {
				this.release.join();
			}
			return CompletableFuture.completedFuture(isRunning());
		}

	}

	@OnOneMember("desk")
	static class Clerk extends PlainClerk {

	}

	@OnOneMember(value = "porter", role = "night")
	static class Porter extends Employee implements Door {

	}

}
