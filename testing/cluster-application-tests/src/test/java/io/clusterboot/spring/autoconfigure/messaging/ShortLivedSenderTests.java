package io.clusterboot.spring.autoconfigure.messaging;

import java.util.concurrent.CompletableFuture;

import io.clusterboot.Cluster;
import io.clusterboot.MemberStatus;
import io.clusterboot.internal.assembly.ShutdownSequence;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.ShutdownStage;
import io.clusterboot.internal.offers.Offers;
import io.clusterboot.messaging.HandlerRegistration;
import io.clusterboot.messaging.Messenger;
import io.clusterboot.spring.ClusterListener;
import io.clusterboot.spring.ClusterTemplate;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Test;

import org.springframework.test.util.ReflectionTestUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a program that joins, sends and stops, before it knows the handlers of the
 * others.
 */
class ShortLivedSenderTests {

	@Test
	void itsShutdownWaitsForTheMessagesThatARouterHoldsBack() {
		TwoNodes.runner().withBean(Inbox.class).run((worker) -> {
			Cluster seed = worker.getBean(Cluster.class);
			CompletableFuture<Void> held = new CompletableFuture<>();
			CompletableFuture<Void> release = new CompletableFuture<>();
			// the worker returns its list under this lock
			Object exchange = ReflectionTestUtils.getField(worker.getBean(Messenger.class), "offers");
			new Thread(() -> {
				synchronized (exchange) {
					held.complete(null);
					release.join();
				}
			}).start();
			held.join();
			TwoNodes.runner().withPropertyValues("clusterboot.seed-nodes=" + seed.self().address()).run((sender) -> {
				try {
					TwoNodes.await("the worker is UP",
							() -> sender.getBean(Cluster.class)
								.state()
								.member(seed.self())
								.filter((member) -> member.status() == MemberStatus.UP)
								.isPresent());
					assertThat(sender.getBean(ClusterTemplate.class).anyMember().send("work", "last")).isNotDone();
					assertThat(sender.getBean(ShutdownSequence.class).stop(ShutdownStage.TOPICS)).isNotDone();
				}
				finally {
					release.complete(null);
				}
			});
			assertThat(worker.getBean(Inbox.class).received).succeedsWithin(Patience.LIMIT).isEqualTo("last");
		});
	}

	@Test
	void itsShutdownWaitsForAMemberThatTakesItsMessages() {
		TwoNodes.run(TwoNodes.runner(), TwoNodes.runner(), (worker, sender) -> {
			Offers offers = NodeServices.of(sender.getBean(Cluster.class)).offers();
			TwoNodes.await("all handlers are known", () -> offers.of(worker.getBean(Cluster.class).self()) != null);
			CompletableFuture<Void> sent = sender.getBean(ClusterTemplate.class).anyMember().send("work", "last");
			CompletableFuture<Void> stage = sender.getBean(ShutdownSequence.class).stop(ShutdownStage.TOPICS);
			assertThat(stage).isNotDone();
			CompletableFuture<Object> received = new CompletableFuture<>();
			worker.getBean(Messenger.class)
				.handle(HandlerRegistration.of("work", (message) -> received.complete(message.payload()),
						String.class));
			assertThat(stage).succeedsWithin(Patience.LIMIT);
			assertThat(sent).isCompleted();
			assertThat(received).succeedsWithin(Patience.LIMIT).isEqualTo("last");
		});
	}

	@Test
	void whatItSendsBeforeItHasJoinedArrives() {
		TwoNodes.runner().withBean(Inbox.class).run((worker) -> {
			TwoNodes.runner()
				.withPropertyValues("clusterboot.seed-nodes=" + worker.getBean(Cluster.class).self().address())
				.run((sender) -> assertThat(sender.getBean(ClusterTemplate.class).anyMember().send("work", "first"))
					.isNotCompletedExceptionally());
			assertThat(worker.getBean(Inbox.class).received).succeedsWithin(Patience.LIMIT).isEqualTo("first");
		});
	}

	static class Inbox {

		final CompletableFuture<String> received = new CompletableFuture<>();

		@ClusterListener("work")
		void on(String work) {
			this.received.complete(work);
		}

	}

}
