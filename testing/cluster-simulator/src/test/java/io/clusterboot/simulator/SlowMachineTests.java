package io.clusterboot.simulator;

import java.util.List;

import io.clusterboot.Unreachability;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.simulator.cluster.Setup;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.run.Simulation;
import io.clusterboot.simulator.schedule.Schedule;
import io.clusterboot.simulator.schedule.ScheduleReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests nodes that are slow, paused or waiting. They must not consider healthy members
 * unreachable.
 */
class SlowMachineTests {

	private Recorder recorder;

	private SimulatedCluster create(Setup setup) {
		SimulatedCluster cluster = new SimulatedCluster(setup);
		this.recorder = Recorder.of(cluster);
		return cluster;
	}

	@Test
	void nodesWithALateEventLoopConsiderNoMemberUnreachable() {
		SimulatedCluster cluster = formed(1, 3, 3);
		SimulatedNode paused = cluster.node(2);
		List<SimulatedNode> late = cluster.without(paused);
		paused.pause();
		for (int i = 0; i < 40; i++) {
			cluster.runFor(500);
			late.forEach((node) -> node.late(480));
		}
		assertThat(late).allSatisfy((node) -> assertThat(node.state().unreachable()).isEmpty());
		cluster.runUntil("pause detected once the event loops are on time", 20_000,
				() -> late.stream().allMatch((node) -> node.state().unreachable().size() == 1));
	}

	@Test
	void aRareShortDelayDoesNotDelayTheDetection() {
		SimulatedCluster cluster = formed(2, 3, 3);
		SimulatedNode paused = cluster.node(2);
		List<SimulatedNode> others = cluster.without(paused);
		paused.pause();
		cluster.runFor(2000);
		others.forEach((node) -> node.late(150));
		cluster.runFor(4500);
		assertThat(others).allSatisfy((node) -> assertThat(node.state().unreachable()).hasSize(1));
	}

	@Test
	void nodesThatAreAlwaysALittleLateAccuseLaterButStillDo() {
		SimulatedCluster cluster = formed(2, 3, 3);
		SimulatedNode paused = cluster.node(2);
		List<SimulatedNode> others = cluster.without(paused);
		runLate(cluster, others, 20_000);
		paused.pause();
		runLate(cluster, others, 7000);
		assertThat(others).allSatisfy((node) -> assertThat(node.state().unreachable()).isEmpty());
		runLate(cluster, others, 4000);
		assertThat(others).allSatisfy((node) -> assertThat(node.state().unreachable()).hasSize(1));
		runLate(cluster, others, 10_000);
		assertThat(others).allSatisfy((node) -> assertThat(node.state().members()).hasSize(3));
		runLate(cluster, others, 12_000);
		assertThat(others).allSatisfy((node) -> assertThat(node.state().members()).hasSize(2));
	}

	@Test
	void nodesThatAreLateThemselvesDoNotReplaceALeaderThatPausesForFourSeconds() {
		SimulatedCluster cluster = formed(2, 3, 3);
		cluster.runFor(5000);
		SimulatedNode leader = cluster.nodes()
			.stream()
			.filter((node) -> node.id().equals(node.state().leader()))
			.findFirst()
			.orElseThrow();
		List<SimulatedNode> others = cluster.without(leader);
		runLate(cluster, others, 20_000);
		leader.pause();
		runLate(cluster, others, 4000);
		assertThat(others).allSatisfy((node) -> assertThat(node.state().leader()).isEqualTo(leader.id()));
		runLate(cluster, others, 8000);
		assertThat(others)
			.allSatisfy((node) -> assertThat(node.state().leader()).isNotNull().isNotEqualTo(leader.id()));
	}

	private static void runLate(SimulatedCluster cluster, List<SimulatedNode> nodes, long millis) {
		for (long time = 0; time < millis; time += 250) {
			cluster.runFor(250);
			nodes.forEach((node) -> node.late(150));
		}
	}

	@Test
	void aResumedNodeHandlesWaitingMessagesBeforeItReportsOthers() {
		SimulatedCluster cluster = formed(3, 5, 3);
		SimulatedNode paused = cluster.node(4);
		paused.pause();
		cluster.runFor(15_000);
		int before = this.recorder.history(paused).size();
		paused.resume();
		cluster.runUntil("back", 10_000, cluster::agreedOnAll);
		assertThat(this.recorder.history(paused).subList(before, this.recorder.history(paused).size()))
			.allSatisfy((state) -> assertThat(state.suspected())
				.noneMatch((report) -> report.observedBy().contains(paused.id())));
	}

	@ParameterizedTest
	@ValueSource(longs = { 10, 13, 19 })
	void aResumedNodeWithoutANetworkConfirmsNoReportFromBeforeItsPause(long seed) {
		Schedule schedule = ScheduleReader.read("""
				name: outdated-dispute
				duration: 45s
				wire: false
				faults:
				  - {pause: 4, at: 10s, for: 10s}
				  - {stall: 3, min: 300ms, max: 400ms, min-gap: 300ms, max-gap: 500ms, at: 9s, for: 9500ms}
				  - {pause: 3, at: 19s, for: 6s}
				  - {cut: 3, at: 19s, for: 8500ms}
				expectations:
				  - {never-unreachable: 4, from: 22s}
				""");
		assertThat(Simulation.run(schedule, seed).violations()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 14, 52 })
	void aResumedNodeWithoutLinksConfirmsNoReportFromBeforeItsPause(long seed) {
		Schedule schedule = ScheduleReader.read("""
				name: dispute-without-helpers
				nodes: 3
				duration: 40s
				wire: false
				faults:
				  - {pause: 2, at: 10s, for: 10s}
				  - {stall: 1, min: 300ms, max: 400ms, min-gap: 300ms, max-gap: 500ms, at: 9s, for: 9500ms}
				  - {pause: 1, at: 19s, for: 6s}
				  - {cut: 1, refuses: true, at: 19s, for: 6020ms}
				expectations:
				  - {never-unreachable: 2, from: 23s}
				""");
		assertThat(Simulation.run(schedule, seed).violations()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3 })
	void aStallingNodeWithAFrozenHelperReportsACrashBeforeItsNextStall(long seed) {
		SimulatedCluster cluster = formed(seed, 3, 3);
		SimulatedNode observer = cluster.node(0);
		SimulatedNode crashed = cluster.node(2);
		for (int i = 0; i < 2; i++) {
			stall(cluster, observer);
			cluster.runFor(2500);
		}
		cluster.node(1).pause();
		stall(cluster, observer);
		crashed.crash();
		cluster.runFor(2500);
		assertThat(observer.state().unreachable()).extracting(Unreachability::member).contains(crashed.id());
	}

	private static void stall(SimulatedCluster cluster, SimulatedNode node) {
		node.pause();
		cluster.runFor(1200);
		node.resume();
	}

	@Test
	void aNodeThatLearnsOfItsDowningAndRemovalTogetherHasNotLeft() {
		SimulatedCluster cluster = formed(5, 3, 1);
		cluster.runFor(2000);
		SimulatedNode late = cluster.node(2);
		late.pause();
		cluster.node(1).down(late);
		cluster.runUntil("removed", 4000, () -> cluster.agreedOn(cluster.without(late)));
		cluster.runFor(1000);
		late.resume();
		cluster.runUntil("back", 10_000, cluster::agreedOnAll);
		assertThat(this.recorder.ends(late)).extracting(Output.Terminated::cause).containsExactly(Output.Cause.REMOVED);
	}

	@Test
	void aNodeThatWaitsForItsSeedNodesLogsIt() {
		SimulatedCluster cluster = create(Setup.of(4, 2, 1, (settings) -> settings));
		SimulatedNode waiting = cluster.node(1);
		waiting.start();
		cluster.runFor(5900);
		assertThat(waitingNotices(waiting)).isEmpty();
		cluster.runFor(50_000);
		assertThat(waitingNotices(waiting)).extracting(Output.Notice::severity)
			.containsExactly(Output.Severity.WARN, Output.Severity.ERROR);
		assertThat(waitingNotices(waiting).get(0).message()).startsWith("Not in a cluster after 6 s")
			.contains("seed node n00000:7946", "This node is not a seed node");
		cluster.node(0).start();
		cluster.runUntil("formed", 10_000, cluster::agreedOnAll);
		cluster.runFor(60_000);
		assertThat(waitingNotices(waiting)).hasSize(2);
	}

	private SimulatedCluster formed(long seed, int size, int seedNodes) {
		SimulatedCluster cluster = create(Setup.of(seed, size, seedNodes, (settings) -> settings));
		cluster.startAll();
		cluster.runUntil("formed", 10_000, cluster::agreedOnAll);
		return cluster;
	}

	private List<Output.Notice> waitingNotices(SimulatedNode node) {
		return this.recorder.notices(node).stream().filter((notice) -> notice.topic().equals("waiting")).toList();
	}

}
