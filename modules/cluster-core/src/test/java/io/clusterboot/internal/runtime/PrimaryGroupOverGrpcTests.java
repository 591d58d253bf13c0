package io.clusterboot.internal.runtime;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterState;
import io.clusterboot.MemberStatus;
import io.clusterboot.MembershipEndedEvent;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.Voter;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.settings.FailureDetectorSettings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests clusters of real nodes over gRPC that are all seed nodes: the leader after a
 * crash, and settings that change.
 */
class PrimaryGroupOverGrpcTests {

	private final TestCluster cluster = new TestCluster();

	private final Queue<ClusterEvent> events = new ConcurrentLinkedQueue<>();

	private List<NodeAddress> seedNodes = List.of();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	@Tag("slow")
	void ofTwoNodesTheSurvivorLeadsAfterTheLeaderHasCrashed() throws IOException {
		form(2);
		survivesCrashOfTheFirst();
	}

	@Test
	@Tag("slow")
	void withAWitnessTheSurvivorLeadsAndStaysTheLeaderWhenTheOtherNodeReturns() throws IOException {
		this.cluster.sharing(new InMemoryLeaseStore());
		form(2);
		survivesCrashOfTheFirst();
		add(this.seedNodes.get(0), 10).join();
		this.cluster.awaitAgreement(2);
		assertThat(this.cluster.node(0).isLeader()).as("the current leader is kept").isTrue();
	}

	@Test
	@Tag("slow")
	void twoSeedNodesElectALeaderAlthoughTheThirdHasAnotherName() throws IOException {
		this.seedNodes = freeAddresses(3);
		for (NodeAddress address : this.seedNodes) {
			this.cluster.add(address, null, (settings) -> settings.seedNodes(this.seedNodes)
				.name(address.equals(this.seedNodes.get(0)) ? "shpo" : "shop"));
		}
		this.cluster.nodes().forEach(ClusterRuntime::join);
		ClusterRuntime misnamed = this.cluster.forget(0);
		this.cluster.awaitAgreement(2);
		this.cluster.await("led", () -> this.cluster.nodes().stream().anyMatch(ClusterRuntime::isLeader));
		this.cluster.await("explained", () -> misnamed.state().blockedBy().size() == 2);
		assertThat(misnamed.state().blockedBy())
			.allMatch((reason) -> reason.contains("this is cluster 'shop' and not 'shpo'"));
	}

	@Test
	@Tag("slow")
	void ofTwoReplicasThatDoNotFindEachOtherOnlyTheOneWithTheWitnessLeads() {
		this.cluster.sharing(new InMemoryLeaseStore());
		ClusterRuntime first = this.cluster.add();
		first.join();
		this.cluster.await("led", first::isLeader);
		ClusterRuntime second = this.cluster.add(null, (settings) -> settings.seedNodes(List.of()));
		second.join();
		this.cluster.await("refused by the witness",
				() -> second.isLeader() || second.state().group().witness() == Voter.State.VOTES_ELSEWHERE);
		assertThat(second.isLeader()).isFalse();
		assertThat(second.state().blockedBy()).anyMatch((reason) -> reason.contains("this group cannot join it"));
		assertThat(first.isLeader()).isTrue();
	}

	/**
	 * On loopback a refused connection means that the node is not running, so that its
	 * vote expires at once.
	 */
	private void survivesCrashOfTheFirst() {
		ClusterRuntime survivor = this.cluster.node(1);
		NodeId before = survivor.self();
		survivor.subscribe(this.events::add);
		this.cluster.crash(0);
		this.cluster.await("alone and leader", () -> survivor.isLeader() && survivor.state().members().size() == 1);
		assertThat(survivor.self()).isEqualTo(before);
		assertThat(survivor.isPrimary()).isTrue();
		assertThat(this.events).noneMatch((event) -> event instanceof MembershipEndedEvent)
			.allMatch((event) -> event.state()
				.selfMember()
				.filter((member) -> member.status() == MemberStatus.UP)
				.isPresent());
	}

	@Test
	@Tag("slow")
	void aSeedNodeWhoseVoteExpiredVotesAgainWhenItReturns() throws IOException {
		form(2);
		survivesCrashOfTheFirst();
		assertThat(voters(this.cluster.node(0))).containsExactly(this.seedNodes.get(1));
		add(this.seedNodes.get(0), 10).join();
		this.cluster.awaitAgreement(2);
		this.cluster.await("both vote",
				() -> this.cluster.nodes()
					.stream()
					.allMatch((node) -> voters(node).containsAll(this.seedNodes) && node.isPrimary()));
	}

	@Test
	@Tag("slow")
	void aSettingThatIsRolledOutTakesEffectOnceAllMembersWantIt() throws IOException {
		form(3);
		for (int restarted = 1; restarted <= 3; restarted++) {
			ClusterRuntime old = this.cluster.forget(0);
			NodeAddress address = old.self().address();
			assertThat(old.leave()).succeedsWithin(Duration.ofSeconds(10));
			old.close();
			add(address, 5).join();
			this.cluster.awaitAgreement(3);
			int wanting = restarted % 3;
			this.cluster.await(wanting + " members want another value",
					() -> this.cluster.nodes()
						.stream()
						.allMatch((node) -> node.state().group().wanted().size() == wanting));
			assertThat(this.cluster.nodes()).extracting((node) -> node.state().group().settings().observers())
				.containsOnly((restarted < 3) ? 10 : 5);
		}
	}

	private void form(int count) throws IOException {
		this.seedNodes = freeAddresses(count);
		this.seedNodes.forEach((address) -> add(address, 10).join());
		this.cluster.awaitAgreement(count);
		this.cluster.await("the first node leads", () -> this.cluster.node(0).isLeader());
	}

	private ClusterRuntime add(NodeAddress address, int observers) {
		return this.cluster.add(address, null, (settings) -> configure(settings, observers));
	}

	private ClusterSettings.Builder configure(ClusterSettings.Builder settings, int observers) {
		FailureDetectorSettings detector = FailureDetectorSettings.DEFAULT;
		return settings.seedNodes(this.seedNodes)
			.failureDetector(detector.toBuilder().observers(observers).localHealth(true).build());
	}

	private static List<NodeAddress> voters(ClusterRuntime node) {
		ClusterState state = node.state();
		return state.group().voters().stream().map(Voter::address).toList();
	}

	/** Ports that are free now, in ascending order. */
	private static List<NodeAddress> freeAddresses(int count) throws IOException {
		List<ServerSocket> sockets = new ArrayList<>();
		List<NodeAddress> addresses = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
			sockets.add(socket);
			addresses.add(new NodeAddress("127.0.0.1", socket.getLocalPort()));
		}
		for (ServerSocket socket : sockets) {
			socket.close();
		}
		Collections.sort(addresses);
		return addresses;
	}

}
