package io.clusterboot.standalone;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

import io.clusterboot.NodeAddress;
import io.clusterboot.testsupport.Patience;
import io.clusterboot.topics.ClusterTopics;
import io.clusterboot.topics.Topic;
import io.clusterboot.topics.TopicGapEvent;
import io.clusterboot.topics.TopicListener;
import io.clusterboot.topics.TopicSubscription;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the topics of a {@link ClusterNode}, with the example of the reference.
 */
class NodeTopicsTests {

	private final List<Object> seen = new CopyOnWriteArrayList<>();

	@Test
	void aNodeThatIsClosedRightAfterPublishingLosesNothing() throws InterruptedException {
		try (ClusterNode subscriber = start(List.of())) {
			assertThat(subscribe(subscriber.topics()).ready()).succeedsWithin(Patience.LIMIT);
			try (ClusterNode publisher = start(List.of(subscriber.cluster().self().address()))) {
				await("joined", () -> publisher.cluster().state().leader() != null);
				publisher.topics().topic("prices", String.class).publish("ACME");
			}
			await("removed", () -> subscriber.cluster().state().members().size() == 1);
			subscriber.topics().topic("prices", String.class).publish("end");
			await("received", () -> this.seen.contains("end"));
			assertThat(this.seen).containsExactly("ACME", "end");
		}
	}

	private static void await(String what, BooleanSupplier condition) throws InterruptedException {
		long start = System.nanoTime();
		while (!condition.getAsBoolean()) {
			assertThat(Duration.ofNanos(System.nanoTime() - start)).as(what).isLessThan(Patience.LIMIT);
			Thread.sleep(5);
		}
	}

	private static ClusterNode start(List<NodeAddress> seedNodes) {
		return ClusterNode
			.start(Patience.settings().address(new NodeAddress("127.0.0.1", 0)).seedNodes(seedNodes).build());
	}

	private TopicSubscription subscribe(ClusterTopics topics) {
		Topic<String> prices = topics.topic("prices", String.class);
		TopicSubscription subscription = prices.subscribe(new TopicListener<>() {

			@Override
			public void onMessage(String symbol) {
				reload(symbol);
			}

			@Override
			public void onGap(TopicGapEvent gap) {
				reloadAll();
			}

		});
		return subscription;
	}

	private void reload(String symbol) {
		this.seen.add(symbol);
	}

	private void reloadAll() {
		this.seen.add("all");
	}

}
