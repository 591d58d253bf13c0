package io.clusterboot.simulator.run;

import java.util.List;
import java.util.Random;

import io.clusterboot.NodeId;
import io.clusterboot.internal.node.ProtocolState;
import io.clusterboot.settings.ClusterSettings;
import io.clusterboot.simulator.cluster.SimulatedCluster;
import io.clusterboot.simulator.cluster.SimulatedNode;
import io.clusterboot.simulator.schedule.NodeFault;
import io.clusterboot.simulator.schedule.Selector;
import io.clusterboot.simulator.schedule.SettingsBinder;

/**
 * Starts, stops and pauses processes, and starts the related measurements.
 */
final class ProcessController {

	private final SimulatedCluster cluster;

	private final NodeSelection selection;

	private final Measurements measurements;

	private final DowningHistory downings;

	ProcessController(SimulatedCluster cluster, NodeSelection selection, Measurements measurements,
			DowningHistory downings) {
		this.cluster = cluster;
		this.selection = selection;
		this.measurements = measurements;
		this.downings = downings;
	}

	void start(SimulatedNode node) {
		if (!node.isRunning()) {
			node.start();
			this.measurements.agreement().started(node);
		}
	}

	void crash(SimulatedNode node) {
		if (node.isRunning()) {
			NodeId incarnation = node.id();
			node.crash();
			this.measurements.agreement().ended(node, incarnation);
			this.measurements.detection().cancel(node.index());
			this.measurements.detection().start(node, this.selection.live());
		}
	}

	void leave(SimulatedNode node) {
		if (node.isRunning()) {
			this.measurements.agreement().ended(node, node.id());
			node.leave();
		}
	}

	void restart(SimulatedNode node, NodeFault.Restart restart) {
		if (node.isRunning() && restart.leaves()) {
			leave(node);
			startWhenGone(node, restart);
		}
		else {
			crash(node);
			startLater(node, restart);
		}
	}

	private void startLater(SimulatedNode node, NodeFault.Restart restart) {
		if (restart.downMillis() == 0) {
			startAgain(node, restart);
			return;
		}
		this.cluster.at(this.cluster.now() + restart.downMillis(), () -> startAgain(node, restart));
	}

	private void startAgain(SimulatedNode node, NodeFault.Restart restart) {
		this.measurements.detection().cancel(node.index());
		if (!node.isRunning()) {
			ClusterSettings settings = SettingsBinder.apply(node.settings(), restart.settings());
			Selector seeds = restart.seedNodes();
			node.configure((seeds != null) ? settings.toBuilder().seedNodes(this.selection.addresses(seeds)).build()
					: settings);
		}
		start(node);
	}

	private void startWhenGone(SimulatedNode node, NodeFault.Restart restart) {
		if (node.isRunning()) {
			this.cluster.at(this.cluster.now() + 100, () -> startWhenGone(node, restart));
		}
		else {
			startLater(node, restart);
		}
	}

	void down(SimulatedNode subject, Selector by) {
		for (SimulatedNode operator : this.selection
			.nodes(this.selection.select(by, "down by", List.of(subject.index()), 0))) {
			ProtocolState protocolState = operator.protocolState();
			if (operator.isRunning() && !operator.isPaused() && protocolState != null && subject.isRunning()) {
				this.downings.recordDecision(subject.id(), this.cluster.now());
				operator.down(subject);
				return;
			}
		}
	}

	/** Pauses the running nodes that are not paused yet. */
	List<SimulatedNode> pause(List<Integer> nodes) {
		List<SimulatedNode> paused = this.selection.nodes(nodes)
			.stream()
			.filter((node) -> node.isRunning() && !node.isPaused())
			.toList();
		for (SimulatedNode node : paused) {
			node.pause();
			this.measurements.detection().ignoreObserver(node.index());
		}
		paused.forEach((node) -> this.measurements.detection().start(node, this.selection.live()));
		return paused;
	}

	void resume(List<SimulatedNode> paused) {
		for (SimulatedNode node : paused) {
			if (node.isPaused()) {
				this.measurements.detection().cancel(node.index());
				node.resume();
			}
		}
	}

	void stallLater(SimulatedNode node, NodeFault.Stall stall, long until, Random random) {
		long gap = between(stall.minGapMillis(), stall.maxGapMillis(), random);
		long length = between(stall.minMillis(), stall.maxMillis(), random);
		long at = this.cluster.now() + gap;
		if (at >= until) {
			return;
		}
		this.cluster.at(at, () -> {
			boolean active = node.isRunning() && !node.isPaused();
			if (active) {
				node.pause();
			}
			this.cluster.at(Math.min(until, at + length), () -> {
				if (active) {
					node.resume();
				}
				stallLater(node, stall, until, random);
			});
		});
	}

	private static long between(long least, long most, Random random) {
		return least + random.nextLong(most - least + 1);
	}

}
