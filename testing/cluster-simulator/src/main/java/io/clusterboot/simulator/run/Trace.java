package io.clusterboot.simulator.run;

import java.util.Locale;
import java.util.function.Consumer;

import io.clusterboot.ClusterEvent;
import io.clusterboot.ClusterState;
import io.clusterboot.NodeId;
import io.clusterboot.internal.protocol.Output;
import io.clusterboot.internal.publishing.StateDifference;
import io.clusterboot.internal.state.MemberRecord;
import io.clusterboot.internal.state.ObservationRow;
import io.clusterboot.internal.state.Tables;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.cluster.SimulationListener;
import org.jspecify.annotations.Nullable;

/**
 * Writes a run as text. There is one line for each message that a node sends, each change
 * that it makes to the state of the cluster, each event that it publishes and each
 * message that it logs at INFO or above. Changes that a node receives are part of the
 * message.
 */
final class Trace implements SimulationListener {

	private final SimulatedCluster cluster;

	private final long from;

	private final Consumer<String> lines;

	private final TraceFormatter text = new TraceFormatter();

	/**
	 * Creates a trace.
	 * @param cluster the cluster, not yet started
	 * @param from the virtual time at which the trace begins, in ms
	 * @param lines receives each line
	 */
	Trace(SimulatedCluster cluster, long from, Consumer<String> lines) {
		this.cluster = cluster;
		this.from = from;
		this.lines = lines;
		cluster.listen(this);
	}

	@Override
	public boolean wantsMessages() {
		return true;
	}

	@Override
	public void onDisturbance(String what) {
		write("fault", what);
	}

	@Override
	public void onEnded(SimulatedNode node, Output.@Nullable Terminated end) {
		if (end != null) {
			line(node, "ends: " + this.text.named(end.message()));
		}
	}

	@Override
	public void onMessageSent(SimulatedNode sender, SimulatedNode receiver, Output.Network output) {
		write(TraceFormatter.place(sender.index()) + " -> " + TraceFormatter.place(receiver.index()),
				this.text.of(output));
	}

	@Override
	public void onNotice(SimulatedNode node, Output.Notice notice) {
		if (notice.severity() != Output.Severity.DEBUG) {
			line(node, "logs " + notice.severity() + ": " + this.text.named(notice.message()));
		}
	}

	@Override
	public void onTablesChanged(SimulatedNode node, Tables before, Tables after, boolean own) {
		if (!own) {
			return;
		}
		if (before.members().live().isEmpty()) {
			line(node, "begins with " + this.text.of(after.toDelta()));
			return;
		}
		for (MemberRecord member : after.members().live()) {
			MemberRecord old = before.members().get(member.id());
			if (old == null || old.status() != member.status()) {
				line(node, "writes " + this.text.of(member));
			}
		}
		for (MemberRecord member : before.members().live()) {
			if (after.members().get(member.id()) == null) {
				line(node, "writes " + this.text.of(member.id()) + " REMOVED");
			}
		}
		NodeId self = node.id();
		ObservationRow row = after.row(self);
		if (!row.subjects().equals(before.row(self).subjects())) {
			line(node, "writes " + this.text.of(row));
		}
		if (after.members().group() != before.members().group()) {
			line(node, "writes " + this.text.of(after.members().group()));
		}
	}

	@Override
	public void onStatePublished(SimulatedNode node, @Nullable ClusterState before, ClusterState after) {
		if (before != null) {
			for (ClusterEvent event : StateDifference.between(before, after)) {
				line(node, "publishes " + this.text.of(event));
			}
		}
	}

	private void line(SimulatedNode node, String what) {
		write(TraceFormatter.place(node.index()), what);
	}

	private void write(String where, String what) {
		if (this.cluster.now() >= this.from) {
			this.lines
				.accept(String.format(Locale.ROOT, "%7d  %-10s  %s", this.cluster.now() - this.from, where, what));
		}
	}

}
