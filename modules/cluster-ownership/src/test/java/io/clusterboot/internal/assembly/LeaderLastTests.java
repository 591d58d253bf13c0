package io.clusterboot.internal.assembly;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import io.clusterboot.Cluster;
import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterState;
import io.clusterboot.Member;
import io.clusterboot.MemberStatus;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.PrimaryGainedEvent;
import io.clusterboot.internal.feature.ShutdownStage;
import io.clusterboot.internal.ownership.ProcessWatch;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LeaderLast}, on the first of the members.
 */
class LeaderLastTests {

	private final List<Consumer<ClusterEvent>> subscribers = new ArrayList<>();

	private final AtomicBoolean left = new AtomicBoolean();

	private ClusterState state = state(0, "UP LEAVING UP");

	@ParameterizedTest
	@CsvSource(textBlock = """
			0, UP LEAVING UP,      true
			0, UP released UP,     true
			0, UP EXITING UP,      true
			# it is not the leader
			2, UP LEAVING UP,      false
			# it stops alone, as in a rolling update
			0, UP UP UP,           false
			# no member stays
			0, UP LEAVING released, false
			0, UP LEAVING JOINING, false
			# the next leader need not agree with this one
			0, UP unreachable UP,  false
			""")
	void aLeaderWaitsIfSomeMembersLeaveAndOthersStay(int leader, String members, boolean waits) {
		assertThat(LeaderLast.mustWait(state(leader, members))).isEqualTo(waits);
	}

	@Test
	void theLeaderLeavesWhenTheOthersAreGone() {
		CompletableFuture<Void> stopped = stop(Duration.ofHours(1));
		assertThat(this.left).isFalse();
		this.state = state(0, "UP UP");
		List.copyOf(this.subscribers).forEach((subscriber) -> subscriber.accept(new PrimaryGainedEvent(this.state)));
		assertThat(stopped).isCompleted();
		assertThat(this.left).isTrue();
		assertThat(this.subscribers).isEmpty();
	}

	@Test
	void theLeaderAlsoLeavesIfTheOthersDoNot() {
		assertThat(stop(Duration.ofMillis(50))).succeedsWithin(Patience.LIMIT);
		assertThat(this.left).isTrue();
	}

	@SuppressWarnings("unchecked")
	private CompletableFuture<Void> stop(Duration timeout) {
		Cluster cluster = (Cluster) Proxy.newProxyInstance(getClass().getClassLoader(),
				new Class<?>[] { Cluster.class }, (proxy, method, arguments) -> switch (method.getName()) {
					case "state" -> this.state;
					case "subscribe" -> subscribe((Consumer<ClusterEvent>) arguments[0]);
					default -> {
						this.left.set(true);
						yield CompletableFuture.completedFuture(null);
					}
				});
		return new ShutdownSequence(cluster, timeout).stop(ShutdownStage.MEMBERSHIP);
	}

	private Cluster.Subscription subscribe(Consumer<ClusterEvent> subscriber) {
		this.subscribers.add(subscriber);
		return () -> this.subscribers.remove(subscriber);
	}

	private static ClusterState state(int leader, String descriptions) {
		List<Member> members = new ArrayList<>();
		for (String description : descriptions.split(" ", -1)) {
			Member.Builder member = Member.builder(new NodeId(new NodeAddress("host", 1 + members.size()), 1));
			members.add((switch (description) {
				case "released" -> member.status(MemberStatus.UP).metadata(ProcessWatch.RELEASED);
				case "unreachable" -> member.status(MemberStatus.LEAVING).reachable(false);
				default -> member.status(MemberStatus.valueOf(description)).metadata(Map.of());
			}).build());
		}
		return ClusterState.builder("test", members.get(0).id())
			.members(members)
			.leader(members.get(leader).id())
			.build();
	}

}
