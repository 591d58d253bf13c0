package io.clusterboot.simulator.run;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.clusterboot.MemberStatus;
import io.clusterboot.NodeId;
import io.clusterboot.internal.node.ProtocolState;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.MemberTable;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.cluster.SimulationListener;
import org.jspecify.annotations.Nullable;

/**
 * Records the events of a run for a {@link RunReport}. If several nodes observe the same
 * change of an incarnation, their observations form one event with the time of the first
 * and of the last one.
 */
final class RunRecorder implements ProtocolStateListener, SimulationListener {

	private static final String OUTSIDE = "OUTSIDE";

	private static final String STOPPED = "STOPPED";

	/** The number of samples of the cluster size. */
	private static final long SAMPLES = 600;

	private final SimulatedCluster cluster;

	private final String[] status;

	private final long[] since;

	private final boolean[] leads;

	private final List<RunReport.Phase> phases = new ArrayList<>();

	private final Map<String, RunReport.Event> known = new LinkedHashMap<>();

	private final List<RunReport.Event> events = new ArrayList<>();

	private final List<RunReport.Size> sizes = new ArrayList<>();

	RunRecorder(SimulatedCluster cluster, ProtocolStateMonitor stateMonitor, long millis) {
		this.cluster = cluster;
		int nodes = cluster.setup().nodes().size();
		this.status = new String[nodes];
		Arrays.fill(this.status, STOPPED);
		this.since = new long[nodes];
		this.leads = new boolean[nodes];
		stateMonitor.addListener(this);
		cluster.listen(this);
		sample(Math.max(10, millis / SAMPLES));
	}

	private void sample(long every) {
		int least = Integer.MAX_VALUE;
		int most = 0;
		int agreeing = 0;
		int running = 0;
		for (int i = 0; i < this.status.length; i++) {
			SimulatedNode node = this.cluster.node(i);
			running += node.isRunning() ? 1 : 0;
			ProtocolState protocolState = node.isPaused() ? null : node.protocolState();
			if (protocolState != null) {
				least = Math.min(least, protocolState.tables().members().size());
				most = Math.max(most, protocolState.tables().members().size());
				agreeing += protocolState.agreement().holds() ? 1 : 0;
			}
		}
		this.sizes.add(new RunReport.Size(this.cluster.now(), Math.min(least, most), most, agreeing, running));
		this.cluster.at(this.cluster.now() + every, () -> sample(every));
	}

	@Override
	public boolean wantsSnapshots() {
		return false;
	}

	@Override
	public void onStarted(SimulatedNode node) {
		setStatus(node.index(), OUTSIDE);
	}

	@Override
	public void onEnded(SimulatedNode node, Output.@Nullable Terminated end) {
		setStatus(node.index(), node.isRunning() ? OUTSIDE : STOPPED);
		this.leads[node.index()] = false;
		if (end != null) {
			addEvent("ended", node, "node " + node.index() + " ends its membership: " + end.message());
		}
	}

	@Override
	public void onDowning(SimulatedNode node, Set<NodeId> down) {
		addEvent("decision", node,
				"node " + node.index() + " downs " + down.stream().map(RunRecorder::nameOf).toList());
	}

	private void addEvent(String kind, SimulatedNode node, String text) {
		long now = this.cluster.now();
		this.events.add(new RunReport.Event(kind, node.index(), now, now, 1, text));
	}

	@Override
	public void onProtocolStateChanged(SimulatedNode node, @Nullable ProtocolState before,
			@Nullable ProtocolState after) {
		if (after == null) {
			return;
		}
		MemberRecord self = after.tables().members().get(after.self());
		setStatus(node.index(), (self != null) ? self.status().name() : OUTSIDE);
		boolean leadsNow = after.leads();
		if (leadsNow && !this.leads[node.index()]) {
			addEvent("leader", node, "node " + node.index() + " leads");
		}
		this.leads[node.index()] = leadsNow;
		boolean sameCluster = before != null && before.clusterId().equals(after.clusterId())
				&& before.self().equals(after.self());
		MemberTable old = (before != null && sameCluster) ? before.tables().members() : MemberTable.EMPTY;
		members(old, after.tables().members());
		Set<NodeId> missedBefore = (before != null && sameCluster) ? before.verdict().unreachable() : Set.of();
		after.verdict()
			.unreachable()
			.stream()
			.filter((id) -> !missedBefore.contains(id))
			.forEach((id) -> addObservation("unreachable", id));
		missedBefore.stream()
			.filter((id) -> !after.verdict().unreachable().contains(id) && after.tables().members().get(id) != null)
			.forEach((id) -> addObservation("reachable", id));
	}

	private void members(MemberTable before, MemberTable after) {
		if (before == after) {
			return;
		}
		for (MemberRecord record : after.live()) {
			MemberRecord old = before.get(record.id());
			boolean isRelevant = record.status() == MemberStatus.UP || record.status() == MemberStatus.DOWN;
			if (isRelevant && (old == null || old.status() != record.status())) {
				addObservation((record.status() == MemberStatus.UP) ? "up" : "down", record.id());
			}
		}
		for (MemberRecord record : before.live()) {
			if (after.get(record.id()) == null) {
				addObservation("removed", record.id());
			}
		}
	}

	/**
	 * Adds an observation to its event. An observation long after the previous one starts
	 * a new event.
	 */
	private void addObservation(String kind, NodeId id) {
		long now = this.cluster.now();
		RunReport.Event event = this.known.get(kind + id);
		if (event != null && now - event.last() > FaultHistory.RECOVERY_TIME_MS) {
			this.events.add(event);
			event = null;
		}
		this.known.put(kind + id, (event == null)
				? new RunReport.Event(kind, SimulatedCluster.indexOf(id.address()), now, now, 1,
						nameOf(id) + " " + kind)
				: new RunReport.Event(kind, event.node(), event.first(), now, event.seenBy() + 1, event.text()));
	}

	private static String nameOf(NodeId id) {
		return "node " + SimulatedCluster.indexOf(id.address()) + " #" + Long.toUnsignedString(id.incarnation(), 36);
	}

	private void setStatus(int node, String now) {
		if (!this.status[node].equals(now)) {
			endPhase(node);
			this.status[node] = now;
		}
	}

	private void endPhase(int node) {
		if (this.cluster.now() > this.since[node]) {
			this.phases.add(new RunReport.Phase(node, this.since[node], this.cluster.now(), this.status[node]));
		}
		this.since[node] = this.cluster.now();
	}

	List<RunReport.Phase> phases() {
		for (int i = 0; i < this.status.length; i++) {
			endPhase(i);
		}
		this.phases.sort(Comparator.comparingInt(RunReport.Phase::node).thenComparingLong(RunReport.Phase::from));
		return this.phases;
	}

	List<RunReport.Event> events() {
		List<RunReport.Event> all = new ArrayList<>(this.events);
		all.addAll(this.known.values());
		all.sort(Comparator.comparingLong(RunReport.Event::first));
		return all;
	}

	List<RunReport.Size> sizes() {
		return this.sizes;
	}

}
