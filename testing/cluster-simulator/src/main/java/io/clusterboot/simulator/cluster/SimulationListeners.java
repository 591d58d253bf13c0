package io.clusterboot.simulator.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Forwards notifications to all listeners of a cluster.
 */
final class SimulationListeners {

	private final List<SimulationListener> all = new ArrayList<>();

	private boolean wantsSnapshots;

	private boolean wantsMessages;

	void add(SimulationListener listener) {
		this.all.add(listener);
		this.wantsSnapshots |= listener.wantsSnapshots();
		this.wantsMessages |= listener.wantsMessages();
	}

	boolean isEmpty() {
		return this.all.isEmpty();
	}

	boolean wantsSnapshots() {
		return this.wantsSnapshots;
	}

	boolean wantsMessages() {
		return this.wantsMessages;
	}

	void forEach(Consumer<SimulationListener> notification) {
		this.all.forEach(notification);
	}

}
