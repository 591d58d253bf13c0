package io.clusterboot.internal.sharing;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

import io.clusterboot.NodeId;
import io.clusterboot.internal.feature.NodeServices;
import io.clusterboot.internal.feature.ShutdownStage;
import io.clusterboot.internal.feature.Timer;
import io.clusterboot.internal.messaging.Nodes;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link SharedState}, on real nodes. */
class SharedStateTests {

	private final Nodes nodes = new Nodes(2);

	private final List<Timer> timers = new ArrayList<>();

	@AfterEach
	void close() {
		this.timers.forEach(Timer::close);
		this.nodes.close();
	}

	@Test
	void aMemberThatJoinsLaterGetsTheValue() {
		SharedState<String> first = stateOn(this.nodes.node(0), 60_000);
		first.show(() -> "busy");
		Nodes.await("the own value", () -> "busy".equals(first.valueOf(idOf(0))));
		SharedState<String> late = stateOn(this.nodes.add(), 60_000);
		Nodes.await("a repetition", () -> "busy".equals(late.valueOf(idOf(0))));
		assertThat(late.valueOf(idOf(1))).isNull();
	}

	@Test
	void aValueThatIsNoLongerRepeatedExpires() {
		AtomicReference<String> value = new AtomicReference<>("busy");
		SharedState<String> reader = stateOn(this.nodes.node(1), 100);
		stateOn(this.nodes.node(0), 100).show(value::get);
		Nodes.await("the value", () -> reader.valueOf(idOf(0)) != null);
		value.set(null);
		Nodes.await("its end", () -> reader.valueOf(idOf(0)) == null);
	}

	@Test
	void aSingleValueReachesTheListenerOfEachMember() {
		List<String> received = new CopyOnWriteArrayList<>();
		SharedState<String> sender = stateOn(this.nodes.node(0), 60_000);
		sender.onValue((member, value) -> received.add("here " + value));
		stateOn(this.nodes.node(1), 60_000).onValue((member, value) -> received.add(member + " " + value));
		sender.sendOnce("done");
		Nodes.await("both values", () -> received.size() == 2);
		assertThat(received).containsExactlyInAnyOrder("here done", idOf(0) + " done");
	}

	@Test
	void aLargerClusterRepeatsLessOftenButTwiceBeforeTheExpiry() {
		SharedState.Pace pace = SharedState.Pace.USUAL;
		assertThat(Stream.of(9, 10, 29, 500).map(pace::pauseMs)).containsExactly(1000L, 2000L, 3000L, 4000L);
		assertThat(pace.validityMs()).isEqualTo(10_000);
	}

	@Test
	void theExampleOfTheManualWorks() {
		Nodes.Node one = this.nodes.node(0);
		Nodes.Node two = this.nodes.node(1);
		NodeServices node = one.runtime().services();
		try (Backlogs reader = new Backlogs(two.runtime().services(), two.runtime(), two.messenger(),
				new ArrayDeque<>());
				Backlogs busy = new Backlogs(node, one.runtime(), one.messenger(), new ArrayDeque<>(List.of(1, 2)))) {
			Nodes.await("the backlog", () -> "2 waiting".equals(reader.of(one.id())) && busy.of(two.id()) != null);
			node.shutdownSteps(ShutdownStage.TOPICS).forEach((step) -> step.start().join());
			assertThat(node.notices().count("messaging.backlog-lost")).isOne();
		}
	}

	private NodeId idOf(int index) {
		return this.nodes.node(index).id();
	}

	private SharedState<String> stateOn(Nodes.Node node, long longestMs) {
		Timer timer = node.runtime().services().newTimer();
		this.timers.add(timer);
		return new SharedState<>(node.runtime(), node.messenger(), timer, "mood", String.class,
				new SharedState.Pace(20, longestMs, Patience.LIMIT.toMillis()));
	}

}
