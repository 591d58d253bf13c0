package io.clusterboot.internal.runtime;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterId;
import io.clusterboot.Evidence;
import io.clusterboot.MemberEvent;
import io.clusterboot.MemberStatus;
import io.clusterboot.MemberUpEvent;
import io.clusterboot.NodeAddress;
import io.clusterboot.NodeId;
import io.clusterboot.Unreachability;
import io.clusterboot.testsupport.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests clusters of a few real nodes over gRPC.
 */
class ClusterOverGrpcTests {

	private final TestCluster cluster = new TestCluster();

	@AfterEach
	void close() {
		this.cluster.close();
	}

	@Test
	void aSingleNodeFormsACluster() {
		this.cluster.form(1);
		this.cluster.await("the member is the leader", () -> this.cluster.node(0).isLeader());
	}

	@Test
	void fiveNodesFormOneClusterWithOneLeader() {
		this.cluster.form(5);
		this.cluster.await("a leader", () -> this.cluster.nodes().stream().anyMatch(ClusterRuntime::isLeader));
		assertThat(this.cluster.nodes()).filteredOn(ClusterRuntime::isLeader).hasSize(1);
		assertThat(this.cluster.node(0).state().members()).extracting((member) -> member.upNumber())
			.doesNotHaveDuplicates();
	}

	@Test
	void eventsArriveInAValidOrderAndLeadToTheState() {
		EventReplay replay = new EventReplay();
		Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
		ClusterRuntime first = this.cluster.add();
		first.subscribe((event) -> {
			try {
				assertThat(first.state().view()).isGreaterThanOrEqualTo(event.state().view());
				replay.apply(event);
			}
			catch (Throwable ex) {
				failures.add(ex);
			}
		});
		first.join();
		for (int i = 0; i < 3; i++) {
			this.cluster.add().join();
		}
		this.cluster.awaitAgreement(4);
		assertThat(this.cluster.forget(3).leave()).succeedsWithin(Patience.LIMIT);
		this.cluster.awaitAgreement(3);
		first.close();
		assertThat(failures).isEmpty();
		assertThat(replay.statuses()).isEmpty();
		this.cluster.forget(0);
	}

	@Test
	void aLeavingMemberIsPublishedAsLeavingExitingAndRemoved() {
		this.cluster.form(3);
		Queue<String> published = new ConcurrentLinkedQueue<>();
		NodeId leaving = this.cluster.node(1).self();
		this.cluster.node(2).subscribe((event) -> {
			if (event instanceof MemberEvent change && change.member().id().equals(leaving)) {
				published.add(change.getClass().getSimpleName());
			}
		});
		ClusterRuntime left = this.cluster.forget(1);
		assertThat(left.leave()).succeedsWithin(Patience.LIMIT);
		assertThat(left.state().members()).isEmpty();
		this.cluster.awaitAgreement(2);
		this.cluster.await("four events received", () -> published.size() == 4);
		assertThat(published).containsExactly("MemberUpEvent", "MemberLeavingEvent", "MemberExitingEvent",
				"MemberRemovedEvent");
	}

	@Test
	void aMemberCanMakeAnotherMemberLeave() {
		this.cluster.form(3);
		NodeAddress address = this.cluster.node(2).self().address();
		assertThat(this.cluster.node(0).leave(address)).succeedsWithin(Patience.LIMIT);
		ClusterRuntime left = this.cluster.forget(2);
		this.cluster.awaitAgreement(2);
		this.cluster.await("left the cluster", () -> left.state().members().isEmpty());
	}

	@Test
	@Tag("slow")
	void aCrashedNodeIsDetectedWithinThreeSecondsAndRemoved() {
		this.cluster.form(5);
		NodeAddress crashed = this.cluster.crash(3);
		long start = System.nanoTime();
		this.cluster.await("reported as crashed", () -> this.cluster.nodes()
			.stream()
			.allMatch((node) -> node.state().members().size() == 4 || evidence(node, crashed) == Evidence.CRASHED));
		assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(3));
		this.cluster.awaitAgreement(4);
	}

	@Test
	@Tag("slow")
	void aDownedNodeRejoins() {
		this.cluster.form(3);
		ClusterRuntime downed = this.cluster.node(2);
		NodeId before = downed.self();
		assertThat(this.cluster.node(0).down(before.address())).succeedsWithin(Duration.ofSeconds(5));
		this.cluster.await("a new incarnation", () -> downed.self().incarnation() > before.incarnation());
		this.cluster.awaitAgreement(3);
	}

	@Test
	void aRestartedNodeReplacesItsPreviousIncarnation() {
		this.cluster.form(3);
		NodeId before = this.cluster.node(2).self();
		Queue<ClusterEvent> published = new ConcurrentLinkedQueue<>();
		NodeAddress address = this.cluster.crash(2);
		this.cluster.node(0).subscribe(published::add);
		ClusterRuntime restarted = this.cluster.add(address, null, (settings) -> settings);
		restarted.join();
		this.cluster.awaitAgreement(3);
		assertThat(restarted.self().incarnation()).isGreaterThan(before.incarnation());
		assertThat(this.cluster.node(0).state().member(before)).isEmpty();
		this.cluster.await("the event of the new incarnation", () -> published.stream()
			.anyMatch((event) -> event instanceof MemberUpEvent up && up.member().id().equals(restarted.self())));
		List<String> order = published.stream()
			.filter((event) -> event instanceof MemberEvent change && change.member().address().equals(address))
			.map((event) -> event.getClass().getSimpleName())
			.toList();
		assertThat(order).containsSubsequence("MemberRemovedEvent", "MemberUpEvent");
	}

	@Test
	void metadataIsPropagatedToAllMembers() {
		this.cluster.form(3);
		NodeId id = this.cluster.node(1).self();
		assertThat(this.cluster.node(1).putMetadata(Map.of("http-port", "8080"))).succeedsWithin(Patience.LIMIT);
		this.cluster.await("metadata everywhere", () -> this.cluster.nodes()
			.stream()
			.allMatch((node) -> "8080".equals(node.state().member(id).orElseThrow().metadata().get("http-port"))));
	}

	@Test
	void aNodeWithAnotherClusterNameCannotJoin() {
		this.cluster.form(2);
		ClusterRuntime outsider = this.cluster.add(null, (settings) -> settings.name("another"));
		outsider.join();
		this.cluster.await("rejected",
				() -> outsider.state().blockedBy().stream().anyMatch((reason) -> reason.contains("another")));
		this.cluster.forget(2);
		this.cluster.awaitAgreement(2);
		assertThat(outsider.state().members()).isEmpty();
	}

	@Test
	void httpRequestsAndRandomBytesDoNotAffectTheCluster() throws IOException {
		this.cluster.form(2);
		ClusterId id = this.cluster.node(0).state().clusterId();
		int port = this.cluster.node(0).self().address().port();
		byte[] random = new byte[4096];
		new Random(3).nextBytes(random);
		for (int i = 0; i < 10; i++) {
			send(port, "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
			send(port, random);
		}
		this.cluster.add().join();
		this.cluster.awaitAgreement(3);
		assertThat(this.cluster.node(2).state().clusterId()).isEqualTo(id);
	}

	@Test
	@Tag("slow")
	void aBlockedListenerMakesNoMemberUnreachable() {
		CountDownLatch release = new CountDownLatch(1);
		ClusterRuntime slow = this.cluster.add();
		slow.subscribe((event) -> awaitQuietly(release));
		slow.join();
		this.cluster.add().join();
		this.cluster.add().join();
		this.cluster.awaitAgreement(3);
		Queue<Unreachability> reports = new ConcurrentLinkedQueue<>();
		long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(6);
		this.cluster.await("time passed", () -> {
			this.cluster.nodes().forEach((node) -> {
				reports.addAll(node.state().unreachable());
				reports.addAll(node.state().suspected());
			});
			return System.nanoTime() > end;
		});
		assertThat(reports).isEmpty();
		release.countDown();
	}

	@Test
	@Tag("slow")
	void tenNodesThatStartTogetherFormOneCluster() {
		ClusterRuntime seed = this.cluster.add();
		for (int i = 1; i < 10; i++) {
			this.cluster.add();
		}
		this.cluster.nodes().forEach(ClusterRuntime::join);
		this.cluster.awaitAgreement(10);
		assertThat(seed.state().members()).allMatch((member) -> member.status() == MemberStatus.UP);
	}

	private static Evidence evidence(ClusterRuntime node, NodeAddress subject) {
		return node.state()
			.unreachable()
			.stream()
			.filter((report) -> report.member().address().equals(subject))
			.map(Unreachability::evidence)
			.findFirst()
			.orElse(Evidence.LINK);
	}

	private static void send(int port, byte[] bytes) throws IOException {
		try (Socket socket = new Socket("127.0.0.1", port); OutputStream out = socket.getOutputStream()) {
			out.write(bytes);
		}
		catch (java.net.SocketException ex) {
			// The connection was closed before all bytes were sent.
		}
	}

	private static void awaitQuietly(CountDownLatch latch) {
		try {
			latch.await(Patience.SECONDS, TimeUnit.SECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
